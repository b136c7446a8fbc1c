// SPDX-License-Identifier: Apache-2.0
/*
 * Reads one byte of a mapped block device in an empty cgroup. It prints
 * how long the fault was off the CPU, and how many pages were scanned.
 * Without the second argument, the device's readahead is unchanged.
 *
 *   ./reproducer DEVICE [READ_AHEAD_KB]
 */
#include "../scratch.h"
#include <linux/fs.h>
#include <sys/ioctl.h>

enum { BYTES = 64 << 20, CASES = 3 };
static const char *limits[CASES][2] = {
    {"memory.high", "6M"}, {"memory.high", "16M"}, {"memory.max", "6M"}};
static long sectors;

static long micros_off_cpu(void) {
  return micros() - clock();
}

static void measure(int index) {
  const char *file = limits[index][0], *size = limits[index][1];
  int fd = open(device, O_RDONLY);
  MUST(fd >= 0 && !ioctl(fd, BLKFLSBUF));
  volatile char *map = mmap(NULL, BYTES, PROT_READ, MAP_SHARED, fd, 0);
  MUST(map != MAP_FAILED);
  set(file, size);
  set("cgroup.procs", "0");

  long before = micros_off_cpu();
  (void)map[BYTES / 2];
  long millis = (micros_off_cpu() - before) / 1000;
  printf("ra %4ldK %-11s %3s off-cpu %5ld ms pgscan %6ld\n", sectors / 2,
         file, size, millis, get("memory.stat", "pgscan %ld"));
}

int main(int argc, char **argv) {
  claim(argc == 2 || argc == 3 ? argv[1] : NULL);
  int fd = open(device, O_RDONLY);
  if (argc == 3) MUST(!ioctl(fd, BLKRASET, 2 * atol(argv[2])));
  MUST(!ioctl(fd, BLKRAGET, &sectors));
  for (int i = 0; i < CASES; i++)
    if (trial(measure, i)) printf("%s: killed\n", limits[i][0]);
}
