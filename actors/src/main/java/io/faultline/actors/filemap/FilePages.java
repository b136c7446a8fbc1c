package io.faultline.actors.filemap;

import io.faultline.actors.observe.Vmstat;
import io.faultline.config.FileSpec;
import io.faultline.protocol.MemoryMessage;
import io.faultline.protocol.Span;
import io.faultline.protocol.TaskMessage.Served;
import io.faultline.protocol.Tracepoints;
import io.faultline.protocol.Tracepoints.Topic;
import org.jspecify.annotations.Nullable;

/** What is known of each page of a file ({@code i_pages}): its frame and flags, or its shadow. */
public final class FilePages {

  /** It is being charged or read. */
  static final int LOCKED = 1;

  static final int UPTODATE = 2;

  /** Who comes here reads on ({@code PG_readahead}). */
  static final int READAHEAD = 4;

  static final int MAPPED = 8;
  static final int WRITEBACK = 16;

  /** Reclaim met it while it was dirty. */
  static final int RECLAIM = 32;

  static final int DIRTY = 64;

  /** It refaulted as part of the working set ({@code PG_workingset}). */
  static final int WORKINGSET = 128;

  /** {@code write()} allocated it in one folio with the page before it. */
  static final int TAIL = 256;

  private static final int FRAME = 512;
  private static final int SHADOW = 1024;
  private static final int CHUNK = 128;

  /** Flags, and frame or shadow, in chunks that are there once a page of theirs was read. */
  private final int[] @Nullable [] chunks;

  private int charges;
  private final FileSpec spec;
  private final Vmstat vmstat = new Vmstat();
  private final Tracepoints trace = new Tracepoints();

  /** A file of which nothing is in memory. */
  public FilePages(FileSpec spec) {
    this.spec = spec;
    chunks = new int[spec.pages() / CHUNK + 1][];
  }

  FileSpec spec() {
    return spec;
  }

  /** Whether frames are on their way here. */
  public boolean awaitsFrames() {
    return charges > 0;
  }

  void charges(int more) {
    charges += more;
  }

  /** Events counted here. */
  public Vmstat vmstat() {
    return vmstat;
  }

  /** Frame that holds a page; -1 if none does. */
  public int frame(int page) {
    return has(page, FRAME) ? chunk(page)[row(page) + 1] : -1;
  }

  /** Whether a page is being charged or read. */
  public boolean locked(int page) {
    return has(page, LOCKED);
  }

  /** Whether a page has any of some flags. */
  boolean has(int page, int flags) {
    int[] chunk = chunks[page / CHUNK];
    return chunk != null && (chunk[row(page)] & flags) != 0;
  }

  void set(int page, int flags) {
    chunk(page)[row(page)] |= flags;
  }

  void clear(int page, int flags) {
    chunk(page)[row(page)] &= ~flags;
  }

  int shadow(int page) {
    return has(page, SHADOW) ? chunk(page)[row(page) + 1] : MemoryMessage.NEVER_EVICTED;
  }

  void assign(int page, int frame) {
    clear(page, SHADOW);
    set(page, FRAME);
    chunk(page)[row(page) + 1] = frame;
  }

  void evict(int page, int shadow) {
    chunk(page)[row(page)] = SHADOW;
    chunk(page)[row(page) + 1] = shadow;
  }

  private static int row(int page) {
    return page % CHUNK * 2;
  }

  private int[] chunk(int page) {
    int[] chunk = chunks[page / CHUNK];
    if (chunk == null) {
      chunk = new int[2 * CHUNK];
      chunks[page / CHUNK] = chunk;
    }
    return chunk;
  }

  public Tracepoints trace() {
    return trace;
  }

  void served(int task, int page, Served served, long from, long to) {
    if (trace.isOn(Topic.SPANS)) {
      trace.emit(
          Topic.SPANS,
          new Span.Fault(
              trace.time(from), trace.time(to), trace.actor(), task, spec.name(), page, 1, served));
    }
  }
}
