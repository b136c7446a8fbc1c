// SPDX-License-Identifier: Apache-2.0
/*
 * Two sibling cgroups of 3760 pages share a limit of 24 MiB. Their
 * processes take turns, and write to the same sequence of random pages.
 * The runs differ in the LRU, and in which process has the first turn.
 *
 *   ./reproducer DEVICE
 */
#include "../scratch.h"

enum { PAGES = 3760, WRITES = 6000, TURN = 20 };
static const char *groups[] = {"first", "second"};
static int turn[2][2];

static void work(int me) {
  char token;
  MUST(!chdir(groups[me]));
  set("cgroup.procs", "0");
  struct page *memory = mmap(NULL, PAGES * PAGE, PROT_READ | PROT_WRITE,
                             MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  MUST(memory != MAP_FAILED);
  for (long i = 0; i < PAGES + WRITES;) {
    MUST(read(turn[me][0], &token, 1) == 1);
    for (long end = i + TURN; i < end; i++)
      memory[i < PAGES ? i : random() % PAGES].word[0] = i + 1;
    MUST(write(turn[!me][1], &token, 1) == 1);
  }
  exit(0);
}

static void measure(int run) {
  int mglru = run / 2, leader = run % 2, status;

  if (mglru) set(MM "lru_gen/enabled", "y");
  set("/proc/sys/vm/page-cluster", "0");
  set("cgroup.subtree_control", "+memory");
  set("memory.max", "24M");
  set("memory.oom.group", "1");
  for (int i = 0; i < 2; i++)
    MUST(!mkdir(groups[i], 0755) && !pipe(turn[i]));
  for (int i = 0; i < 2; i++)
    if (!fork()) work(i ^ leader);
  MUST(write(turn[leader][1], "", 1) == 1);
  while (wait(&status) > 0) MUST(!status);
  printf("%-7s %-6s leads: pgmajfault first %4ld second %4ld\n",
         mglru ? "mglru" : "classic", groups[leader],
         get("first/memory.stat", "pgmajfault %ld"),
         get("second/memory.stat", "pgmajfault %ld"));
}

int main(int argc, char **argv) {
  claim(argc == 2 ? argv[1] : NULL);
  stay_on_one_cpu();
  for (int run = 0; run < 4; run++)
    if (trial(measure, run)) puts("OOM-killed");
}
