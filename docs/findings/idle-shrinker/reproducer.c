// SPDX-License-Identifier: Apache-2.0
/*
 * Writes five times its limit once in a new cgroup, with zswap's
 * shrinker on. The compressed pages do not fit without writeback.
 * Do not read memory.stat meanwhile. The control does that, and so
 * flushes the statistics. The device needs six times the limit.
 *
 *   ./reproducer SSD-DEVICE [LIMIT [TRIALS [LRU [no-controls]]]]
 */
#include "../scratch.h"

static struct series series = {.size = 1 << 20, .trials = 5};

static void fill(int flush) {
  long pages = 5 * series.size / PAGE;

  if (!series.classic) set(MM "lru_gen/enabled", "y");
  set(ZSWAP "enabled", "Y");
  set(ZSWAP "shrinker_enabled", "Y");
  set_bytes("memory.max", series.size);
  set("cgroup.procs", "0");
  struct page *p = mmap(NULL, pages * PAGE, PROT_READ | PROT_WRITE,
                        MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  MUST(p != MAP_FAILED);
  for (long i = 0; i < pages; i++) {
    p[i].word[0] = i + 1;
    scramble(p + i);
    if (flush && i % 256 == 0) get("memory.stat", "zswapped %ld");
  }
}

int main(int argc, char **argv) {
  parse_and_claim(&series, 6, argc, argv);
  sleep(3); /* Just after boot, the rate limit does not apply yet. */
  for (int flush = 0; flush <= !series.no_controls; flush++) {
    int kills = 0;
    for (int i = 0; i < series.trials; i++) kills += trial(fill, flush);
    printf("%-7s %d of %d killed\n", flush ? "flushed" : "plain", kills,
           series.trials);
  }
}
