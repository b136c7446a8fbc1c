package io.faultline.device;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A disk behind its read-ahead cache: segments that each hold a run of pages, of which the least
 * recently used is given to a new run. A segment keeps only what lies ahead of its last read.
 *
 * <p>After a read the head goes on filling that read's segment until another request needs the arm.
 * Reads that follow each other without a gap for long enough show a sequential reader: then the arm
 * stays for the minimum prefetch even though others wait. So streams that take turns share a seek
 * among several requests while each has a segment, and a random reader pays nothing. Writes go as
 * on the bare {@link RotationalDisk}, and drop the segments that they touch.
 */
final class DiskCache implements ServiceTimeModel {

  /** The pages from {@code first} to before {@code end}. */
  private static final class Segment {
    long first;
    long end;

    /** How many pages before {@code first} the host has asked for without a gap. */
    long run;
  }

  private final RotationalDisk disk;
  private final Disk.Cache figures;
  private final long pageNanos;
  private final long bufferedPageNanos;

  /** The most recently used is the last. */
  private final List<Segment> segments = new ArrayList<>();

  /** The segment that the head reads into, whose end is where it will stop; null after a write. */
  private @Nullable Segment filling;

  /** The head is at the start of this page at {@code passNanos}. */
  private long passPage;

  private long passNanos;
  private long armFreeNanos;

  DiskCache(RotationalDisk disk, Disk.Cache figures) {
    this.disk = disk;
    this.figures = figures;
    this.pageNanos = disk.pageNanos();
    this.bufferedPageNanos = Math.min(RotationalDisk.BUFFERED_PAGE_NANOS, pageNanos);
  }

  @Override
  public int parallel() {
    return 1;
  }

  @Override
  public int queueDepth() {
    return disk.queueDepth();
  }

  @Override
  public boolean nearestFirst() {
    return true;
  }

  @Override
  public long serviceNanos(
      long now, int firstPage, int pages, boolean write, int headPage, long headSince) {
    if (write) {
      long free = Math.max(now, armFreeNanos);
      return free - now + disk.serviceNanos(free, firstPage, pages, true, headAt(free), free);
    }
    return readNanos(segmentOf(firstPage), firstPage, pages, now);
  }

  private long readNanos(@Nullable Segment segment, long firstPage, int pages, long now) {
    long end = firstPage + pages;
    long read = withoutArm(segment, end, now);
    if (read > now) {
      read = Math.min(read, withArm(firstMissing(segment, firstPage, now), end, now));
    }
    return Math.max(read - now, pages * bufferedPageNanos);
  }

  /** A read that the cache holds in part is as far away as its first missing page. */
  @Override
  public long accessNanos(
      long now, int firstPage, int pages, boolean write, int headPage, long headSince) {
    if (write) {
      return serviceNanos(now, firstPage, 1, true, headPage, headSince);
    }
    Segment segment = segmentOf(firstPage);
    long missing = firstMissing(segment, firstPage, now);
    return missing - firstPage >= pages
        ? 0
        : readNanos(missing == firstPage ? segment : segmentOf(missing), missing, 1, now);
  }

  @Override
  public long start(
      long now, int firstPage, int pages, boolean write, int headPage, long headSince) {
    long nanos = serviceNanos(now, firstPage, pages, write, headPage, headSince);
    long end = (long) firstPage + pages;
    if (write) {
      stopFilling(now);
      segments.removeIf(segment -> segment.first < end && firstPage < segment.end);
      passPage = end;
    } else {
      read(firstPage, end, now);
    }
    return nanos;
  }

  private void read(long first, long end, long now) {
    Segment found = segmentOf(first);
    Segment segment = found == null ? new Segment() : found;
    if (first != segment.first) {
      segment.run = 0;
    }
    long missing = firstMissing(found, first, now);
    long passing = withoutArm(found, end, now);
    long sought = withArm(missing, end, now);
    if (passing > now && sought < passing) {
      stopFilling(now);
      boolean sequential =
          segment.run > 0 && segment.run + end - first >= figures.sequentialPages();
      segment.end = end;
      filling = segment;
      passPage = missing;
      passNanos = sought - (end - missing) * pageNanos;
      armFreeNanos = sequential ? sought + figures.minPrefetchPages() * pageNanos : now;
    }
    if (segment == filling) {
      fillBeyond(segment, end, now);
    }
    segment.first = end;
    segment.run += end - first;
    if (!segments.remove(segment) && segments.size() == figures.segments()) {
      segments.remove(0);
    }
    segments.add(segment);
  }

  /** What the host has taken makes room for as many pages ahead. */
  private void fillBeyond(Segment segment, long end, long now) {
    if (passes(segment.end) < now) {
      passPage = segment.end;
      passNanos = now + disk.rotationNanos(passPage, now);
    }
    segment.end = Math.max(segment.end, end + figures.segmentPages());
  }

  private void stopFilling(long now) {
    if (filling != null) {
      filling.end = headAt(Math.max(now, armFreeNanos));
      filling = null;
    }
  }

  /** Of the segments that hold a page or end just before it, the one that goes furthest. */
  private @Nullable Segment segmentOf(long page) {
    Segment best = null;
    for (int i = 0; i < segments.size(); i++) {
      Segment each = segments.get(i);
      if (each.first <= page && page <= each.end && (best == null || each.end > best.end)) {
        best = each;
      }
    }
    return best;
  }

  private long firstMissing(@Nullable Segment segment, long first, long now) {
    if (segment == null) {
      return first;
    }
    return segment == filling ? Math.max(first, headAt(now)) : segment.end;
  }

  /**
   * When a segment has the pages before {@code end} if the arm stays; the largest long if never.
   */
  private long withoutArm(@Nullable Segment segment, long end, long now) {
    if (segment == null) {
      return Long.MAX_VALUE;
    } else if (segment == filling && passes(segment.end) >= now) {
      return end <= passPage ? now : passes(end);
    }
    return end <= segment.end ? now : Long.MAX_VALUE;
  }

  /** When pages have been read if the arm goes for them. */
  private long withArm(long first, long end, long now) {
    long free = Math.max(now, armFreeNanos);
    long onTrack = free + disk.seekNanos(first - headAt(free));
    return onTrack + disk.rotationNanos(first, onTrack) + (end - first) * pageNanos;
  }

  private long passes(long page) {
    return passNanos + (page - passPage) * pageNanos;
  }

  private int headAt(long time) {
    long stop = filling == null ? passPage : Math.min(filling.end, Integer.MAX_VALUE);
    return (int) Math.min(stop, passPage + Math.max(0, time - passNanos) / pageNanos);
  }
}
