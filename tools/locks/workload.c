// The workload of tools/locks/count. It runs inside the guest, and arms the kprobes for the measured phase only.
//
//   workload write|threads|read|random PAGES
//
// It prints the kernel's counters before and after the measured phase.

#define _GNU_SOURCE
#include <err.h>
#include <fcntl.h>
#include <pthread.h>
#include <sched.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

enum { WORDS_PER_PAGE = 512 };

static volatile uint64_t *memory;
static size_t pages;
static pthread_barrier_t barrier;

static uint64_t next_random(uint64_t *state) {
  uint64_t z = *state += 0x9e3779b97f4a7c15;
  z = (z ^ z >> 30) * 0xbf58476d1ce4e5b9;
  z = (z ^ z >> 27) * 0x94d049bb133111eb;
  return z ^ z >> 31;
}

// Each page gets 1 to 2 KiB of random bytes, so that the pages spread over zsmalloc's size classes.
static void fill(size_t first, size_t end) {
  for (size_t page = first; page < end; page++) {
    uint64_t state = page;
    size_t words = 128 + next_random(&state) % 128;
    for (size_t word = 0; word < words; word++) memory[page * WORDS_PER_PAGE + word] = next_random(&state);
  }
}

static void pin(int cpu) {
  cpu_set_t set;
  CPU_ZERO(&set);
  CPU_SET(cpu, &set);
  if (sched_setaffinity(0, sizeof set, &set)) err(1, "cannot run on CPU %d", cpu);
}

static void *fill_second_half(void *unused) {
  pin(1);
  pthread_barrier_wait(&barrier);
  fill(pages / 2, pages);
  return unused;
}

static void arm_kprobes(const char *value) {
  int file = open("/sys/kernel/debug/kprobes/enabled", O_WRONLY);
  if (file < 0 || write(file, value, 1) != 1) err(1, "cannot switch the kprobes");
  close(file);
}

static void print_counters(const char *when) {
  static const char *const paths[] = {"/proc/vmstat", "/proc/interrupts", "/sys/kernel/tracing/events/csd/csd_queue_cpu/hist"};
  for (size_t i = 0; i < sizeof paths / sizeof *paths; i++) {
    FILE *file = fopen(paths[i], "r");
    if (!file) err(1, "cannot read %s", paths[i]);
    for (char line[256]; fgets(line, sizeof line, file);) printf("%s %s", when, line);
    fclose(file);
  }
  fflush(stdout);
}

int main(int argc, char **argv) {
  if (argc != 3 || (pages = strtoul(argv[2], NULL, 10)) == 0) errx(2, "usage: workload write|threads|read|random PAGES");
  int writes = !strcmp(argv[1], "write"), threads = !strcmp(argv[1], "threads");
  int reads = !strcmp(argv[1], "read"), at_random = !strcmp(argv[1], "random");
  if (!(writes || threads || reads || at_random)) errx(2, "the pattern is write, threads, read or random, not %s", argv[1]);

  pin(0);
  memory = mmap(NULL, pages * WORDS_PER_PAGE * sizeof *memory, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  if (memory == MAP_FAILED) err(1, "cannot map %zu pages", pages);
  if (reads || at_random) fill(0, pages);
  pthread_t second = 0;
  pthread_barrier_init(&barrier, NULL, 2);
  if (threads && pthread_create(&second, NULL, fill_second_half, NULL)) errx(1, "cannot start a thread");

  print_counters("before");
  arm_kprobes("1");
  if (writes) {
    fill(0, pages);
  } else if (threads) {
    pthread_barrier_wait(&barrier);
    fill(0, pages / 2);
    pthread_join(second, NULL);
  } else if (reads) {
    for (size_t page = 0; page < pages; page++) (void)memory[page * WORDS_PER_PAGE];
  } else {
    uint64_t state = 1;
    for (size_t access = 0; access < pages; access++) memory[next_random(&state) % pages * WORDS_PER_PAGE] = access;
  }
  arm_kprobes("0");
  print_counters("after");
  return 0;
}
