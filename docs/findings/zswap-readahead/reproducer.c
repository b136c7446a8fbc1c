// SPDX-License-Identifier: Apache-2.0
/*
 * Reads 10 of each 16 pages from zswap under a memory limit, so that
 * some readahead is never mapped. page-cluster 0 is the control.
 * The data is four times the limit, and the device needs five times.
 *
 *   ./reproducer SSD-DEVICE [LIMIT [TRIALS [LRU [no-controls]]]]
 */
#include "../scratch.h"

static struct series series = {.size = 4 << 20, .trials = 1};
static struct { long blocks, cached, mapped; } *progress;

static void read_blocks(int cluster) {
  long blocks = 4 * series.size / PAGE / 16, pages = 16 * blocks;

  set("/proc/sys/vm/page-cluster", cluster ? "3" : "0");
  if (!series.classic) set(MM "lru_gen/enabled", "y");
  set(ZSWAP "enabled", "Y");
  set_bytes("memory.max", series.size);
  set("cgroup.procs", "0");
  progress->blocks = progress->cached = progress->mapped = 0;
  struct page *memory = populate(pages, MAP_PRIVATE);
  for (long block = 0; block < pages; block += 16) {
    for (long i = 0; i < 10; i++) read_page(memory, block + i);
    if (++progress->blocks % ((blocks + 31) / 32)) continue;
    progress->cached = get("memory.stat", "swapcached %ld") / PAGE;
    progress->mapped = get("memory.stat", "anon %ld") / PAGE;
  }
}

int main(int argc, char **argv) {
  parse_and_claim(&series, 5, argc, argv);
  progress = (void *)populate(1, MAP_SHARED);
  for (int i = 0; i < series.trials * (series.no_controls ? 1 : 2); i++) {
    int cluster = i < series.trials ? 3 : 0;
    int killed = trial(read_blocks, cluster);
    printf("page-cluster %d: %s at block %ld, swapcached %ld anon %ld\n",
           cluster, killed ? "OOM-killed" : "finished",
           progress->blocks, progress->cached, progress->mapped);
  }
}
