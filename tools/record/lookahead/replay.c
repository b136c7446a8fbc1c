/* Runs the core of the lookahead patches in user space. LookaheadInCTest extracts it from them as core.c.
 *
 * A line of input is a fault: the numbers of its thread's and its area's state, the facts in the order of struct
 * lookahead_fault, and the number of its lookups. Each of those has UNIT DISTANCE BACKING SLOT SAME-CGROUP.
 * A line of output has UNIT DISTANCE for each read, and then the verdict as a number. */
#if __has_include("core.c")
#include <assert.h>
#include <limits.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

typedef uint8_t u8;
typedef uint16_t u16;
typedef uint32_t u32;
typedef int16_t s16;
typedef int32_t s32;
typedef int64_t s64;
#define U8_MAX UINT8_MAX
#define U32_MAX UINT32_MAX
#define S64_MIN INT64_MIN
#define READ_ONCE(x) (x)
#define WRITE_ONCE(x, value) ((x) = (value))
#define data_race(x) (x)
#define min(a, b) ((a) < (b) ? (a) : (b))
#define max(a, b) ((a) > (b) ? (a) : (b))
#define min3(a, b, c) min(min(a, b), c)
#define clamp(x, low, high) min(max(x, low), high)
#define abs(x) ((x) < 0 ? -(x) : (x))

#include "core.c"

static_assert(sizeof(struct lookahead_thread) <= 256, "the state of a thread is too large");

#define STATES 1024
#define LOOKUPS 4096

static const char *const units[] = {"PAGES", "SLOTS", NULL};
static const char *const backings[] = {"NONE", "ZERO_MAP", "ZSWAP", "SYNCHRONOUS", "SOLID_STATE", "ROTATING", NULL};
enum { ZSWAP = 2, SOLID_STATE = 4, ROTATING }; /* like mm/swap_lookahead.c, this offers the core only pages on a drive */

static struct lookup {
  long unit, distance, backing, slot, same_cgroup;
} lookups[LOOKUPS];
static long lookup_count, reads;

static long number(void) {
  long value;
  if (scanf("%ld", &value) != 1) abort();
  return value;
}

static long one_of(const char *const *names) {
  char word[16];
  if (scanf("%15s", word) != 1) abort();
  for (long i = 0; names[i]; i++)
    if (!strcmp(word, names[i])) return i;
  abort();
}

/* A lookup that Java has not made is a difference too. */
bool lookahead_peek(struct lookahead_fault *fault, enum lookahead_unit unit, int distance, struct lookahead_candidate *page) {
  (void)fault;
  for (long i = 0; i < lookup_count; i++) {
    if (lookups[i].unit != min(unit, LOOKAHEAD_SLOTS) || lookups[i].distance != distance) continue;
    *page = (struct lookahead_candidate){.handle = i, .slot = lookups[i].slot};
    return lookups[i].backing >= SOLID_STATE && (unit != LOOKAHEAD_SLOTS || lookups[i].same_cgroup);
  }
  printf("(looks at %s %d) ", units[min(unit, LOOKAHEAD_SLOTS)], distance);
  return false;
}

void lookahead_read(struct lookahead_fault *fault, const struct lookahead_candidate *page) {
  (void)fault;
  if (++reads > LOOKAHEAD_MAX_READS) abort();
  printf("%s %ld ", units[lookups[page->handle].unit], lookups[page->handle].distance);
}

int main(void) {
  static struct lookahead_thread *threads[STATES];
  static struct lookahead_area *areas[STATES];
  for (long thread, area; scanf("%ld %ld", &thread, &area) == 2; reads = 0) {
    assert(thread < STATES && area < STATES);
    if (!threads[thread]) lookahead_init_thread(threads[thread] = calloc(1, sizeof **threads));
    if (!areas[area]) lookahead_init_area(areas[area] = calloc(1, sizeof **areas));
    struct lookahead_fault fault = {.thread = threads[thread], .area = areas[area]};
    fault.task = number();
    fault.mapping = number();
    fault.page = number();
    fault.slot = number();
    fault.now = number();
    fault.latency = number();
    fault.quiet_latency = number();
    fault.room = number();
    fault.capacity = number();
    fault.file_pages = number();
    fault.in_flight = number();
    long backing = one_of(backings);
    fault.rotating = backing == ROTATING;
    fault.miss = number();
    fault.was_ahead = number();
    fault.cpu_wanted = number();
    lookup_count = number();
    assert(lookup_count <= LOOKUPS);
    for (struct lookup *lookup = lookups; lookup < lookups + lookup_count; lookup++) {
      lookup->unit = one_of(units);
      lookup->distance = number();
      lookup->backing = one_of(backings);
      lookup->slot = number();
      lookup->same_cgroup = number();
    }
    enum lookahead_source source = backing >= SOLID_STATE ? LOOKAHEAD_DRIVE : backing == ZSWAP ? LOOKAHEAD_ZSWAP : LOOKAHEAD_OTHER;
    printf("%d\n", lookahead_applies(fault.thread, fault.miss, source) ? lookahead_decide(&fault) : LOOKAHEAD_LEAVE);
  }
  return 0;
}
#endif
