// SPDX-License-Identifier: Apache-2.0
/*
 * Writes compressible data of twice a cgroup's limit once, in folios of
 * 64 KiB or 2 MiB, with zswap on and memory.zswap.writeback 0. The
 * controls use small pages, or allow writeback with folios of 64 KiB.
 * The device needs three times the limit.
 *
 *   ./reproducer SSD-DEVICE [LIMIT [TRIALS [LRU [no-controls]]]]
 */
#include "../scratch.h"

#define THP MM "transparent_hugepage/"
enum { LARGE, HUGE, SMALL, WRITEBACK, MODES };
static const char *names[] = {"64 KiB", "2 MiB", "4 KiB", "writeback"};
static struct series series = {.size = 6 << 20, .trials = 3, .classic = 1};

static void fill(int mode) {
  long pages = 2 * series.size / PAGE;

  if (!series.classic) set(MM "lru_gen/enabled", "y");
  if (mode == HUGE) set(THP "enabled", "always");
  else if (mode != SMALL) set(THP "hugepages-64kB/enabled", "always");
  set(ZSWAP "enabled", "Y");
  set("memory.zswap.writeback", mode == WRITEBACK ? "1" : "0");
  set_bytes("memory.max", series.size);
  set("cgroup.procs", "0");
  struct page *p = mmap(NULL, pages * PAGE, PROT_READ | PROT_WRITE,
                        MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  MUST(p != MAP_FAILED);
  for (long i = 0; i < pages; i++) {
    p[i].word[0] = i + 1;
    scramble(p + i);
  }
}

int main(int argc, char **argv) {
  parse_and_claim(&series, 3, argc, argv);
  for (int mode = 0; mode < (series.no_controls ? SMALL : MODES); mode++) {
    long stored = vmstat("zswpout"), written = vmstat("pswpout");
    int kills = 0;
    for (int i = 0; i < series.trials; i++) kills += trial(fill, mode);
    printf("%-9s %d of %d killed, zswpout %5ld, pswpout %5ld\n",
           names[mode], kills, series.trials, vmstat("zswpout") - stored,
           vmstat("pswpout") - written);
  }
}
