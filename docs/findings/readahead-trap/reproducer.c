// SPDX-License-Identifier: Apache-2.0
/*
 * Reads 512 swapped-out pages in order, alone and while three other
 * processes read another mapping at random. shmem uses the global
 * readahead state. Private memory, which has its own, is the control.
 *
 *   ./reproducer SSD-DEVICE
 */
#include "../scratch.h"

enum { PAGES = 512, TABLE = 3072, READERS = 3 };

/* Interleaves the readers even if the device has no latency. */
static void take_turn(struct page *p, long i) {
  read_page(p, i);
  sched_yield();
}

static void measure(int run) {
  int readers = run ? READERS : 0, shmem = run < 2;
  int kind = shmem ? MAP_SHARED : MAP_PRIVATE;
  pid_t reader[READERS];

  set("cgroup.procs", "0");
  struct page *file = populate(PAGES, kind);
  swap_out(file, PAGES);
  struct page *table = populate(TABLE, kind);
  swap_out(table, TABLE);

  MUST(!sched_setscheduler(0, SCHED_FIFO, &(struct sched_param){1}));
  long before = vmstat("pswpin");
  for (int i = 0; i < readers; i++) {
    MUST((reader[i] = fork()) >= 0);
    if (reader[i]) continue;
    srandom(i + 1);
    for (long n = 0; n < TABLE; n++) take_turn(table, random() % TABLE);
    exit(0);
  }
  while (readers && vmstat("pswpin") < before + 200) sched_yield();
  long faults = major_faults();
  for (long i = 0; i < PAGES; i++) take_turn(file, i);
  faults = major_faults() - faults;
  for (int i = 0; i < readers; i++)
    MUST(!kill(reader[i], SIGKILL) && wait(NULL) > 0);
  printf("%-7s %d random readers: %4ld major faults in the scan\n",
         shmem ? "shmem" : "private", readers, faults);
}

int main(int argc, char **argv) {
  claim(argc == 2 ? argv[1] : NULL);
  stay_on_one_cpu();
  for (int run = 0; run < 3; run++) MUST(!trial(measure, run));
}
