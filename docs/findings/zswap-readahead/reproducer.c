// SPDX-License-Identifier: Apache-2.0
/*
 * Reads 10 of each 16 pages from zswap under a limit of 4 MiB, so that
 * some readahead is never mapped. page-cluster 0 is the control.
 *
 *   ./reproducer SSD-DEVICE
 */
#include "../scratch.h"

enum { PAGES = 4096 };
static struct { long blocks, cached, mapped; } *progress;

static void read_blocks(int cluster) {
  set("/proc/sys/vm/page-cluster", cluster ? "3" : "0");
  set(MM "lru_gen/enabled", "y");
  set(ZSWAP "enabled", "Y");
  set("memory.max", "4M");
  set("cgroup.procs", "0");
  progress->blocks = progress->cached = progress->mapped = 0;
  struct page *memory = populate(PAGES, MAP_PRIVATE);
  for (long block = 0; block < PAGES; block += 16) {
    for (long i = 0; i < 10; i++) read_page(memory, block + i);
    if (++progress->blocks % 8) continue;
    progress->cached = get("memory.stat", "swapcached %ld") / PAGE;
    progress->mapped = get("memory.stat", "anon %ld") / PAGE;
  }
}

int main(int argc, char **argv) {
  claim(argc == 2 ? argv[1] : NULL);
  progress = (void *)populate(1, MAP_SHARED);
  for (int cluster = 3; cluster >= 0; cluster -= 3) {
    int killed = trial(read_blocks, cluster);
    printf("page-cluster %d: %s at block %ld, swapcached %ld anon %ld\n",
           cluster, killed ? "OOM-killed" : "finished",
           progress->blocks, progress->cached, progress->mapped);
  }
}
