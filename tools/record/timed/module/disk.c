// SPDX-License-Identifier: GPL-2.0 OR Apache-2.0
/* The same arithmetic as RotationalDisk.java and DiskCache.java, which explain it. */
#include <linux/kernel.h>
#include "disk.h"

#define NEVER S64_MAX
#define READ_AHEAD_PAGES 256
#define BUFFERED_PAGE_NS (4096LL * 1000 / 300)
#define for_each_segment(s, d) for (s = (d)->cache; s < (d)->cache + (d)->segments; s++)

static s64 least(s64 a, s64 b) { return a < b ? a : b; }
static s64 most(s64 a, s64 b) { return a > b ? a : b; }

static s64 seek(struct disk *d, s64 distance)
{
	distance = most(distance, -distance);
	if (distance * d->page < d->revolution)
		return 0;
	return d->min_seek + ((d->avg_seek - d->min_seek) * (s64)int_sqrt((3 * distance << 32) / d->stroke) >> 16);
}

static s64 rotation(struct disk *d, s64 page, s64 time)
{
	return ((page * d->page - time) % d->revolution + d->revolution) % d->revolution;
}

static s64 without_cache(struct disk *d, s64 now, s64 first, s64 pages, bool write, s64 head, s64 since)
{
	s64 ahead = first + pages - head, arm = seek(d, first - head);
	s64 mechanical = arm + rotation(d, first, now + arm) + pages * d->page;

	if (first < head || ahead > READ_AHEAD_PAGES)
		return mechanical;
	if (write)
		return ahead * d->page;
	return least(mechanical, most(ahead * d->page - (now - since), pages * BUFFERED_PAGE_NS));
}

static s64 passes(struct disk *d, s64 page)
{
	return d->pass_time + (page - d->pass_page) * d->page;
}

static s64 head_at(struct disk *d, s64 time)
{
	return least(d->filling ? d->filling->end : d->pass_page, d->pass_page + most(0, time - d->pass_time) / d->page);
}

static struct segment *segment_of(struct disk *d, s64 page)
{
	struct segment *s, *best = NULL;

	for_each_segment(s, d)
		if (s->used && s->first <= page && page <= s->end && (!best || s->end > best->end))
			best = s;
	return best;
}

static s64 first_missing(struct disk *d, struct segment *s, s64 first, s64 now)
{
	if (!s)
		return first;
	return s == d->filling ? most(first, head_at(d, now)) : s->end;
}

static s64 without_arm(struct disk *d, struct segment *s, s64 end, s64 now)
{
	if (!s)
		return NEVER;
	if (s == d->filling && passes(d, s->end) >= now)
		return end <= d->pass_page ? now : passes(d, end);
	return end <= s->end ? now : NEVER;
}

static s64 with_arm(struct disk *d, s64 first, s64 end, s64 now)
{
	s64 free = most(now, d->arm_free), on_track = free + seek(d, first - head_at(d, free));

	return on_track + rotation(d, first, on_track) + (end - first) * d->page;
}

static s64 service(struct disk *d, struct segment *s, s64 now, s64 first, s64 pages, bool write)
{
	s64 free = most(now, d->arm_free), read;

	if (!d->segments)
		return without_cache(d, now, first, pages, write, d->head, d->head_since);
	if (write)
		return free - now + without_cache(d, free, first, pages, true, head_at(d, free), free);
	read = without_arm(d, s, first + pages, now);
	if (read > now)
		read = least(read, with_arm(d, first_missing(d, s, first, now), first + pages, now));
	return most(read - now, pages * least(BUFFERED_PAGE_NS, d->page));
}

static void stop_filling(struct disk *d, s64 now)
{
	if (d->filling)
		d->filling->end = head_at(d, most(now, d->arm_free));
	d->filling = NULL;
}

static struct segment *least_recently_used(struct disk *d)
{
	struct segment *s, *oldest = d->cache;

	for_each_segment(s, d)
		if (s->used < oldest->used)
			oldest = s;
	return oldest;
}

static void start_read(struct disk *d, struct segment *s, s64 first, s64 end, s64 now)
{
	s64 missing = first_missing(d, s, first, now), passing = without_arm(d, s, end, now);
	s64 sought = with_arm(d, missing, end, now), run = s && s->first == first ? s->run : 0;

	if (passing > now && sought < passing) {
		stop_filling(d, now);
		s = s ?: least_recently_used(d);
		s->end = end;
		d->filling = s;
		d->pass_page = missing;
		d->pass_time = sought - (end - missing) * d->page;
		d->arm_free = run > 0 && run + end - first >= d->sequential_after ? sought + d->min_prefetch * d->page : now;
	}
	if (s == d->filling) {
		if (passes(d, s->end) < now) {
			d->pass_page = s->end;
			d->pass_time = now + rotation(d, s->end, now);
		}
		s->end = most(s->end, end + d->segment_pages);
	}
	s->first = end;
	s->run = run + end - first;
	s->used = ++d->uses;
}

s64 disk_access(struct disk *d, s64 now, s64 first, s64 pages, bool write)
{
	struct segment *s = write ? NULL : segment_of(d, first);
	s64 missing = first_missing(d, s, first, now);

	if (missing - first >= pages)
		return 0;
	return service(d, missing == first ? s : segment_of(d, missing), now, missing, 1, write);
}

s64 disk_start(struct disk *d, s64 now, s64 first, s64 pages, bool write)
{
	struct segment *s = write ? NULL : segment_of(d, first);
	s64 time = service(d, s, now, first, pages, write), end = first + pages;

	if (d->segments && write) {
		stop_filling(d, now);
		for_each_segment(s, d)
			if (s->first < end && first < s->end)
				s->used = 0;
		d->pass_page = end;
	} else if (d->segments) {
		start_read(d, s, first, end, now);
	}
	d->head = end;
	d->head_since = now + time;
	return time;
}
