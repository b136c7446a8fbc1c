/* Runs one case in the guest. Prints the outcome of each access, and the changes of some counters. */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/swap.h>
#include <sys/wait.h>
#include <unistd.h>

enum { PAGE = 4096, CONTENT = 90, COUNTERS = 5 };
static const char *const names[COUNTERS] = {"pswpin", "pswpout", "pgmajfault", "swap_ra_hit", "oom_kill"};

static void require(int holds, const char *what) {
  if (!holds) {
    perror(what);
    exit(1);
  }
}

/* memory.reclaim answers EAGAIN if it frees less than the amount. */
static void put(const char *path, const char *text) {
  int file = open(path, O_WRONLY);
  require(write(file, text, strlen(text)) > 0 || errno == EAGAIN, path);
  close(file);
}

static void reclaim(void) { put("/sys/fs/cgroup/pages/memory.reclaim", "1M"); }

static void drive_fails(int fails) {
  char command[128];
  snprintf(command, sizeof command, "dmsetup load failing --table '0 8192 %s' && dmsetup resume failing",
           fails ? "error" : "linear /dev/ram0 0");
  require(system(command) == 0, command);
}

static long counter(const char *wanted) {
  FILE *file = fopen("/proc/vmstat", "r");
  char name[64];
  long value;
  do require(fscanf(file, "%63s %ld", name, &value) == 2, wanted);
  while (strcmp(name, wanted) != 0);
  fclose(file);
  return value;
}

/* A fork reads the page. */
static void touch(const char *page) {
  int status;
  if (fork() == 0) _exit(*page != CONTENT);
  require(wait(&status) > 0, "wait");
  if (WIFSIGNALED(status)) printf(" SIG%s", sigabbrev_np(WTERMSIG(status)));
  else printf(status == 0 ? " intact" : " corrupt");
}

int main(int count, char **arguments) {
  require(count == 2, "usage: cases NAME");
  const char *name = arguments[1];
  int writes = !strcmp(name, "write"), reclaims = !strcmp(name, "reclaimed");
  int pages = reclaims || !strcmp(name, "readahead") ? 2 : 1;
  int object = strcmp(name, "tmpfs") ? -1 : memfd_create("object", 0);
  require(object < 0 || ftruncate(object, PAGE) == 0, "ftruncate");
  char *memory = mmap((void *)(1L << 32), pages * PAGE, PROT_READ | PROT_WRITE,
                      object < 0 ? MAP_PRIVATE | MAP_ANONYMOUS : MAP_SHARED, object, 0);
  require(memory != MAP_FAILED, "mmap");

  /* Only these pages are charged to the cgroup, so nothing else is swapped. */
  put("/sys/fs/cgroup/pages/cgroup.procs", "0");
  memset(memory, CONTENT, pages * PAGE);
  put("/sys/fs/cgroup/cgroup.procs", "0");
  if (!writes) reclaim();

  long before[COUNTERS];
  for (int i = 0; i < COUNTERS; i++) before[i] = counter(names[i]);
  printf("result: %s:", name);
  drive_fails(1);
  if (writes) require(madvise(memory, PAGE, MADV_PAGEOUT) == 0, "madvise");
  else if (!strcmp(name, "swapoff")) require(swapoff("/dev/mapper/failing") == 0, "swapoff");
  else touch(memory);
  drive_fails(0);
  if (writes || reclaims || object >= 0) reclaim();
  if (strcmp(name, "read") != 0) touch(memory + (pages - 1) * PAGE);
  char byte;
  if (object >= 0) printf(" %s", read(object, &byte, 1) < 0 ? strerrorname_np(errno) : "read");
  for (int i = 0; i < COUNTERS; i++) printf(" %s=%ld", names[i], counter(names[i]) - before[i]);
  printf("\n");
  return 0;
}
