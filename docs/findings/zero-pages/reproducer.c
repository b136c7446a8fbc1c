// SPDX-License-Identifier: Apache-2.0
/*
 * Swaps out 2048 pages, reads them in order, and counts the requests.
 * Some pages are zero-filled, either at random or in runs of 64.
 *
 *   ./reproducer SSD-DEVICE
 */
#include "../scratch.h"

#define write_requests() get(device_stat, "%*d %*d %*d %*d %ld")

enum { PAGES = 2048 };
static const struct { int percent, run; } cases[] = {
    {0, 1}, {10, 1}, {33, 1}, {33, 64}};

static void measure(int n) {
  char zero[PAGES];

  stay_on_one_cpu();
  set("cgroup.procs", "0");
  struct page *p = populate(PAGES, MAP_PRIVATE);
  for (long i = 0; i < PAGES; i++) {
    zero[i] = i % cases[n].run ? zero[i - 1]
                               : random() % 100 < cases[n].percent;
    if (zero[i]) p[i].word[0] = 0;
  }
  long writes = write_requests(), pages = vmstat("pswpout");
  swap_out(p, PAGES);
  long reads = read_requests();
  for (long i = 0; i < PAGES; i++)
    if (zero[i]) MUST(!p[i].word[0]);
    else read_page(p, i);
  printf("%2d %% zero in runs of %2d: %4ld pages, %3ld writes, %3ld reads\n",
         cases[n].percent, cases[n].run, vmstat("pswpout") - pages,
         write_requests() - writes, read_requests() - reads);
}

int main(int argc, char **argv) {
  claim(argc == 2 ? argv[1] : NULL);
  for (unsigned n = 0; n < sizeof cases / sizeof *cases; n++)
    MUST(!trial(measure, n));
}
