/* Swaps out a few pages of each VMA and each tmpfs object in turn. Within one call of MADV_PAGEOUT, the kernel gives the
 * pages their slots in ascending order: mm/madvise.c adds them at the head of a list, and mm/vmscan.c takes its tail. */
#include "enact.h"
#include <errno.h>
#include <fcntl.h>
#include <sched.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/uio.h>

#define PRESENT (1UL << 63)     /* in an entry of pagemap */
#define LARGEST_CALL (1L << 30) /* process_madvise() cuts a range at 2 GiB */

static void run_on(int cpu) {
  cpu_set_t own = {0};
  CPU_SET(cpu, &own);
  if (sched_setaffinity(0, sizeof own, &own)) die("sched_setaffinity");
}

/* MADV_PAGEOUT skips the pages that wait in another CPU's batch for the LRU. MADV_COLD empties the batch of its own CPU. */
static void drain_batches(int cpus) {
  char *spare = mmap(0, PAGE, PROT_READ, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  if (spare == MAP_FAILED) die("mmap");
  for (int cpu = 0; cpu < cpus; cpu++) {
    run_on(cpu);
    if (madvise(spare, PAGE, MADV_COLD)) die("madvise");
  }
  munmap(spare, PAGE);
}

/* The pages of the next turn. It moves "first" on to a page that is in memory, and returns 0 if there is none. */
static long next_turn(long *first, long pages, int (*in_memory)(const void *owner, long page), const void *owner) {
  while (*first < pages && !in_memory(owner, *first)) ++*first;
  return pages - *first < job.intersperse ? pages - *first : job.intersperse;
}

static int vma_has(const void *owner, long page) {
  const struct region *region = owner;
  uint64_t entry;
  long offset = ((long)region->address / PAGE + page) * sizeof entry;
  return pread(region->pagemap, &entry, sizeof entry, offset) == sizeof entry && entry & PRESENT;
}

static long page_out_vma(struct region *region) {
  long pid = processes[region->process].pid;
  char path[64];
  snprintf(path, sizeof path, "/proc/%ld/pagemap", pid);
  region->pagemap = open(path, O_RDONLY); /* a process that was killed has none */
  long pages = next_turn(&region->interspersed, region->pages, vma_has, region);
  close(region->pagemap);
  if (!pages) return 0;
  int pidfd = syscall(SYS_pidfd_open, pid, 0);
  char *from = region->address + region->interspersed * PAGE, *end = from + pages * PAGE;
  for (; from < end; from += LARGEST_CALL) {
    struct iovec range = {from, end - from < LARGEST_CALL ? end - from : LARGEST_CALL};
    if (syscall(SYS_process_madvise, pidfd, &range, 1, MADV_PAGEOUT, 0) < 0 && errno != ESRCH) die("process_madvise");
  }
  close(pidfd);
  region->interspersed += pages;
  return pages;
}

static int mapping_has(const void *mapping, long page) {
  unsigned char resident;
  if (mincore((char *)mapping + page * PAGE, PAGE, &resident)) die("mincore");
  return resident & 1;
}

/* MADV_PAGEOUT only finds mapped pages, so this touches them. It must not touch the others, which would be read. */
static long page_out_object(struct object *object) {
  int fd = open(object->file, O_RDWR);
  char *mapping = mmap(0, object->pages * PAGE, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
  if (mapping == MAP_FAILED) die(object->file);
  long pages = next_turn(&object->interspersed, object->pages, mapping_has, mapping), first = object->interspersed;
  for (long page = first; page < first + pages; page++)
    if (mapping_has(mapping, page)) (void)*(volatile char *)(mapping + page * PAGE);
  if (madvise(mapping + first * PAGE, pages * PAGE, MADV_PAGEOUT)) die("madvise");
  munmap(mapping, object->pages * PAGE);
  close(fd);
  object->interspersed += pages;
  return pages;
}

/* Each CPU takes slots from a cluster of its own, so all calls come from one. */
void intersperse(void) {
  cpu_set_t all;
  if (sched_getaffinity(0, sizeof all, &all)) die("sched_getaffinity");
  settle();
  drain_batches(CPU_COUNT(&all));
  run_on(0);
  for (long pages = 1; pages;) {
    pages = 0;
    EACH(region, regions) if (!region->file) pages += page_out_vma(region);
    EACH(object, objects) pages += page_out_object(object);
  }
  if (sched_setaffinity(0, sizeof all, &all)) die("sched_setaffinity");
  settle();
}

static void set_limit(const struct group *group, const char *file, long bytes) {
  if (!try_put(bytes, CGROUPS "%s/%s", group->path, file)) die(file);
}

/* Returns the limit that it has lifted. */
static long lift(const struct group *group, const char *file) {
  char *text = slurp(CGROUPS "%s/%s", group->path, file);
  long bytes = *text == 'm' ? INT64_MAX : atol(text);
  set_limit(group, file, INT64_MAX);
  return bytes;
}

/* Under a limit, the fill itself would swap pages out, in long runs. */
void suspend_limits(void) {
  EACH(group, groups) {
    group->high = lift(group, "memory.high");
    group->max = lift(group, "memory.max");
  }
}

void restore_limits(void) {
  EACH(group, groups) {
    set_limit(group, "memory.high", group->high);
    set_limit(group, "memory.max", group->max);
  }
}
