// SPDX-License-Identifier: Apache-2.0
/*
 * Compares the time of reading a working set back from zram with the
 * memory pressure in that time. zswap is the control.
 *
 *   ./reproducer ZRAM-DEVICE
 */
#include "../scratch.h"

#define stalled() get("memory.pressure", "some %*s %*s %*s total=%ld")
enum { PAGES = 2048, ROUNDS = 4 };

static void measure(int zswap) {
  long elapsed = 0, pressure = 0;

  if (zswap) set(ZSWAP "enabled", "Y");
  set("cgroup.procs", "0");
  struct page *memory = populate(PAGES, MAP_PRIVATE);
  for (long i = 0; i < PAGES; i++) scramble(memory + i);
  for (int round = 0; round < ROUNDS; round++) {
    /* Activate all pages, and flush the statistics for the refaults. */
    for (int i = 0; i < 2; i++)
      MUST(!madvise(memory, PAGES * PAGE, MADV_POPULATE_READ));
    MUST(!madvise(memory, PAGES / 4 * PAGE, MADV_PAGEOUT));
    get("memory.stat", "active_anon %ld");
    long before = stalled(), start = micros();
    for (long i = 0; i < PAGES; i++) read_page(memory, i);
    elapsed += micros() - start;
    pressure += stalled() - before;
  }
  printf("%-5s workingset_restore_anon %4ld, stalled %5.1f of %ld ms\n",
         zswap ? "zswap" : "zram",
         get("memory.stat", "workingset_restore_anon %ld"),
         pressure / 1e3, elapsed / 1000);
}

int main(int argc, char **argv) {
  claim(argc == 2 ? argv[1] : NULL);
  stay_on_one_cpu();
  for (int zswap = 0; zswap < 2; zswap++) MUST(!trial(measure, zswap));
}
