// SPDX-License-Identifier: Apache-2.0
/*
 * Swaps out 4000 pages, and frees the slots of a random third. Then it
 * swaps out 1024 pages of shmem, and reads them in order.
 *
 *   ./reproducer SSD-DEVICE
 */
#include "../scratch.h"

enum { OLD_PAGES = 4000, PAGES = 1024 };
enum { NONE, WRITES, DONTNEED, CASES };
static const char *names[] = {"no holes", "holes from write faults",
                              "holes from MADV_DONTNEED"};

static void measure(int holes) {
  set("cgroup.subtree_control", "+memory");
  MUST(!mkdir("old", 0755) && !mkdir("new", 0755) && !chdir("old"));
  set("cgroup.procs", "0");
  struct page *old = populate(OLD_PAGES, MAP_PRIVATE);
  swap_out(old, OLD_PAGES);
  for (long i = 0; i < OLD_PAGES; i++) {
    if (random() % 3) continue;
    if (holes == WRITES) old[i].word[1] = 1;
    if (holes == DONTNEED) MUST(!madvise(old + i, PAGE, MADV_DONTNEED));
  }

  MUST(!chdir("../new"));
  set("cgroup.procs", "0");
  struct page *file = populate(PAGES, MAP_SHARED);
  swap_out(file, PAGES);
  long reads = read_requests(), faults = major_faults();
  long pages = vmstat("pswpin");
  for (long i = 0; i < PAGES; i++) read_page(file, i);
  printf("%-24s reads %4ld majflt %4ld pswpin %4ld\n", names[holes],
         read_requests() - reads, major_faults() - faults,
         vmstat("pswpin") - pages);
}

int main(int argc, char **argv) {
  claim(argc == 2 ? argv[1] : NULL);
  stay_on_one_cpu();
  for (int kind = 0; kind < CASES; kind++) MUST(!trial(measure, kind));
}
