// SPDX-License-Identifier: Apache-2.0
/*
 * Provokes a memcg OOM kill while swap is free, on Linux 6.12 and later with the classic LRU.
 * Run it as root in a test machine that has at least 32 MiB of swap on zram, and zswap off:
 *
 *   cc -O2 -o reproducer reproducer.c
 *   echo n > /sys/kernel/mm/lru_gen/enabled
 *   echo +memory > /sys/fs/cgroup/cgroup.subtree_control
 *   ./reproducer direct
 *
 * A child in a new cgroup uses 3 % more anonymous memory than memory.max, in one of two ways:
 *
 *   direct  It activates each page as it allocates it, so the inactive list is empty at the limit.
 *   random  It only writes to random pages for 6 s, and reclaim itself empties the inactive list.
 *
 * A flush of the memcg statistics at the right moment saves the child, so do not read memory.stat meanwhile.
 * The exit status is 0 if the child survives, 1 after an OOM kill, and 2 after an error.
 */
#include <err.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/sysinfo.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#define LIMIT (8L << 20)
#define SIZE (LIMIT + LIMIT / 32)
#define RANDOM_SECONDS 6

static char cgroup[] = "/sys/fs/cgroup/empty-inactive-XXXXXX";

static double now(void) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  return time.tv_sec + time.tv_nsec / 1e9;
}

static void put(const char *file, long value) {
  int fd = open(file, O_WRONLY);
  if (fd < 0 || dprintf(fd, "%ld", value) < 0) err(2, "%s/%s", cgroup, file);
  close(fd);
}

static long oom_kills(void) {
  char line[64];
  long kills = 0;
  FILE *events = fopen("memory.events", "r");
  if (!events) return 0;
  while (fgets(line, sizeof line, events)) sscanf(line, "oom_kill %ld", &kills);
  fclose(events);
  return kills;
}

static void use_memory(int direct) {
  long page = sysconf(_SC_PAGESIZE);
  char *memory = mmap(NULL, SIZE, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  if (memory == MAP_FAILED) err(2, "mmap");
  madvise(memory, SIZE, MADV_NOHUGEPAGE); /* It fails only if the kernel has no huge pages. */
  srandom(getpid());
  put("memory.max", LIMIT);
  put("cgroup.procs", 0);

  for (long at = 0; at < SIZE; at += page) {
    memory[at] = 1;
    /* Each call ends in folio_mark_accessed(), and the second one activates the page. It pins nothing. */
    for (int i = 0; direct && i < 2; i++)
      if (madvise(memory + at, page, MADV_POPULATE_READ)) err(2, "MADV_POPULATE_READ");
  }
  for (double end = now() + RANDOM_SECONDS; !direct && now() < end;)
    for (int i = 0; i < 1000; i++) memory[random() % (SIZE / page) * page]++;
}

int main(int argc, char **argv) {
  struct sysinfo machine;
  int status;

  if (argc != 2 || (strcmp(argv[1], "direct") && strcmp(argv[1], "random"))) errx(2, "usage: reproducer direct|random");
  if (sysinfo(&machine) || machine.freeswap < 2UL * SIZE / machine.mem_unit) errx(2, "too little swap is free: add 32 MiB");
  if (!mkdtemp(cgroup) || chdir(cgroup)) err(2, "%s", cgroup);

  double start = now();
  pid_t child = fork();
  if (child == 0) {
    use_memory(!strcmp(argv[1], "direct"));
    _exit(0);
  }
  if (child < 0 || waitpid(child, &status, 0) < 0) err(2, "cannot run the child");
  int killed = oom_kills() > 0;
  if (rmdir(cgroup)) warn("%s", cgroup);
  if (status && !killed) errx(2, "the child failed without an OOM kill");
  printf("%s after %.2f s\n", killed ? "OOM-killed" : "survived", now() - start);
  return killed;
}
