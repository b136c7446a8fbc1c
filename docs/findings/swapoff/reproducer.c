// SPDX-License-Identifier: Apache-2.0
/*
 * Counts the reads of a swapoff of 2048 pages, and verifies the data.
 *
 *   ./reproducer DEVICE [all]
 *
 * With "all", it also tries three threads that read and write during
 * the swapoff, 64 KiB folios, and zswap.
 */
#include "../scratch.h"
#include <pthread.h>

#define THP MM "transparent_hugepage/hugepages-64kB/"
enum { PAGES = 2048, THREADS = 3, COUNTER = 500 };
enum { VMA, CLUSTER, FAULTS, LARGE, COMPRESSED, CASES };
static const char *names[] = {"vma", "cluster", "faults", "64k",
                              "zswap"};
static struct page *memory;
static unsigned writes[PAGES];
static _Atomic int done;

static void *fault(void *thread) {
  while (!done) {
    long i = random() % (PAGES / THREADS) * THREADS + (long)thread;
    if (random() % 2) memory[i].word[COUNTER]++, writes[i]++;
    read_page(memory, i);
    usleep(5000);
  }
  return NULL;
}

static void measure(int kind) {
  pthread_t thread[THREADS];
  long threads = kind == FAULTS ? THREADS : 0;
  long large = kind == LARGE ? get(THP "stats/swpout", "%ld") : 0;

  if (kind == CLUSTER) set(MM "swap/vma_ra_enabled", "0");
  if (kind == LARGE) set(THP "enabled", "always");
  if (kind == COMPRESSED) set(ZSWAP "enabled", "Y");
  set("cgroup.procs", "0");
  memory = populate(PAGES, MAP_PRIVATE);
  for (long i = 0; i < PAGES; i++) scramble(memory + i);
  swap_out(memory, PAGES);
  if (kind == LARGE && get(THP "stats/swpout", "%ld") == large)
    errx(2, "no large folio was swapped out");

  long reads = read_requests(), faults = major_faults();
  long ahead = vmstat("swap_ra"), hits = vmstat("swap_ra_hit");
  for (long t = 0; t < threads; t++)
    MUST(!pthread_create(thread + t, NULL, fault, (void *)t));
  MUST(!swapoff(device));
  done = 1;
  for (long t = 0; t < threads; t++) pthread_join(thread[t], NULL);

  for (long i = 0; i < PAGES; i++) {
    struct page expected = {{i + 1, [COUNTER] = writes[i]}};
    scramble(&expected);
    if (memcmp(memory + i, &expected, PAGE))
      errx(2, "page %ld is corrupt", i);
  }
  printf("%-7s reads %4ld swap_ra %4ld swap_ra_hit %4ld majflt %3ld"
         " data ok\n", names[kind], read_requests() - reads,
         vmstat("swap_ra") - ahead, vmstat("swap_ra_hit") - hits,
         major_faults() - faults);
}

int main(int argc, char **argv) {
  if (argc > 3 || (argc == 3 && strcmp(argv[2], "all")))
    errx(2, "usage: reproducer DEVICE [all]");
  claim(argv[1]);
  for (int kind = 0; kind < (argc == 3 ? CASES : FAULTS); kind++)
    MUST(!trial(measure, kind));
}
