/* SPDX-License-Identifier: GPL-2.0 OR Apache-2.0 */
/* The service times of a rotating disk. Positions are in pages and times in nanoseconds. */
#include <linux/types.h>

#define MAX_SEGMENTS 1024

/* The cache holds the pages from first to before end. The host has read "run" pages before them without a gap. */
struct segment { s64 first, end, run, used; };

struct disk {
	s64 revolution, page, min_seek, avg_seek, stroke, segments, segment_pages, min_prefetch, sequential_after;
	s64 head, head_since;
	/* The head reads into "filling", and is at the start of pass_page at pass_time. */
	struct segment *filling;
	s64 pass_page, pass_time, arm_free, uses;
	struct segment cache[MAX_SEGMENTS]; /* used is 0 in a free one */
};

/* How long it would take to reach a request. The disk serves the nearest first. */
s64 disk_access(struct disk *d, s64 now, s64 first, s64 pages, bool write);

/* Starts a request and returns its service time. */
s64 disk_start(struct disk *d, s64 now, s64 first, s64 pages, bool write);
