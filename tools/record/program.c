/*
 * Runs one or two ordinary programs in the memory group, and notes in programs.csv what the kernel counted from just
 * before their execve until they had ended. This process stays in the root group, and so do those that read what the
 * programs write: nothing but the programs is reclaimed.
 */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/personality.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "swapload.h"

#define ROOT "/programs" /* has the files that the programs need, at the paths of the host */

enum { MOST_PROGRAMS = 2, LONGEST = 1000, SAMPLE_US = 50000 };

static const char *const KEYS[MOST_PROGRAMS] = {"program", "program2"};

struct program {
  char **words;
  pid_t pid;
  FILE *output;
  int status;
  struct rusage usage;
};

struct outcome {
  char before[VMSTAT], after[VMSTAT];
  char status[64];
  double seconds;
  long long anon, kernel;       /* bytes at the peak of anonymous memory */
  double user_s[MOST_PROGRAMS]; /* that each program computed for itself without a limit */
};

bool is_program(int argc, char **argv)
{
  return value(argc, argv, KEYS[0], NULL) || value(argc, argv, KEYS[1], NULL);
}

/* The limit in bytes; of a share, such as 50%, in whole pages. */
static uint64_t limit_of(int argc, char **argv, uint64_t peak)
{
  const char *text = value(argc, argv, "limit", "50%");
  int share;
  char percent, rest;
  if (!strchr(text, '%'))
    return amount(argc, argv, "limit", "", true);
  if (sscanf(text, "%3d%c%c", &share, &percent, &rest) != 2 || percent != '%' || share < 1 || share > 100)
    fail("limit is a size, such as 24M, or a share of the program's peak from 1%% to 100%%, not %s", text);
  return peak * share / 100 / PAGE * PAGE;
}

/* Ends the program, with a line that says what is wrong, if the arguments are no run of a program. */
void check_program(int argc, char **argv)
{
  static const char *const keys[] = {"name", "program", "program2", "limit", "mode", "page_cluster", "lru", "zswap",
                                     "device", "areas", NULL};
  static const char *const others[] = {"pages", "tasks", "own_vma", "init", "start", "pushout", "content", "swapoff"};
  for (int i = 0; i < argc; i++)
    if (!strchr(argv[i], '='))
      fail("%s is not KEY=VALUE: quote a program together with its arguments, program=\"sort /in/file\"", argv[i]);
  for (size_t i = 0; i < sizeof others / sizeof *others; i++)
    if (value(argc, argv, others[i], NULL))
      fail("%s is for runs of actors, not of a program", others[i]);
  check_keys(argc, argv, keys);
  check_settings(argc, argv);
  limit_of(argc, argv, 0);
  for (int i = 0; i < MOST_PROGRAMS; i++) {
    const char *text = value(argc, argv, KEYS[i], i ? NULL : "");
    if (text && (!*split(text) || !**split(text)))
      fail("%s names no program", KEYS[i]);
    if (text && strlen(text) > LONGEST)
      fail("%s is longer than %d characters: put them in a file", KEYS[i], LONGEST);
  }
}

static void become(char **words, int output, int errors, int gate)
{
  char none;
  if (put(GROUP "cgroup.procs", "0"))
    fail("cannot enter " GROUP);
  dup2(output, STDOUT_FILENO);
  dup2(errors, STDERR_FILENO);
  if (chroot(ROOT) || chdir("/") || personality(ADDR_NO_RANDOMIZE) < 0)
    fail("cannot enter " ROOT ": %s", strerror(errno));
  if (read(gate, &none, 1)) /* until the parent closes it */
    _exit(1);
  execvp(words[0], words);
  fprintf(stderr, "%s: %s\n", words[0], strerror(errno));
  _exit(127); /* as a shell does */
}

/* A process of the root group that reads what is written to the file. */
static FILE *reader(const char *command)
{
  FILE *file = popen(command, "we");
  if (!file)
    fail("cannot start %s", command);
  return file;
}

static void sample(struct outcome *outcome)
{
  char text[VMSTAT];
  slurp(GROUP "memory.stat", text, sizeof text);
  if (counter(text, "anon") > outcome->anon) {
    outcome->anon = counter(text, "anon");
    outcome->kernel = counter(text, "kernel");
  }
}

/* The status of the run: ok, or what the first program that failed came to. */
static void judge(char *text, size_t size, const struct program *programs, int n)
{
  char events[1024];
  slurp(GROUP "memory.events", events, sizeof events);
  snprintf(text, size, "ok");
  for (int i = n - 1; i >= 0; i--) {
    int status = programs[i].status;
    if (!status)
      continue;
    if (counter(events, "oom_kill") > 0)
      snprintf(text, size, "FAILED %s ran out of memory", KEYS[i]);
    else if (WIFSIGNALED(status))
      snprintf(text, size, "FAILED %s was killed by signal %d", KEYS[i], WTERMSIG(status));
    else if (WEXITSTATUS(status) == 127)
      snprintf(text, size, "FAILED %s was not found", KEYS[i]);
    else
      snprintf(text, size, "FAILED %s ended with %d", KEYS[i], WEXITSTATUS(status));
  }
}

/* A group that nothing is charged to yet, with a limit. */
static void make_group(const char *limit)
{
  for (int i = 0; i < 100 && rmdir(GROUP) && errno == EBUSY; i++)
    usleep(SAMPLE_US); /* the last process may still be leaving */
  if (mkdir(GROUP, 0755) || put(GROUP "memory.max", limit))
    fail("cannot make " GROUP);
}

/* Runs the programs beside each other to their end; looks for the peak of their memory if there is no limit. */
static void measure(struct program *programs, int n, const char *limit, struct outcome *outcome)
{
  int gate[2];
  bool limited = strcmp(limit, "max");
  make_group(limit);
  if (pipe2(gate, O_CLOEXEC))
    fail("cannot make a pipe");
  FILE *errors = reader("head -c 2000 >&2; cat >/dev/null");
  for (int i = 0; i < n; i++) {
    char command[64];
    snprintf(command, sizeof command, "md5sum >/tmp/output%d", i);
    programs[i].output = reader(command);
    programs[i].pid = fork();
    if (programs[i].pid < 0)
      fail("cannot fork: %s", strerror(errno));
    if (programs[i].pid == 0) {
      close(gate[1]);
      become(programs[i].words, fileno(programs[i].output), fileno(errors), gate[0]);
    }
  }
  usleep(200000); /* all are in the group and wait */

  slurp("/proc/vmstat", outcome->before, VMSTAT);
  uint64_t started = now();
  close(gate[1]);
  for (int i = 0; i < n; i++)
    while (wait4(programs[i].pid, &programs[i].status, limited ? 0 : WNOHANG, &programs[i].usage) == 0) {
      sample(outcome);
      usleep(SAMPLE_US);
    }
  outcome->seconds = (now() - started) / 1e9;
  slurp("/proc/vmstat", outcome->after, VMSTAT);

  judge(outcome->status, sizeof outcome->status, programs, n);
  close(gate[0]);
  put(GROUP "cgroup.kill", "1"); /* what they left running would keep the pipes open */
  for (int i = 0; i < n; i++)
    pclose(programs[i].output);
  pclose(errors);
}

/* Finds the peak of the programs in a run without a limit, once for each name; false if that run failed. */
static bool find_peak(const char *name, struct program *programs, int n, struct outcome *outcome)
{
  char path[128], text[128];
  double *user_s = outcome->user_s;
  snprintf(path, sizeof path, "/tmp/%s.peak", name);
  if (sscanf(word(path), "%lld,%lld,%lf,%lf", &outcome->anon, &outcome->kernel, &user_s[0], &user_s[1]) == 4)
    return true;
  measure(programs, n, "max", outcome);
  if (strcmp(outcome->status, "ok"))
    return false;
  for (int i = 0; i < n; i++)
    user_s[i] = programs[i].usage.ru_utime.tv_sec + programs[i].usage.ru_utime.tv_usec / 1e6;
  snprintf(text, sizeof text, "%lld,%lld,%.3f,%.3f\n", outcome->anon, outcome->kernel, user_s[0], user_s[1]);
  FILE *file = fopen(path, "we");
  if (!file || fputs(text, file) < 0 || fclose(file))
    fail("cannot write %s", path);
  return true;
}

int drive_program(int argc, char **argv)
{
  static const char *const traces[MOST_PROGRAMS] = {"trace", "trace2"};
  static const char *const faults[MOST_PROGRAMS] = {"majflt", "majflt2"};
  static const char *const times[MOST_PROGRAMS] = {"user_s", "user_s2"};
  static const char *const outputs[MOST_PROGRAMS] = {"output", "output2"};
  struct program programs[MOST_PROGRAMS] = {0};
  struct outcome *outcome = allocate(sizeof *outcome);
  const char *out = value(argc, argv, "out", ".");
  char id[200], limit[32];
  int n = 0;
  while (n < MOST_PROGRAMS && value(argc, argv, KEYS[n], NULL)) {
    programs[n].words = split(value(argc, argv, KEYS[n], NULL));
    n++;
  }
  name_run(id, sizeof id, out, "programs.csv", argc, argv, "program", value(argc, argv, "limit", "50%"));

  bool runs = find_peak(value(argc, argv, "name", ""), programs, n, outcome);
  snprintf(limit, sizeof limit, "%llu", (unsigned long long)limit_of(argc, argv, outcome->anon));
  if (runs)
    measure(programs, n, limit, outcome);

  kernel_cells(argc, argv, id, "program");
  for (int i = 0; i < MOST_PROGRAMS; i++) {
    cell(KEYS[i], "%s", value(argc, argv, KEYS[i], ""));
    cell(traces[i], "%s", value(argc, argv, traces[i], ""));
  }
  cell("anon_peak", "%lld", outcome->anon);
  cell("kernel_peak", "%lld", outcome->kernel);
  cell("memory_max", "%s", limit);
  cell("status", "%s%s", outcome->status, runs ? "" : " without a limit");
  cell("elapsed_s", "%.4f", outcome->seconds);
  counter_cells(outcome->before, outcome->after);
  difference_cell("swpin_zero", outcome->before, outcome->after);
  difference_cell("swpout_zero", outcome->before, outcome->after);
  for (int i = 0; i < MOST_PROGRAMS; i++) {
    char path[32];
    snprintf(path, sizeof path, "/tmp/output%d", i);
    count_cell(faults[i], i < n ? programs[i].usage.ru_majflt : -1);
    cell(times[i], i < n ? "%.3f" : "", outcome->user_s[i]);
    cell(outputs[i], "%.32s", i < n ? word(path) : "");
  }
  write_row(out, "programs.csv");

  long long faulted = counter(outcome->after, "pgmajfault") - counter(outcome->before, "pgmajfault");
  printf("%s: %s, %.1f s, pgmajfault %lld\n", id, outcome->status, outcome->seconds, faulted);
  return strcmp(outcome->status, "ok") != 0;
}
