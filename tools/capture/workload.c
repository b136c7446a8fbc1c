/*
 * The workload of "check". It fills memory, swaps it out, prints "ready", and reads it back after a line on stdin.
 *
 *   workload PAGES SLOTS-FILE [CGROUP]
 *   workload time PROGRAM [ARGUMENT]...    prints how many nanoseconds the program takes
 *   workload busy ROUNDS MICROSECONDS      swaps 256 pages out and in at that interval, and often moves to another CPU
 *   workload faults                        prints how many nanoseconds it takes to swap in 1024 anonymous pages
 *   workload markers                       causes 16 swap faults that are no swap-ins, if the kernel has guard regions
 *   workload swapon DEVICE FLAGS           calls swapon(), as BusyBox cannot set a priority
 *
 * Four threads read PAGES pages each: "sequential" and "random" from anonymous memory, "tmpfs" from a file, and a child
 * process with an awkward name from inherited memory. The child starts in CGROUP, if that is given.
 * If FOLIO_PAGES is set, the regions are aligned to that many pages, and are swapped out in such steps.
 * SLOTS-FILE gets the address and the slot of each anonymous page, from /proc/self/pagemap.
 */
#define _GNU_SOURCE
#include <err.h>
#include <fcntl.h>
#include <linux/sched.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/swap.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

enum { PAGE = 4096 };
static long pages, folio = PAGE;
static int file;
static pthread_barrier_t start;

/* Returns a VMA whose pages are on swap. */
static char *swapped(int flags, int descriptor)
{
	char *room = mmap(NULL, (pages + 1) * PAGE + folio, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
	char *aligned = room + folio - (unsigned long)room % folio;
	char *memory = mmap(aligned, pages * PAGE, PROT_READ | PROT_WRITE, flags | MAP_FIXED, descriptor, 0);

	if (room == MAP_FAILED || memory == MAP_FAILED || munlock(memory, pages * PAGE))
		err(1, "mmap");
	for (long page = 0; page < pages; page++) {
		strcpy(memory + page * PAGE, "secret contents");
		if ((page + 1) * PAGE % folio == 0 && madvise(memory + (page + 1) * PAGE - folio, folio, MADV_PAGEOUT))
			err(1, "madvise");
	}
	return memory;
}

static char *anonymous(FILE *slots)
{
	char *memory = swapped(MAP_PRIVATE | MAP_ANONYMOUS, -1);
	int pagemap = open("/proc/self/pagemap", O_RDONLY);

	for (char *at = memory; at < memory + pages * PAGE; at += PAGE) {
		unsigned long entry;

		if (pread(pagemap, &entry, 8, (unsigned long)at / PAGE * 8) != 8 || !(entry >> 62 & 1))
			errx(1, "%p is not on swap", at);
		fprintf(slots, "%p %lu\n", at, entry << 9 >> 14);
	}
	close(pagemap);
	return memory;
}

static void scan(volatile char *memory)
{
	for (long page = 0; page < pages; page++)
		memory[page * PAGE];
}

static void *read_in_order(void *memory)
{
	prctl(PR_SET_NAME, "sequential");
	pthread_barrier_wait(&start);
	scan(memory);
	return NULL;
}

static void *read_randomly(void *memory)
{
	long order[pages];

	prctl(PR_SET_NAME, "random");
	for (long page = 0; page < pages; page++)
		order[page] = page;
	pthread_barrier_wait(&start);
	for (long left = pages; left > 0; left--) {
		long chosen = random() % left;

		((volatile char *)memory)[order[chosen] * PAGE];
		order[chosen] = order[left - 1];
	}
	return NULL;
}

static void *read_file(void *buffer)
{
	prctl(PR_SET_NAME, "tmpfs");
	pthread_barrier_wait(&start);
	while (read(file, buffer, PAGE) > 0)
		;
	return NULL;
}

static long now(void)
{
	struct timespec time;

	clock_gettime(CLOCK_MONOTONIC, &time);
	return time.tv_sec * 1000000000 + time.tv_nsec;
}

static int time_program(char **command)
{
	long from = now();
	int status;

	if (fork() == 0)
		_exit(execv(command[0], command));
	wait(&status);
	printf("%ld\n", now() - from);
	return status != 0;
}

static int time_faults(void)
{
	pages = 1024;
	char *memory = swapped(MAP_PRIVATE | MAP_ANONYMOUS, -1);
	long from = now();

	scan(memory);
	printf("%ld\n", now() - from);
	return 0;
}

static int stay_busy(long rounds, long interval)
{
	pages = 256;
	char *memory = swapped(MAP_PRIVATE | MAP_ANONYMOUS, -1);
	long cpus = sysconf(_SC_NPROCESSORS_ONLN), from = now();

	for (long round = 0; round < rounds; round++) {
		long early = round * interval - (now() - from) / 1000;
		cpu_set_t one;

		if (early > 0)
			usleep(early);
		CPU_ZERO(&one);
		CPU_SET((1 + round / 40 * 7) % cpus, &one);
		sched_setaffinity(0, sizeof(one), &one);
		scan(memory);
		if (madvise(memory, pages * PAGE, MADV_PAGEOUT))
			err(1, "madvise");
	}
	return 0;
}

static int touch_markers(void)
{
	enum { GUARD_INSTALL = 102 };
	char *memory = mmap(NULL, 16 * PAGE, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);

	if (madvise(memory, 16 * PAGE, GUARD_INSTALL))
		return 1;
	for (int page = 0; page < 16; page++)
		if (access(memory + page * PAGE, F_OK) == 0)
			errx(1, "a guard page is readable");
	return 0;
}

int main(int count, char **arguments)
{
	struct clone_args clone = { .exit_signal = SIGCHLD };
	static char buffer[PAGE];
	pthread_t threads[3];
	cpu_set_t all, one;
	FILE *slots;

	if (count > 2 && !strcmp(arguments[1], "time"))
		return time_program(arguments + 2);
	if (count > 3 && !strcmp(arguments[1], "busy"))
		return stay_busy(atol(arguments[2]), atol(arguments[3]));
	if (count > 1 && !strcmp(arguments[1], "faults"))
		return time_faults();
	if (count > 1 && !strcmp(arguments[1], "markers"))
		return touch_markers();
	if (count > 3 && !strcmp(arguments[1], "swapon"))
		return swapon(arguments[2], atoi(arguments[3])) != 0;
	if (mlockall(MCL_CURRENT | MCL_FUTURE | MCL_ONFAULT))
		err(1, "mlockall");
	if (count < 3 || (pages = atol(arguments[1])) < 1 || !(slots = fopen(arguments[2], "w")))
		errx(2, "usage: workload PAGES SLOTS-FILE [CGROUP]");
	if (getenv("FOLIO_PAGES"))
		folio *= atol(getenv("FOLIO_PAGES"));
	if (count > 3) {
		clone.flags = CLONE_INTO_CGROUP;
		clone.cgroup = open(arguments[3], O_RDONLY);
	}
	prctl(PR_SET_NAME, "# a-1 [0]\n\nb");
	file = memfd_create("file", 0);
	if (ftruncate(file, pages * PAGE))
		err(1, "ftruncate");

	/* MADV_PAGEOUT skips a page that is still in the LRU batch of another CPU. */
	sched_getaffinity(0, sizeof(all), &all);
	CPU_ZERO(&one);
	CPU_SET(sched_getcpu(), &one);
	sched_setaffinity(0, sizeof(one), &one);
	char *ordered = anonymous(slots), *shuffled = anonymous(slots), *inherited = anonymous(slots);
	swapped(MAP_SHARED, file);
	sched_setaffinity(0, sizeof(all), &all);
	fclose(slots);

	/* Two threads start before the capture, and one during it. */
	pthread_barrier_init(&start, NULL, 3);
	pthread_create(&threads[0], NULL, read_in_order, ordered);
	pthread_create(&threads[1], NULL, read_randomly, shuffled);
	puts("ready");
	fflush(stdout);
	getchar();
	pthread_create(&threads[2], NULL, read_file, buffer);
	for (int thread = 0; thread < 3; thread++)
		pthread_join(threads[thread], NULL);

	long child = syscall(SYS_clone3, &clone, sizeof(clone));
	if (child < 0)
		err(1, "clone3");
	if (child == 0)
		scan(inherited);
	else
		wait(NULL);
	return 0;
}
