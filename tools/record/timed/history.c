/* Swaps the pages of a tmpfs file out and frees them, as a list of steps says. The kernel chooses the slots. */
#include "enact.h"
#include <errno.h>
#include <fcntl.h>
#include <sched.h>
#include <sys/mman.h>

#define GROUP CGROUPS "_used-swap/"
#define SWAPPINESS "/proc/sys/vm/swappiness"
#define MOST_CACHED 1024
#define TRIES 100
#define PAUSE_NS 200000

struct history_step {
  int32_t first;
  int16_t pages;
  int8_t cpu, out;
};

static void move_to(int cpu) {
  cpu_set_t set;
  CPU_ZERO(&set);
  CPU_SET(cpu, &set);
  if (sched_setaffinity(0, sizeof set, &set)) die("sched_setaffinity");
}

/* A written page stays in the swap cache until reclaim meets it again. Freeing it earlier might not free its slot. */
static void drop_written(void) {
  for (int tries = 0;; tries++) {
    rest(PAUSE_NS);
    long cached = field(vmstat(), "nr_swapcached ");
    if (!cached) return;
    errno = EBUSY;
    if (tries == TRIES) die("the pages of used-swap stay in the swap cache");
    try_put(cached * PAGE, GROUP "memory.reclaim");
  }
}

void play_history(const char *path, long pages) {
  FILE *file = fopen(path, "r");
  int fd = open("/used/pages", O_RDWR | O_CREAT, 0600), cpu = -1;
  if (!file || fd < 0 || ftruncate(fd, pages * PAGE)) die(path);
  if (mlockall(MCL_CURRENT)) die("mlockall"); /* this program's own pages must get no slots */
  char *memory = mmap(0, pages * PAGE, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
  if (memory == MAP_FAILED) die("mmap");
  put(0, GROUP "cgroup.procs");
  long cached = 0, swappiness = atol(slurp(SWAPPINESS));
  put(100, SWAPPINESS); /* with 0, a cgroup's reclaim would leave the swap cache alone */
  for (struct history_step step; fread(&step, sizeof step, 1, file) == 1;) {
    long offset = step.first * PAGE, bytes = step.pages * PAGE;
    if (cached > (step.out ? MOST_CACHED : 0)) {
      drop_written();
      cached = 0;
    }
    if (step.cpu != cpu) move_to(cpu = step.cpu);
    if (step.out) {
      for (long word = 0; word < bytes / 8; word++) ((volatile uint64_t *)(memory + offset))[word] = 1;
      if (madvise(memory + offset, bytes, MADV_PAGEOUT)) die("MADV_PAGEOUT");
      cached += step.pages;
    } else if (fallocate(fd, FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, offset, bytes)) {
      die("fallocate");
    }
  }
  drop_written();
  put(swappiness, SWAPPINESS);
  fclose(file);
}
