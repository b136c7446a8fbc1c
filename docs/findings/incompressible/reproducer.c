// SPDX-License-Identifier: Apache-2.0
/*
 * Writes random data of 1.5 times a cgroup's limit once, with zswap on
 * and its shrinker off. The controls turn the shrinker on, turn zswap
 * off, or set memory.zswap.max to a quarter of the limit. The device
 * needs twice the limit, and the machine eight times.
 *
 *   ./reproducer SSD-DEVICE [LIMIT [TRIALS [LRU [no-controls]]]]
 */
#include "../scratch.h"

enum { DEFAULTS, SHRINKER, NO_ZSWAP, CAPPED, CAPPED_SHRINKER, MODES };
static const char *names[] = {"zswap", "with shrinker", "no zswap",
                              "zswap.max", "max, shrinker"};
static struct series series = {.size = 4 << 20, .trials = 3};

static void fill(int mode) {
  unsigned long state = 1;
  long limit = series.size, pages = limit / PAGE * 3 / 2;

  if (!series.classic) set(MM "lru_gen/enabled", "y");
  set(ZSWAP "enabled", mode == NO_ZSWAP ? "N" : "Y");
  set(ZSWAP "shrinker_enabled",
      mode == SHRINKER || mode == CAPPED_SHRINKER ? "Y" : "N");
  set_bytes("memory.max", limit);
  if (mode >= CAPPED) set_bytes("memory.zswap.max", limit / 4);
  set("cgroup.procs", "0");
  struct page *p = mmap(NULL, pages * PAGE, PROT_READ | PROT_WRITE,
                        MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  MUST(p != MAP_FAILED);
  for (long i = 0; i < pages; i++) {
    for (unsigned j = 0; j < PAGE / sizeof(long); j++)
      p[i].word[j] = state = state * 6364136223846793005UL + 1;
  }
}

int main(int argc, char **argv) {
  parse_and_claim(&series, 2, argc, argv);
  for (int mode = 0; mode < (series.no_controls ? 1 : MODES); mode++) {
    long stored = vmstat("zswpout"), written = vmstat("pswpout");
    int kills = 0;
    for (int i = 0; i < series.trials; i++) kills += trial(fill, mode);
    printf("%-13s %d of %d killed, zswpout %5ld, pswpout %5ld\n",
           names[mode], kills, series.trials, vmstat("zswpout") - stored,
           vmstat("pswpout") - written);
  }
}
