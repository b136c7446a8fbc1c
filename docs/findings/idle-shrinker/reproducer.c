// SPDX-License-Identifier: Apache-2.0
/*
 * Writes five times its limit once in a new cgroup, with zswap's
 * shrinker on. The compressed pages do not fit without writeback.
 * Do not read memory.stat meanwhile. The control does that, and so
 * flushes the statistics.
 *
 *   ./reproducer SSD-DEVICE [LIMIT-IN-MIB [RUNS]]
 */
#include "../scratch.h"

static long limit;

static void fill(int flush) {
  long pages = 5 * limit / PAGE;
  char bytes[32];

  sprintf(bytes, "%ld", limit);
  set(MM "lru_gen/enabled", "y");
  set(ZSWAP "enabled", "Y");
  set(ZSWAP "shrinker_enabled", "Y");
  set("memory.max", bytes);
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
  long mib = argc > 2 ? atol(argv[2]) : 1;
  int runs = argc > 3 ? atoi(argv[3]) : 5;

  if (mib < 1 || mib > 20 || runs < 1)
    errx(2, "use a limit of 1 to 20 MiB, and at least one run");
  limit = mib << 20;
  claim(argc > 1 ? argv[1] : NULL);
  sleep(3); /* Just after boot, the rate limit does not apply yet. */
  for (int flush = 0; flush <= 1; flush++) {
    int kills = 0;
    for (int i = 0; i < runs; i++) kills += trial(fill, flush);
    printf("%-7s %d of %d killed\n", flush ? "flushed" : "plain", kills,
           runs);
  }
}
