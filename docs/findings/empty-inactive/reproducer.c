// SPDX-License-Identifier: Apache-2.0
/*
 * Repeats the included program, and counts its OOM kills. Use this
 * command, not those in the comment of that program:
 *
 *   ./reproducer ZRAM-DEVICE direct|random TRIALS classic|mglru
 */
#include "../scratch.h"
#include <sys/utsname.h>

#define main provoke
#include "provoke.c"
#undef main

static char *mode, *lru;

static void repeat(int trials) {
  struct utsname kernel;
  int kills = 0, status;

  if (!strcmp(lru, "mglru") && !try_set(MM "lru_gen/enabled", "y")) {
    puts("this kernel has no MGLRU");
    return;
  }
  for (int i = 0; i < trials; i++) {
    if (!fork()) {
      dup2(STDERR_FILENO, STDOUT_FILENO);
      exit(provoke(2, (char *[]){"reproducer", mode}));
    }
    MUST(wait(&status) > 0 && WIFEXITED(status));
    if (WEXITSTATUS(status) > 1) exit(2);
    kills += WEXITSTATUS(status);
  }
  uname(&kernel);
  printf("%s, %s, %s: killed in %d of %d trials\n", kernel.release, lru,
         mode, kills, trials);
}

int main(int argc, char **argv) {
  if (argc != 5 || atoi(argv[3]) < 1 ||
      (strcmp(argv[4], "classic") && strcmp(argv[4], "mglru")))
    errx(2, "usage: reproducer DEVICE MODE TRIALS classic|mglru");
  mode = argv[2];
  lru = argv[4];
  claim(argv[1]);
  trial(repeat, atoi(argv[3]));
}
