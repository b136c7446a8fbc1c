/* Large folios: their per-size counters, and the slots that their pages get. */
#include "enact.h"
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/prctl.h>

#define STATS "/sys/kernel/mm/transparent_hugepage/hugepages-%ldkB/stats/%s"
#define ORDERS 10
#define EVENTS 12 /* the names after these are levels */
#define NAMES (sizeof names / sizeof *names)
#define SLOTS_SHOWN 32

static const char *names[] = {"anon_fault_alloc", "anon_fault_fallback", "anon_fault_fallback_charge", "swpout", "zswpout",
                              "swpout_fallback", "swpin", "swpin_fallback", "swpin_fallback_charge", "split",
                              "split_failed", "split_deferred", "nr_anon", "nr_anon_partially_mapped"};
static long before[ORDERS][NAMES];

/* -1 if the size is off, or if the kernel lacks the counter. */
static long counter(int order, size_t name) {
  const char *text = job.folio_sizes >> order & 1 ? slurp(STATS, 4L << order, names[name]) : "";
  return *text ? atol(text) : -1;
}

static void remember(size_t from, size_t to) {
  for (int order = 0; order < ORDERS; order++)
    for (size_t name = from; name < to; name++) before[order][name] = counter(order, name);
}

/* khugepaged scans once when it gets its first VMA, and then sleeps for longer than any run. So it gets a spare one. */
void keep_folios_from_recorder(void) {
  if (!job.folio_sizes) return;
  char *spare = mmap(0, 2 * VMA_ALIGNMENT, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  if (spare == MAP_FAILED) die("mmap");
  *(volatile char *)spare = 1; /* khugepaged ignores a VMA that has never had a page */
  if (madvise(spare, 2 * VMA_ALIGNMENT, MADV_HUGEPAGE)) die("madvise");
  rest(SECOND / 50);
  munmap(spare, 2 * VMA_ALIGNMENT);
  if (prctl(PR_SET_THP_DISABLE, 1, 0, 0, 0)) die("prctl");
}

void allow_folios(void) {
  if (job.folio_sizes && prctl(PR_SET_THP_DISABLE, 0, 0, 0, 0)) die("prctl");
}

void count_folio_levels_from_here(void) { remember(EVENTS, NAMES); }

void count_folio_events_from_here(void) { remember(0, EVENTS); }

/* Prints the slots of the first pages of a VMA; -1 stands for a page that is not in swap. */
static void print_slots(const struct region *region) {
  char path[32];
  uint64_t entries[SLOTS_SHOWN];
  sprintf(path, "/proc/%ld/pagemap", processes[region->process].pid);
  int fd = open(path, O_RDONLY);
  long pages = pread(fd, entries, sizeof entries, (long)region->address / PAGE * sizeof *entries) / (long)sizeof *entries;
  close(fd);
  printf("SLOTS region=%ld", (long)(region - regions));
  for (long page = 0; page < pages && page < region->pages; page++)
    printf(" %ld", entries[page] >> 62 & 1 ? (long)(entries[page] << 9 >> 14) : -1);
  printf(" .\n");
}

void print_folios(void) {
  if (!job.folio_sizes) return;
  for (int order = 0; order < ORDERS; order++) {
    if (counter(order, 0) < 0) continue;
    printf("FOLIOS size_kb=%ld", 4L << order);
    for (size_t name = 0; name < NAMES; name++)
      if (before[order][name] >= 0) printf(" %s=%ld", names[name], counter(order, name) - before[order][name]);
    printf(" .\n");
  }
  EACH(region, regions) if (!region->file && !processes[region->process].gone) print_slots(region);
}
