// SPDX-License-Identifier: Apache-2.0
/*
 * Checks whether readahead of shared memory loads pages from zswap, and
 * whether it allocates or reclaims while a read waits in its plug.
 *
 *   ./reproducer SSD-DEVICE
 */
#include "../scratch.h"
#include <sys/mount.h>

#define TRACING "/sys/kernel/tracing/"

enum { PAGES = 4096, COLD = 128, TRIALS = 8 };
/* Distant slots for neighbors keep the cluster window closed. */
enum { IN_ORDER = 1, SCATTERED = 37 };
static long stride, dirty;
static struct { long used, zswpin, swap_ra; } *seen;

static struct page *start(long pages) {
  stay_on_one_cpu();
  set(MM "lru_gen/enabled", "y");
  set("cgroup.procs", "0");
  return populate(pages, MAP_SHARED);
}

/* Pages out every so many pages, in the order that "stride" gives. */
static void page_out(struct page *p, long pages, long every) {
  for (long i = 0; i < pages; i += every)
    MUST(!madvise(p + i * stride % pages, PAGE, MADV_PAGEOUT));
}

/* Reads 10 of each 16 pages. If mixed, every eighth is on the drive. */
static void read_blocks(int mixed) {
  struct page *memory = start(PAGES);
  if (mixed) page_out(memory, PAGES, 8);
  set(ZSWAP "enabled", "Y");
  page_out(memory, PAGES, 1);
  swap_out(memory, PAGES);
  set("memory.max", "4M");
  seen->used = 0;
  seen->zswpin = vmstat("zswpin");
  seen->swap_ra = vmstat("swap_ra");
  for (long i = 0; i < PAGES; i++) {
    if (i % 16 >= 10) continue;
    read_page(memory, i);
    seen->used += !mixed || i % 8;
  }
}

static void check_zswap(const char *name, long order, int mixed) {
  stride = order;
  int killed = trial(read_blocks, mixed);
  printf("zswap %s: used %ld zswpin %ld swap_ra %ld kills %d\n", name,
         seen->used, vmstat("zswpin") - seen->zswpin,
         vmstat("swap_ra") - seen->swap_ra, killed);
}

/* A cgroup full of dirty pages reaches its limit during a scan. */
static void scan_to_limit(int slack) {
  char limit[32];
  struct page *cold = start(COLD);
  page_out(cold, COLD, 1);
  swap_out(cold, COLD);
  populate(dirty, MAP_PRIVATE);
  sprintf(limit, "%ld", (dirty + COLD / 2 + slack) * PAGE);
  set("memory.max", limit);
  for (long i = 0; i < COLD; i++) cold[i].word[1] = 1;
}

/* A read is held from the making of its request until its issue. */
static void check_plug(long kib) {
  int kills = 0, held = 0, allocs[2] = {0}, reclaims[2] = {0};
  char line[512];

  stride = SCATTERED;
  dirty = kib * 1024 / PAGE;
  set(TRACING "tracing_on", "1");
  for (int i = 0; i < TRIALS; i++) kills += trial(scan_to_limit, i);
  set(TRACING "tracing_on", "0");
  FILE *trace = fdopen(open(TRACING "trace_pipe", O_NONBLOCK), "r");
  MUST(trace);
  while (fgets(line, sizeof line, trace)) {
    MUST(!strstr(line, "LOST"));
    if (strstr(line, " R ")) held = !!strstr(line, "block_getrq");
    allocs[held] += !!strstr(line, " alloc:");
    reclaims[held] += !!strstr(line, "memcg_reclaim_begin");
  }
  fclose(trace);
  printf("plug %ld KiB: allocs %d held_allocs %d held_reclaims %d "
         "trials %d kills %d\n", kib, allocs[0] + allocs[1], allocs[1],
         reclaims[1], TRIALS, kills);
}

int main(int argc, char **argv) {
  claim(argc == 2 ? argv[1] : NULL);
  seen = (void *)populate(1, MAP_SHARED);
  if (access(TRACING "trace", F_OK))
    MUST(!mount("tracefs", TRACING, "tracefs", 0, NULL));
  set(TRACING "tracing_on", "0");
  set(TRACING "kprobe_events", "p:alloc swap_cache_alloc_folio");
  set(TRACING "set_event", "alloc");
  set(TRACING "set_event", "block_getrq");
  set(TRACING "set_event", "block_rq_issue");
  set(TRACING "set_event", "mm_vmscan_memcg_reclaim_begin");

  check_zswap("scattered", SCATTERED, 0);
  check_zswap("mixed", SCATTERED, 1);
  check_plug(512);
  check_plug(4096);
  check_zswap("in order", IN_ORDER, 0); /* opens the cluster window */
}
