/* Fills 8 MiB in a cgroup that is too small for them, while the swap device fails. Prints what becomes of the writer. */
#define _GNU_SOURCE
#include <err.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

enum { PAGE = 4096, PAGES = 2048, RANDOM_BYTES = PAGE / 3, PATIENCE_SECONDS = 1 };

static void fill(void) {
  char *memory = mmap(NULL, PAGES * PAGE, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  if (memory == MAP_FAILED) err(1, "mmap");
  if (write(open("/sys/fs/cgroup/writer/cgroup.procs", O_WRONLY), "0", 1) != 1) err(1, "cgroup.procs");
  for (int page = 0; page < PAGES; page++) {
    for (int i = 0; i < RANDOM_BYTES; i++) memory[page * PAGE + i] = (char)random();
    kill(getppid(), SIGUSR1);
  }
}

int main(void) {
  sigset_t news;
  sigemptyset(&news);
  sigaddset(&news, SIGUSR1);
  sigaddset(&news, SIGCHLD);
  sigprocmask(SIG_BLOCK, &news, NULL);
  pid_t writer = fork();
  if (writer < 0) err(1, "fork");
  if (writer == 0) {
    fill();
    return 0;
  }
  int received, status;
  do received = sigtimedwait(&news, NULL, &(struct timespec){PATIENCE_SECONDS, 0});
  while (received == SIGUSR1);
  if (received < 0) {
    kill(writer, SIGKILL);
    puts("stuck");
  } else if (wait(&status) == writer && (status == 0 || WTERMSIG(status) == SIGKILL)) {
    puts(status == 0 ? "finished" : "killed");
  } else {
    errx(1, "the writer failed");
  }
  return 0;
}
