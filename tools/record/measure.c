/* What the kernel says, and rows of tables for it. */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <malloc.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/utsname.h>
#include <time.h>
#include <unistd.h>

#include "swapload.h"

void fail(const char *format, ...)
{
  va_list rest;
  va_start(rest, format);
  fprintf(stderr, "swapload: ");
  vfprintf(stderr, format, rest);
  fprintf(stderr, "\n");
  va_end(rest);
  fflush(stderr);
  _exit(1);
}

/* Memory that is large is taken when it is needed: the workload's processes would lock what they inherit of it. */
void *allocate(size_t size)
{
  void *memory = calloc(1, size);
  if (!memory)
    fail("no memory");
  return memory;
}

/* --- files of the kernel ------------------------------------------------------------------------------------------ */

/* Reads a file into text, at most size - 1 bytes; false, and an empty text, if it cannot be read. */
bool slurp(const char *path, char *text, size_t size)
{
  size_t length = 0;
  int fd = open(path, O_RDONLY | O_CLOEXEC);
  text[0] = 0;
  if (fd < 0)
    return false;
  while (length < size - 1) {
    ssize_t got = read(fd, text + length, size - 1 - length);
    if (got <= 0)
      break;
    length += got;
  }
  close(fd);
  text[length] = 0;
  return length > 0;
}

/* The same for one that is a word or a line; empty if there is no such file. */
const char *word(const char *path)
{
  static char texts[8][256];
  static int next;
  char *text = texts[next++ % 8];
  slurp(path, text, sizeof texts[0]);
  text[strcspn(text, "\n")] = 0;
  return text;
}

long long number(const char *path)
{
  return atoll(word(path));
}

/* Writes a text with one call, as these files want it; 0, or the error. */
int put(const char *path, const char *text)
{
  int error = 0;
  int fd = open(path, O_WRONLY | O_APPEND | O_CLOEXEC);
  if (fd < 0)
    return errno;
  if (write(fd, text, strlen(text)) < 0)
    error = errno;
  close(fd);
  return error;
}

/* A counter in lines such as those of /proc/vmstat; -1 if it is not among them. */
long long counter(const char *lines, const char *name)
{
  size_t length = strlen(name);
  for (const char *line = lines; line && *line; line = strchr(line, '\n')) {
    line += *line == '\n';
    if (!strncmp(line, name, length) && line[length] == ' ')
      return atoll(line + length);
  }
  return -1;
}

uint64_t now(void)
{
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  return time.tv_sec * 1000000000ull + time.tv_nsec;
}

/* --- rows of tables ----------------------------------------------------------------------------------------------- */

/* A row and its header, cell by cell. */
static char header[4096], row[8192];

/* Whether a spreadsheet would compute a cell, apart from leading apostrophes. A number with a sign is no formula. */
static bool is_formula(const char *text)
{
  char *end;
  text += strspn(text, "'");
  strtod(text, &end);
  return strspn(text, "=@\t\r") > 0 || (strspn(text, "+-") > 0 && *end);
}

void cell(const char *name, const char *format, ...)
{
  char text[4096], quoted[sizeof text];
  size_t length = 0;
  va_list rest;
  va_start(rest, format);
  vsnprintf(text, sizeof text, format, rest);
  va_end(rest);
  if (is_formula(text))
    quoted[length++] = '\'';
  for (const char *from = text; *from && length < sizeof quoted - 2; from++) {
    if (*from == '"')
      quoted[length++] = '"';
    quoted[length++] = *from;
  }
  quoted[length] = 0;
  size_t h = strlen(header), r = strlen(row);
  const char *quote = strpbrk(text, ",\"") ? "\"" : "";
  snprintf(header + h, sizeof header - h, "%s%s", h ? "," : "", name);
  snprintf(row + r, sizeof row - r, "%s%s%s%s", h ? "," : "", quote, quoted, quote);
}

/* As a cell; empty if it is negative, which is how a counter that the kernel lacks is told. */
void count_cell(const char *name, long long value)
{
  if (value < 0)
    cell(name, "%s", "");
  else
    cell(name, "%lld", value);
}

/* Appends the row to a table, which begins with the header, and starts another. */
void write_row(const char *out, const char *table)
{
  char path[512];
  snprintf(path, sizeof path, "%s/%s", out, table);
  FILE *file = fopen(path, "ae");
  if (!file)
    fail("cannot write %s: %s", path, strerror(errno));
  fseek(file, 0, SEEK_END);
  if (ftell(file) == 0)
    fprintf(file, "%s\n", header);
  fprintf(file, "%s\n", row);
  if (fclose(file))
    fail("cannot write %s: %s", path, strerror(errno));
  header[0] = row[0] = 0;
}

static const char *const COUNTERS[] = {
    "pswpin", "pswpout", "pgmajfault", "pgfault", "swap_ra", "swap_ra_hit", "zswpin", "zswpout", "zswpwb",
    "nr_swapcached", "pgscan_direct", "pgsteal_direct", "pgscan_anon", "pgsteal_anon", "workingset_refault_anon",
    "workingset_activate_anon", "pgscan_kswapd"};

/* How much a counter rose; empty if the kernel lacks it. It may have fallen: nr_swapcached is none that only rises. */
void difference_cell(const char *counter_name, const char *before, const char *after)
{
  char name[64];
  long long from = counter(before, counter_name), to = counter(after, counter_name);
  snprintf(name, sizeof name, "d_%s", counter_name);
  if (from < 0 || to < 0)
    cell(name, "%s", "");
  else
    cell(name, "%lld", to - from);
}

/* The same for every counter of /proc/vmstat that all tables of runs have. */
void counter_cells(const char *before, const char *after)
{
  for (size_t i = 0; i < sizeof COUNTERS / sizeof *COUNTERS; i++)
    difference_cell(COUNTERS[i], before, after);
}

/* What the kernel says its settings are, and what the job says of the swap device. */
void kernel_cells(int argc, char **argv, const char *id, const char *job)
{
  struct utsname system;
  const char *device = value(argc, argv, "device", "virtio-blk");
  const char *disk = strncmp(device, "null_blk", 8) ? value(argc, argv, "disk", "vda") : "nullb0";
  char rotational[128];
  snprintf(rotational, sizeof rotational, "/sys/block/%s/queue/rotational", disk);
  uname(&system);
  const char *lru = word("/sys/kernel/mm/lru_gen/enabled");
  const char *zswap = word(ZSWAP "enabled");
  cell("run_id", "%s", id);
  cell("kernel", "%s", system.release);
  cell("smp", "%ld", sysconf(_SC_NPROCESSORS_ONLN));
  cell("job", "%s", job);
  cell("mode", "%s", value(argc, argv, "mode", "cluster_hdd"));
  cell("rotational", "%s", word(rotational));
  cell("vma_ra_enabled", "%s", word("/sys/kernel/mm/swap/vma_ra_enabled"));
  cell("page_cluster", "%s", word("/proc/sys/vm/page-cluster"));
  cell("lru_gen", "%s", *lru ? lru : "0x0000");
  cell("swappiness", "%s", word("/proc/sys/vm/swappiness"));
  cell("zswap", "%s", *zswap ? zswap : "N");
  cell("zswap_compressor", "%s", word(ZSWAP "compressor"));
  cell("zswap_zpool", "%s", word(ZSWAP "zpool"));
  cell("zswap_max_pool_pct", "%s", word(ZSWAP "max_pool_percent"));
  cell("zswap_shrinker", "%s", word(ZSWAP "shrinker_enabled"));
  if (strncmp(device, "null_blk:", 9))
    cell("swap_device", "%s", device);
  else
    cell("swap_device", "null_blk %s", device + 9);
  cell("swap_areas", "%s", value(argc, argv, "areas", "1"));
}

static bool recorded(const char *out, const char *table, const char *id)
{
  const size_t size = 4 * MIB;
  char path[512], start[256], *text = allocate(size);
  snprintf(path, sizeof path, "%s/%s", out, table);
  snprintf(start, sizeof start, "\n%s,", id);
  bool found = slurp(path, text, size) && strstr(text, start);
  free(text);
  malloc_trim(0); /* or each process that locks its memory is charged for it */
  return found;
}

/* The id of a run, which no row of the table has yet; with an end that is not empty, that follows the name. */
void name_run(char *id, size_t size, const char *out, const char *table, int argc, char **argv, const char *job,
              const char *end)
{
  struct utsname system;
  uname(&system);
  int release = strcspn(system.release, ".");
  release += 1 + strcspn(system.release + release + (system.release[release] != 0), ".-+");
  int length = snprintf(id, size - 16, "%.*s/smp%ld/%s-%s-pc%s-%s%s%s", release, system.release,
                        sysconf(_SC_NPROCESSORS_ONLN), job, value(argc, argv, "mode", "cluster_hdd"),
                        word("/proc/sys/vm/page-cluster"), value(argc, argv, "name", "run"), *end ? "-" : "", end);
  for (int repeat = 2; recorded(out, table, id); repeat++)
    snprintf(id + length, size - length, "-rep%d", repeat);
}
