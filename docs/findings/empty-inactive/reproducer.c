// SPDX-License-Identifier: Apache-2.0
/*
 * Uses 3 % more anonymous memory than memory.max, in one of two ways:
 *
 *   direct  Activates each page as it allocates it, so the inactive
 *           list is empty at the limit.
 *   random  Only writes to random pages for 6 s, and reclaim itself
 *           empties the inactive list.
 *
 * A flush of the memcg statistics at the right moment saves the task,
 * so do not read memory.stat meanwhile. MGLRU is the control.
 *
 *   ./reproducer ZRAM-DEVICE direct|random TRIALS classic|mglru [LIMIT]
 */
#include "../scratch.h"
#include <sys/utsname.h>

static struct series series;

static void use_memory(int direct) {
  long pages = (series.size + series.size / 32) / PAGE;
  struct page *p = mmap(NULL, pages * PAGE, PROT_READ | PROT_WRITE,
                        MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);

  MUST(p != MAP_FAILED);
  srandom(getpid());
  if (!series.classic) set(MM "lru_gen/enabled", "y");
  set_bytes("memory.max", series.size);
  set("cgroup.procs", "0");
  for (long i = 0; i < pages; i++) {
    p[i].word[0] = 1;
    /* The second folio_mark_accessed() activates. Nothing is pinned. */
    for (int call = 0; direct && call < 2; call++)
      MUST(!madvise(p + i, PAGE, MADV_POPULATE_READ));
  }
  for (long end = micros() + 6000000; !direct && micros() < end;)
    for (int i = 0; i < 1000; i++) p[random() % pages].word[0]++;
}

int main(int argc, char **argv) {
  struct utsname kernel;
  int kills = 0;

  if (argc < 5 || argc > 6 ||
      (strcmp(argv[2], "direct") && strcmp(argv[2], "random")))
    errx(2, "usage: reproducer DEVICE direct|random TRIALS LRU [LIMIT]");
  char *mode = argv[2];
  argv[2] = argc > 5 ? argv[5] : "8";
  parse_and_claim(&series, 2, 5, argv);
  if (!series.classic && access(MM "lru_gen", F_OK)) {
    puts("this kernel has no MGLRU");
    return 0;
  }
  sleep(3); /* Just after boot, the rate limit does not apply yet. */
  for (int i = 0; i < series.trials; i++) {
    long start = micros();
    int killed = trial(use_memory, !strcmp(mode, "direct"));
    fprintf(stderr, "%s after %.2f s\n", killed ? "OOM-killed" : "survived",
            (micros() - start) / 1e6);
    kills += killed;
  }
  uname(&kernel);
  printf("%s, %s, %s: killed in %d of %d trials\n", kernel.release,
         argv[4], mode, kills, series.trials);
}
