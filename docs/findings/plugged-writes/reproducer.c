// SPDX-License-Identifier: Apache-2.0
/*
 * A cgroup that is full of dirty pages reaches memory.max in the middle
 * of a swap readahead window. page-cluster 0 is the control.
 *
 *   ./reproducer SSD-DEVICE
 */
#include "../scratch.h"

enum { COLD = 128, DIRTY = 1024, TRIALS = 4 };
static const char *cluster;

static void swap_in(int slack) {
  char limit[32];

  stay_on_one_cpu();
  set("/proc/sys/vm/page-cluster", cluster);
  set(MM "lru_gen/enabled", "y");
  set("cgroup.procs", "0");

  /* Neighbors get distant slots, so each read is a small request. */
  struct page *cold = populate(COLD, MAP_PRIVATE);
  for (long i = 0; i < COLD; i++)
    MUST(!madvise(cold + i * 37 % COLD, PAGE, MADV_PAGEOUT));
  swap_out(cold, COLD);

  populate(DIRTY, MAP_PRIVATE);
  sprintf(limit, "%ld", (DIRTY + COLD / 2 + slack) * PAGE);
  set("memory.max", limit);
  for (long i = 0; i < COLD; i++) cold[i].word[1] = 1;
}

int main(int argc, char **argv) {
  claim(argc == 2 ? argv[1] : NULL);
  for (int control = 0; control < 2; control++) {
    int kills = 0;
    cluster = control ? "0" : "3";
    for (int i = 0; i < TRIALS; i++) kills += trial(swap_in, i);
    printf("page-cluster %s: OOM-killed in %d of %d trials\n", cluster,
           kills, TRIALS);
  }
}
