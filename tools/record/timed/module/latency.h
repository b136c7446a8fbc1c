/* SPDX-License-Identifier: GPL-2.0 OR Apache-2.0 */
/* As LatencyDistribution.java. Ranks and factors are in millionths. Without percentiles, the latency is constant. */
#include <linux/kernel.h>
#include <linux/prandom.h>

#define MAX_PERCENTILES 32
#define MILLION 1000000

struct distribution {
	struct rnd_state random;
	int count;
	s64 rank[MAX_PERCENTILES], factor[MAX_PERCENTILES];
};

/* Reads "SEED RANK FACTOR RANK FACTOR...". The ranks ascend from 0 to a million. */
static inline bool latency_read(struct distribution *d, const char *text)
{
	int count = 0, length;
	u64 seed;

	d->count = 0;
	if (sscanf(text, "%llu%n", &seed, &length) != 1)
		return false;
	prandom_seed_state(&d->random, seed * 0x9e3779b97f4a7c15);
	while (count < MAX_PERCENTILES && sscanf(text += length, "%lld %lld%n", &d->rank[count], &d->factor[count], &length) == 2)
		count++;
	if (count && (d->rank[0] || d->rank[count - 1] != MILLION))
		return false;
	d->count = count;
	return true;
}

static inline s64 latency_draw(struct distribution *d, s64 mean)
{
	s64 rank, rise;
	int i = 0;

	if (!d->count)
		return mean;
	rank = reciprocal_scale(prandom_u32_state(&d->random), MILLION);
	while (d->rank[i + 1] <= rank)
		i++;
	rise = (d->factor[i + 1] - d->factor[i]) * (rank - d->rank[i]) / (d->rank[i + 1] - d->rank[i]);
	return mean * (d->factor[i] + rise) / MILLION;
}
