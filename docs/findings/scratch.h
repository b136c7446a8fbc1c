// SPDX-License-Identifier: Apache-2.0
/*
 * What the reproducers share. Run them as root in a throwaway VM with
 * cgroup2, 4 KiB pages and no swap. They overwrite a scratch device of
 * at least 128 MiB, and do not restore the settings that they change.
 *
 *   cc -O2 -pthread -o reproducer reproducer.c
 */
#define _GNU_SOURCE
#include <err.h>
#include <fcntl.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/swap.h>
#include <sys/sysinfo.h>
#include <sys/sysmacros.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#define PAGE 4096L
#define MM "/sys/kernel/mm/"
#define ZSWAP "/sys/module/zswap/parameters/"
#define MUST(ok) do { if (!(ok)) err(2, "%s", #ok); } while (0)

struct page { unsigned long word[PAGE / sizeof(long)]; };
static char *device, device_stat[64];
static long swap_mib = 128;

static inline int try_set(const char *file, const char *value) {
  int fd = open(file, O_WRONLY);
  int ok = fd >= 0 && write(fd, value, strlen(value)) > 0;
  if (fd >= 0) close(fd);
  return ok;
}

static inline void set(const char *file, const char *value) {
  if (!try_set(file, value)) err(2, "%s", file);
}

static inline void set_bytes(const char *file, long bytes) {
  char text[32];
  sprintf(text, "%ld", bytes);
  set(file, text);
}

/* Returns the number in the first line that has this scanf format. */
static inline long get(const char *file, const char *format) {
  char line[256];
  long value;
  FILE *in = fopen(file, "r");
  if (!in) err(2, "%s", file);
  do {
    if (!fgets(line, sizeof line, in))
      errx(2, "%s has no '%s'", file, format);
  } while (sscanf(line, format, &value) != 1);
  fclose(in);
  return value;
}

#define vmstat(name) get("/proc/vmstat", name " %ld")
#define read_requests() get(device_stat, "%ld")

static inline long major_faults(void) {
  struct rusage usage;
  MUST(!getrusage(RUSAGE_SELF, &usage));
  return usage.ru_majflt;
}

static inline long micros(void) {
  struct timespec t;
  clock_gettime(CLOCK_MONOTONIC, &t);
  return t.tv_sec * 1000000 + t.tv_nsec / 1000;
}

/* Makes a swap area on an unused device that is blank or has one. */
static inline void claim(const char *path) {
  static char start[32 * PAGE], blank[32 * PAGE];
  unsigned header[] = {1, (swap_mib << 20) / PAGE - 1}; /* version, end */
  struct sysinfo machine;
  struct stat s;

  if (!path || stat(path, &s) || !S_ISBLK(s.st_mode))
    errx(2, "name a scratch block device, which will be overwritten");
  if (sysinfo(&machine) || machine.totalswap || getpagesize() != PAGE)
    errx(2, "use a throwaway VM with 4 KiB pages and no active swap");
  int fd = open(path, O_RDWR | O_EXCL);
  if (fd < 0) err(2, "%s", path);
  if (lseek(fd, 0, SEEK_END) < swap_mib << 20)
    errx(2, "%s needs at least %ld MiB", path, swap_mib);
  MUST(pread(fd, start, sizeof start, 0) == sizeof start);
  if (memcmp(start, blank, sizeof start) &&
      memcmp(start + PAGE - 10, "SWAPSPACE2", 10))
    errx(2, "%s has data; run mkswap on it if it may be lost", path);
  MUST(pwrite(fd, header, sizeof header, 1024) > 0);
  MUST(pwrite(fd, "SWAPSPACE2", 10, PAGE - 10) > 0 && !fsync(fd));
  close(fd);
  MUST(device = realpath(path, NULL));
  sprintf(device_stat, "/sys/dev/block/%u:%u/stat", major(s.st_rdev),
          minor(s.st_rdev));
  setlinebuf(stdout);
}

/* The trials of an OOM kill. The size is in bytes. */
struct series { long size; int trials, classic, no_controls; };

/*
 * Reads DEVICE [SIZE [TRIALS [classic|mglru [no-controls]]]] over the
 * defaults in s, and claims swap of that many times the size. SIZE is
 * in MiB, or in KiB if it ends in K.
 */
static inline void parse_and_claim(struct series *s, int times, int argc,
                                   char **argv) {
  char *unit = "", *rest = "";

  if (argc > 2) {
    long number = strtol(argv[2], &unit, 10);
    s->size = number < 0 || number >> 30 ? 0 : number << (*unit ? 10 : 20);
  }
  if (s->size < 256 << 10 || (*unit && strcmp(unit, "K")))
    errx(2, "write the size as 4 for 4 MiB, or as 512K; at least 256K");
  long trials = argc > 3 ? strtol(argv[3], &rest, 10) : s->trials;
  if (trials < 1 || trials > 1000000 || *rest)
    errx(2, "use 1 to 1000000 trials");
  s->trials = trials;
  if (argc > 4) s->classic = !strcmp(argv[4], "classic");
  if (argc > 4 && !s->classic && strcmp(argv[4], "mglru"))
    errx(2, "the LRU must be classic or mglru");
  s->no_controls = argc > 5;
  if (argc > 6 || (argc > 5 && strcmp(argv[5], "no-controls")))
    errx(2, "only no-controls may follow the LRU");
  if (times * s->size >> 20 > swap_mib) swap_mib = times * s->size >> 20;
  claim(argv[1]);
}

/*
 * Calls body in a child, with fresh swap and these settings, in the
 * directory of a new cgroup. Returns whether that had an OOM kill.
 */
static inline int trial(void (*body)(int), int argument) {
  char group[] = "/sys/fs/cgroup/reproducer-XXXXXX";
  int status;

  try_set("/proc/sys/vm/page-cluster", "3");
  try_set(MM "swap/vma_ra_enabled", "1");
  try_set(MM "lru_gen/enabled", "n");
  try_set(MM "transparent_hugepage/enabled", "never");
  try_set(MM "transparent_hugepage/hugepages-64kB/enabled", "never");
  try_set(ZSWAP "enabled", "N");
  try_set(ZSWAP "shrinker_enabled", "N");
  set("/sys/fs/cgroup/cgroup.subtree_control", "+memory");
  MUST(mkdtemp(group) && !chdir(group) && !swapon(device, 0));
  if (!fork()) {
    MUST(!mlockall(MCL_CURRENT)); /* Only later mappings may swap. */
    body(argument);
    exit(0);
  }
  MUST(wait(&status) > 0);
  swapoff(device); /* The body may have done that. */
  int killed = get("memory.events", "oom_kill %ld") > 0;
  if (WIFSIGNALED(status) && !killed)
    errx(2, "%s", strsignal(WTERMSIG(status)));
  if (status && !killed) exit(2);
  return killed;
}

static inline void stay_on_one_cpu(void) {
  cpu_set_t cpus = {0};
  CPU_SET(sched_getcpu(), &cpus);
  MUST(!sched_setaffinity(0, sizeof cpus, &cpus));
}

/* Maps MAP_PRIVATE or MAP_SHARED pages, and numbers them from 1. */
static inline struct page *populate(long pages, int kind) {
  struct page *p = mmap(NULL, pages * PAGE, PROT_READ | PROT_WRITE,
                        kind | MAP_ANONYMOUS, -1, 0);
  MUST(p != MAP_FAILED);
  for (long i = 0; i < pages; i++) p[i].word[0] = i + 1;
  return p;
}

static inline void read_page(volatile struct page *p, unsigned long i) {
  if (p[i].word[0] != i + 1) errx(2, "page %lu is corrupt", i);
}

/* Makes a quarter of a page incompressible. */
static inline void scramble(struct page *p) {
  for (unsigned i = 1; i < PAGE / sizeof(long) / 4; i++)
    p->word[i] = p->word[i - 1] * 6364136223846793005UL + 1;
}

/* Reclaims the cgroup until these pages have left the swap cache. */
static inline void swap_out(struct page *p, long pages) {
  unsigned char resident[pages];
  for (int tries = 0; tries < 200; tries++) {
    try_set("memory.reclaim", "128M");
    MUST(!mincore(p, pages * PAGE, resident));
    if (!memchr(resident, 1, pages)) return;
    usleep(20000);
  }
  errx(2, "some pages were not swapped out");
}
