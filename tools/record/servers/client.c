/* The guest's clock, and its client of memcached and Redis.
 *
 *   client now                                 prints CLOCK_MONOTONIC in microseconds
 *   client fill SERVER FIRST-KEY KEYS BYTES    stores values of that size
 *   client get SERVER KEYS SEED PAUSE-MS       for each number on its input, reads so many random keys and prints "done"
 *   client ask REQUEST ENDING                  sends a line, and prints the number of lines in the answer
 */
#include <err.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <time.h>
#include <unistd.h>

enum { BATCH = 50, LARGEST_VALUE = 1000, LONGEST_MISS = 5 };

struct answer {
  long bytes, lines;
};

static char text[1 << 16];
static int server;

/* A server that was just started may not listen yet. */
static void connect_to_server(void) {
  struct sockaddr_un address = {AF_UNIX, "/tmp/socket"};
  server = socket(AF_UNIX, SOCK_STREAM, 0);
  for (int tries = 0; connect(server, (void *)&address, sizeof address); tries++) {
    if (tries == 500) err(1, "%s", address.sun_path);
    usleep(4000);
  }
}

/* Sends the start of "text", and reads until the answer ends with "ending" and CRLF. */
static struct answer ask(int length, const char *ending) {
  struct answer answer = {0};
  long tail = strlen(ending) + 2, kept = 0;
  if (write(server, text, length) != length) err(1, "write");
  for (;;) {
    long more = read(server, text + kept, sizeof text - kept);
    if (more <= 0) errx(1, "the server has closed the connection");
    for (char *at = text + kept; (at = memchr(at, '\n', text + kept + more - at)); at++) answer.lines++;
    answer.bytes += more;
    kept += more;
    if (kept < tail) continue;
    if (text[kept - 1] == '\n' && !memcmp(text + kept - tail, ending, tail - 2)) return answer;
    memmove(text, text + kept - tail, tail);
    kept = tail;
  }
}

static void fill(int redis, int first, int keys, int bytes) {
  if (bytes < 1 || bytes > LARGEST_VALUE) errx(2, "a value has 1 to %d bytes", LARGEST_VALUE);
  for (int i = 0, length = 0; i < keys; i++) {
    length += sprintf(text + length, redis ? "*3\r\n$3\r\nset\r\n$7\r\nk%06d\r\n$%d\r\n" : "set k%06d 0 0 %d noreply\r\n",
                      first + i, bytes);
    memset(text + length, 'x', bytes);
    length += bytes + sprintf(text + length + bytes, "\r\n");
    if ((i + 1) % BATCH && i + 1 < keys) continue;
    ask(length + sprintf(text + length, redis ? "ping\r\n" : "mn\r\n"), redis ? "PONG" : "MN");
    length = 0;
  }
}

static void get(int redis, int keys, int seed, int pause_ms) {
  srandom(seed);
  for (int count; scanf("%d", &count) == 1;) {
    while (count--) {
      int length = sprintf(text, "get k%06ld\r\n", random() % keys);
      if (ask(length, redis ? "" : "END").bytes <= LONGEST_MISS) errx(1, "a key is missing");
      if (pause_ms) usleep(1000 * pause_ms);
    }
    puts("done");
    fflush(stdout);
  }
}

int main(int argc, char **argv) {
  if (argc == 2 && !strcmp(argv[1], "now")) {
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    printf("%ld\n", now.tv_sec * 1000000 + now.tv_nsec / 1000);
  } else if (argc == 6 && !strcmp(argv[1], "fill")) {
    connect_to_server();
    fill(!strcmp(argv[2], "redis"), atoi(argv[3]), atoi(argv[4]), atoi(argv[5]));
  } else if (argc == 6 && !strcmp(argv[1], "get")) {
    connect_to_server();
    get(!strcmp(argv[2], "redis"), atoi(argv[3]), atoi(argv[4]), atoi(argv[5]));
  } else if (argc == 4 && !strcmp(argv[1], "ask")) {
    connect_to_server();
    printf("%ld\n", ask(sprintf(text, "%.999s\r\n", argv[2]), argv[3]).lines);
  } else {
    errx(2, "see client.c for the usage");
  }
}
