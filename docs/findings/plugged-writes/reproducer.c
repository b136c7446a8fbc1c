// SPDX-License-Identifier: Apache-2.0
/*
 * A cgroup that is full of dirty pages reaches memory.max in the middle
 * of a swap readahead window. page-cluster 0 is the control. The limit
 * is about 256 KiB above the size of the dirty pages.
 *
 *   ./reproducer SSD-DEVICE [DIRTY [TRIALS [LRU [no-controls]]]]
 */
#include "../scratch.h"

enum { COLD = 128, ROOM = 62, WINDOW = 8 };
static struct series series = {.size = 4 << 20, .trials = 4};
static const char *cluster;

static void swap_in(int slack) {
  long dirty = series.size / PAGE, page_tables = dirty / 512;

  stay_on_one_cpu();
  set("/proc/sys/vm/page-cluster", cluster);
  if (!series.classic) set(MM "lru_gen/enabled", "y");
  set("cgroup.procs", "0");

  /* Neighbors get distant slots, so each read is a small request. */
  struct page *cold = populate(COLD, MAP_PRIVATE);
  for (long i = 0; i < COLD; i++)
    MUST(!madvise(cold + i * 37 % COLD, PAGE, MADV_PAGEOUT));
  swap_out(cold, COLD);

  populate(dirty, MAP_PRIVATE);
  set_bytes("memory.max", (dirty + page_tables + ROOM + slack) * PAGE);
  for (long i = 0; i < COLD; i++) cold[i].word[1] = 1;
}

int main(int argc, char **argv) {
  parse_and_claim(&series, 2, argc, argv);
  for (int control = 0; control <= !series.no_controls; control++) {
    int kills = 0;
    cluster = control ? "0" : "3";
    for (int i = 0; i < series.trials; i++)
      kills += trial(swap_in, i % WINDOW);
    printf("page-cluster %s: OOM-killed in %d of %d trials\n", cluster,
           kills, series.trials);
  }
}
