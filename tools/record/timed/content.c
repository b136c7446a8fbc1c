/* What anonymous pages hold. The pages of a "program" are short runs of new bytes between copies of earlier bytes.
 * The choice of pages follows ContentSpec.java, and their compressed sizes follow PageContent.java. */
#include "enact.h"

#define KINDS 128 /* different pages that compress; as many again do not */
#define ALPHABET 90
#define HEADER 16 /* the page's number, and the word that tasks write to */

/* The sizes are means of 200 pages, with liblzo2, liblz4 and level 3 of libzstd. GuestContentsTest checks them. */
static const struct recipe {
  int length;    /* the bytes before a tail of zeros */
  int new_share; /* the thousandths of them that are no copies */
  int noise;     /* the random bytes at the end */
  int bytes[COMPRESSORS];
} recipes[] = {
  {16, 0, 0, {44, 44, 27, 19}},
  {64, 0, 0, {103, 103, 82, 72}},
  {256, 0, 0, {142, 142, 121, 105}},
  {1024, 0, 0, {295, 295, 286, 225}},
  {2048, 0, 0, {526, 526, 551, 373}},
  {4096, 0, 0, {1033, 1033, 1154, 679}},
  {4096, 60, 0, {1157, 1157, 1240, 832}},
  {4096, 120, 0, {1316, 1316, 1356, 995}},
  {4096, 240, 0, {1651, 1651, 1629, 1310}},
  {4096, 360, 0, {2036, 2036, 1987, 1630}},
  {4096, 480, 0, {2440, 2440, 2359, 1952}},
  {4096, 600, 0, {2854, 2854, 2742, 2277}},
  {4096, 800, 0, {3622, 3622, 3449, 2819}},
  {4096, 900, 0, {4005, 4005, 3790, 3110}},
  {4096, 1000, 0, {4087, 4087, 4077, 3365}},
  {4096, 1000, 1024, {4087, 4087, 4077, 3780}},
  {4096, 1000, 2048, {4085, 4085, 4076, 3979}},
  {4096, 1000, 4096, {4109, 4109, 4102, 4106}},
};

static unsigned char *pool;

static uint64_t draw(uint64_t *state) { /* SplitMix64 */
  uint64_t z = (*state += 0x9e3779b97f4a7c15ULL);
  z = (z ^ (z >> 30)) * 0xbf58476d1ce4e5b9ULL;
  z = (z ^ (z >> 27)) * 0x94d049bb133111ebULL;
  return z ^ (z >> 31);
}

/* Interpolates between two measured recipes. */
static struct recipe recipe_for(enum compressor with, long bytes) {
  const struct recipe *low = recipes;
  if (bytes <= low->bytes[with]) return *low;
  if (bytes >= PAGE) return recipes[sizeof recipes / sizeof *recipes - 1];
  while (low[1].bytes[with] < bytes) low++;
#define BETWEEN(field) .field = low->field + (low[1].field - low->field) * (bytes - low->bytes[with]) / (low[1].bytes[with] - low->bytes[with])
  return (struct recipe){BETWEEN(length), BETWEEN(new_share), BETWEEN(noise)};
}

static void make_page(unsigned char *page, struct recipe recipe, uint64_t *state) {
  for (int at = 0, fresh = 0; at < recipe.length;) {
    if (at < 64 || fresh * 1000 < recipe.new_share * at) {
      for (int n = 4 + draw(state) % 12; n > 0 && at < recipe.length; n--, fresh++) page[at++] = draw(state) % ALPHABET;
    } else {
      int from = draw(state) % (at - 8);
      for (int n = 8 + draw(state) % 48; n > 0 && at < recipe.length; n--) page[at++] = page[from++];
    }
  }
  for (int at = PAGE - recipe.noise; at < PAGE; at++) page[at] = draw(state);
}

void make_pages(enum compressor with, long mean_bytes) {
  uint64_t state = 42;
  pool = shared(2 * KINDS * PAGE);
  for (int kind = 0; kind < KINDS; kind++)
    make_page(pool + kind * PAGE, recipe_for(with, mean_bytes * (0.8 + 0.4 * kind / (KINDS - 1))), &state);
  for (int word = 0; word < KINDS * PAGE / 8; word++) ((uint64_t *)(pool + KINDS * PAGE))[word] = draw(&state);
}

/* Writes a page for the first time. Unless it is one repeated word, it begins with its number plus one. */
static inline __attribute__((always_inline)) int fill_at(const struct region *region, long page, char *at) {
  uint64_t state = (uint64_t)region->seed + page, hash = draw(&state);
  const unsigned char *ordinary = pool + hash % KINDS * PAGE, *noise = ordinary + KINDS * PAGE;
  double share = (hash >> 32) * 0x1p-32;
  if (share < region->zero + region->same) {
    memset(at, share < region->zero ? 0 : 0x5a, PAGE);
    return ONE_WORD;
  }
  *(volatile long *)at = page + 1;
  if (share < region->zero + region->same + region->incompressible) {
    memcpy(at + HEADER, noise + HEADER, PAGE - HEADER);
  } else if (region->content == PROGRAM) {
    memcpy(at + HEADER, ordinary + HEADER, PAGE - HEADER);
  } else if (region->content == QUARTER_RANDOM) {
    memcpy(at + HEADER, noise, PAGE / 4 - HEADER);
    for (long offset = PAGE / 4; offset < PAGE; offset += 64) memcpy(at + offset, noise, 64);
  }
  return FILLED;
}

int fill(const struct region *region, long page) { return fill_at(region, page, region->address + page * PAGE); }

/* Stores to a page without changing how it compresses. Its second word shows other processes that it is filled. */
void store_to_object(const struct object *object, long page, char *at) {
  volatile long *words = (long *)at;
  words[0] = page + 1;
  if (words[1] == FILLED) return;
  struct region like = {.seed = object->seed, .content = object->content, .zero = object->zero, .same = object->same,
                        .incompressible = object->incompressible};
  if (fill_at(&like, page, at) == FILLED) words[1] = FILLED;
}

void fill_buffer(char *buffer, uint64_t seed, long first, long pages) {
  for (long i = 0; i < pages; i++) {
    uint64_t state = seed + first + i;
    memcpy(buffer + i * PAGE, pool + draw(&state) % KINDS * PAGE, PAGE);
  }
}
