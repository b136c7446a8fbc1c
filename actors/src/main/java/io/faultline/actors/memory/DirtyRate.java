package io.faultline.actors.memory;

import java.util.List;

/**
 * How fast the drives write one cgroup's pages, and how fast its writers may dirty new ones (the
 * estimates of {@code struct bdi_writeback}). Rates are in pages per second, times in jiffies.
 *
 * <p>Source: mm/page-writeback.c, 6.12.
 */
final class DirtyRate {

  static final int HZ = 250;
  static final long BANDWIDTH_INTERVAL = HZ / 5;

  /** {@code INIT_BW}: until it has measured, the kernel assumes 100 MiB per second. */
  private static final long INITIAL_BANDWIDTH = 25_600;

  /** The estimate of the bandwidth is an average over this time. */
  private static final long PERIOD = 1024;

  private static final long ROUNDED_HZ = 256;
  private static final long MAX_PAUSE = HZ / 5;
  private static final long DIRTY_POLL_THRESH = 32;

  /**
   * How a writer is paced.
   *
   * @param minPause a shorter pause is skipped, and counts toward the next one
   * @param pages the writer may dirty this many pages before it is looked at again
   */
  record Pace(long minPause, long pages) {}

  private long writeBandwidth = INITIAL_BANDWIDTH;
  private long averageBandwidth = INITIAL_BANDWIDTH;
  private long ratelimit = INITIAL_BANDWIDTH;
  private long balancedRatelimit = INITIAL_BANDWIDTH;
  private long stamp;
  private long dirtied;
  private long written;

  void dirtied() {
    dirtied++;
  }

  void written(long jiffies) {
    written++;
    if (isDue(jiffies)) {
      update(jiffies, List.of());
    }
  }

  /** {@code wb_bandwidth_estimate_start}: time without dirty pages does not count. */
  void starts(long jiffies) {
    if (jiffies - stamp > HZ) {
      restart(jiffies);
    }
  }

  boolean isDue(long jiffies) {
    return jiffies > stamp + BANDWIDTH_INTERVAL;
  }

  /** {@code __wb_update_bandwidth}: also adjusts the rate limit to each of the given domains. */
  void update(long jiffies, List<DirtyDomain> domains) {
    long elapsed = Math.max(1, jiffies - stamp);
    for (DirtyDomain domain : domains) {
      double position = domain.positionRatio();
      domain.updateLimit(jiffies);
      updateRatelimit(position, domain.isBelowSetpoint(), dirtied * HZ / elapsed);
    }
    updateBandwidth(elapsed);
    restart(jiffies);
  }

  private void restart(long jiffies) {
    stamp = jiffies;
    dirtied = 0;
    written = 0;
  }

  /** {@code wb_update_dirty_ratelimit}: a damped step toward the rate that the drive can follow. */
  private void updateRatelimit(double position, boolean belowSetpoint, long dirtyRate) {
    long ofTask = taskRatelimit(position) + 1;
    long balanced = Math.min(averageBandwidth, ofTask * averageBandwidth / (dirtyRate | 1));
    long step =
        Math.max(
            0,
            belowSetpoint
                ? Math.min(balancedRatelimit, Math.min(balanced, ofTask)) - ratelimit
                : ratelimit - Math.max(balancedRatelimit, Math.max(balanced, ofTask)));
    long shift = ratelimit / (2 * step + 1);
    step = shift < Long.SIZE ? ((step >> shift) + 7) / 8 : 0;
    ratelimit = Math.max(1, ratelimit < balanced ? ratelimit + step : ratelimit - step);
    balancedRatelimit = balanced;
  }

  /** {@code wb_update_write_bandwidth}. */
  private void updateBandwidth(long elapsed) {
    long old = writeBandwidth;
    if (elapsed > PERIOD) {
      writeBandwidth = written * HZ / elapsed;
      averageBandwidth = writeBandwidth;
    } else {
      writeBandwidth = (written * HZ + old * (PERIOD - elapsed)) / PERIOD;
      if (averageBandwidth > old && old >= writeBandwidth) {
        averageBandwidth -= (averageBandwidth - old) >> 3;
      } else if (averageBandwidth < old && old <= writeBandwidth) {
        averageBandwidth += (old - averageBandwidth) >> 3;
      }
    }
    averageBandwidth = Math.max(1, averageBandwidth);
  }

  long taskRatelimit(double position) {
    return (long) (ratelimit * position);
  }

  /** {@code wb_max_pause}: the drive must not run out of dirty pages while a writer sleeps. */
  long maxPause(long dirty) {
    return Math.min(dirty / (1 + averageBandwidth / (ROUNDED_HZ / 8)) + 1, MAX_PAUSE);
  }

  /** {@code wb_min_pause}. */
  Pace pace(long maxPause, long taskRatelimit) {
    int writers = Math.max(0, DirtyDomain.log2(averageBandwidth) - DirtyDomain.log2(ratelimit));
    long target = Math.min(HZ / 100 + writers * 10L * HZ / 1024, 1 + maxPause / 2);
    long pages = ratelimit * target / ROUNDED_HZ;
    if (pages < DIRTY_POLL_THRESH) {
      target = maxPause;
      pages = ratelimit * target / ROUNDED_HZ;
      if (pages > DIRTY_POLL_THRESH) {
        pages = DIRTY_POLL_THRESH;
        target = HZ * DIRTY_POLL_THRESH / ratelimit;
      }
    }
    if (HZ * pages / (taskRatelimit + 1) > maxPause) {
      target = maxPause;
      pages = taskRatelimit * target / ROUNDED_HZ;
    }
    return new Pace(pages >= DIRTY_POLL_THRESH ? 1 + target / 2 : target, pages);
  }
}
