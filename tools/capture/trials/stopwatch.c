/* Sends a request to several workers at once, and prints the microseconds that each needs to answer it.
 *
 *   stopwatch REQUEST WORKER...
 *
 * A worker is a directory with the FIFOs "in" and "out" and the file REQUEST. Each entry of a request ends with a newline
 * or a null byte, and is answered by one line. Exits with status 1 if nobody answers for five seconds.
 */
#include <err.h>
#include <fcntl.h>
#include <poll.h>
#include <sched.h>
#include <stdio.h>
#include <time.h>
#include <unistd.h>

enum { MAX_WORKERS = 8, PIPE_BYTES = 65536, PATIENCE_MILLIS = 5000 };

static struct worker {
  int input;
  long bytes, unanswered, began, ended;
  char request[PIPE_BYTES];
} workers[MAX_WORKERS];

static long micros(void) {
  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  return now.tv_sec * 1000000 + now.tv_nsec / 1000;
}

static int open_in(const char *directory, const char *name) {
  char path[256];
  snprintf(path, sizeof path, "%s/%s", directory, name);
  int file = open(path, O_RDWR);
  if (file < 0) err(2, "%s", path);
  return file;
}

static long entries(const char *text, long bytes) {
  long count = 0;
  for (long i = 0; i < bytes; i++) count += text[i] == '\n' || text[i] == '\0';
  return count;
}

int main(int argc, char **argv) {
  struct pollfd outputs[MAX_WORKERS];
  int count = argc - 2;
  if (count < 1 || count > MAX_WORKERS) errx(2, "name a request and 1 to %d workers", MAX_WORKERS);
  /* Otherwise a busy worker would delay the time stamp of another. */
  if (sched_setscheduler(0, SCHED_FIFO, &(struct sched_param){.sched_priority = 1})) err(2, "SCHED_FIFO");
  for (int i = 0; i < count; i++) {
    struct worker *w = &workers[i];
    w->input = open_in(argv[i + 2], "in");
    w->bytes = read(open_in(argv[i + 2], argv[1]), w->request, PIPE_BYTES);
    w->unanswered = entries(w->request, w->bytes);
    if (!w->unanswered || w->bytes == PIPE_BYTES) errx(2, "the request of %s is empty or too long", argv[i + 2]);
    outputs[i] = (struct pollfd){.fd = open_in(argv[i + 2], "out"), .events = POLLIN};
  }
  for (struct worker *w = workers; w < workers + count; w++) {
    w->began = micros();
    if (write(w->input, w->request, w->bytes) != w->bytes) err(2, "write");
  }
  for (int busy = count; busy;) {
    if (poll(outputs, count, PATIENCE_MILLIS) <= 0) errx(1, "%d of %d workers did not answer", busy, count);
    for (int i = 0; i < count; i++) {
      char answer[4096];
      if (!outputs[i].revents) continue;
      workers[i].unanswered -= entries(answer, read(outputs[i].fd, answer, sizeof answer));
      if (workers[i].unanswered > 0) continue;
      workers[i].ended = micros();
      outputs[i].fd = -1;
      busy--;
    }
  }
  for (int i = 0; i < count; i++) printf("%s %ld\n", argv[i + 2], workers[i].ended - workers[i].began);
  return 0;
}
