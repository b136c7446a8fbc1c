package io.faultline.trace;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Follows the address spaces of a trace's processes and packs its steps on what will be mappings.
 *
 * <p>The rules, after the kernel's:
 *
 * <ul>
 *   <li>Private memory that was never written has no page of its own: reading it reads the zero
 *       page or the file. Reads of the zero page are left out, their time is not.
 *   <li>After a fork both processes have the parent's pages until one of them writes. The parent
 *       keeps its page then; the child gets one of its own at its next access.
 *   <li>Pages that are moved stay in the mapping that they were in.
 *   <li>Memory that several processes share is given back when the last of them lets go.
 *   <li>A page of a file is charged to the cgroup that reads it first. For code and the system's
 *       own files that is usually another one, so only the program's data files are charged.
 * </ul>
 */
final class AddressSpaces implements Recording {

  /** Most threads of a trace. */
  static final int MOST_THREADS = 1024;

  private static final long PAGES = 1L << 52;

  private static final int APART = 1 << 10;

  /** Accesses after which the limits are checked again; a power of two. */
  private static final int CHECKED = 1 << 16;

  /** Where the files lie that many programs of a machine use. */
  private static final List<String> SYSTEM_FILES =
      List.of(
          "/etc/",
          "/lib/",
          "/usr/lib/",
          "/usr/lib64/",
          "/usr/share/locale/",
          "/usr/share/zoneinfo/");

  private final PackedFile file;
  private final TraceReading reading;
  private final Map<Long, TracedProcess> processes = new HashMap<>();
  private final List<TracedThread> threads = new ArrayList<>();
  private final List<Space> spaces = new ArrayList<>();
  private final Map<String, Space> files = new HashMap<>();
  private final Space shared = new Space(Kind.SHARED_ANONYMOUS, "", null);
  private final PrivatePages sharedPages = new PrivatePages();
  private long sharedPlace;
  private @Nullable TracedThread running;
  private long processOfRunning;
  private long numberOfRunning;
  private final List<String> lacks = new ArrayList<>();
  private final List<TraceColumn> columns = new ArrayList<>();
  private long accesses;
  private long pages;
  private long peakPages;
  private boolean chargesFiles;
  private long filePages;

  AddressSpaces(PackedFile file, TraceReading reading) {
    this.reading = reading;
    this.file = file;
  }

  /** What the trace does not say and what is assumed in its place, a sentence each. */
  List<String> lacks() {
    return List.copyOf(lacks);
  }

  @Override
  public void lacks(String... sentences) {
    lacks.addAll(List.of(sentences));
  }

  List<TraceColumn> columns() {
    return List.copyOf(columns);
  }

  @Override
  public void column(TraceColumn column) {
    columns.add(column);
  }

  /** Ends the recording. */
  PackedTrace.Packed finish() {
    long cached = spaces.stream().filter(Space::charged).mapToLong(Space::cachedPages).sum();
    long used = spaces.stream().filter(Space::charged).mapToLong(Space::usedPages).sum();
    reading.reached(accesses, peakPages + cached);
    long[][] chunks = new long[threads.size()][];
    for (TracedThread thread : threads) {
      chunks[thread.index()] = thread.steps().finish();
    }
    MappingLayout layout = new MappingLayout(spaces, threads);
    return new PackedTrace.Packed(
        file,
        chunks,
        layout.ranges(),
        layout.mappings(),
        layout.threads(),
        peakPages + cached,
        cached - used);
  }

  private TracedThread running() {
    TracedThread thread = running;
    if (thread == null) {
      thread(1, 1);
      return running();
    }
    return thread;
  }

  private ProgramImage image() {
    return running().process().image();
  }

  @Override
  public void thread(long process, long number) {
    if (running != null && process == processOfRunning && number == numberOfRunning) {
      if (!running.process().exited()) {
        return;
      }
    }
    TracedProcess of = processes.get(process);
    if (of == null || of.exited()) {
      of = new TracedProcess(new ProgramImage("", processes.isEmpty()));
      processes.put(process, of);
    }
    TracedThread thread = of.thread(number);
    if (thread == null) {
      thread = begin(of, number);
      TracedThread creator = of.present() == null ? running : of.present();
      if (creator != null) {
        thread.waitFor(creator);
      }
    }
    of.goOnWith(thread);
    running = thread;
    processOfRunning = process;
    numberOfRunning = number;
  }

  private TracedThread begin(TracedProcess process, long number) {
    if (threads.size() == MOST_THREADS) {
      throw new TraceLimit(
          "more than " + MOST_THREADS + " threads; trace only a part of the program");
    }
    TracedThread thread = new TracedThread(threads.size(), process, file);
    threads.add(thread);
    process.add(number, thread);
    return thread;
  }

  @Override
  public void program(String name) {
    image().name(baseName(name));
  }

  @Override
  public void time(long nanos) {
    running().time(nanos);
  }

  @Override
  public void access(long page, boolean write) {
    count();
    TracedThread thread = running();
    Area area = thread.process().image().areas().find(page);
    if (area == null) {
      area = assume(page);
    }
    Space own = area.own();
    if (own != null && area.pages().settled(page + area.shift(), write)) {
      thread.access(own, page + area.shift(), write);
    } else {
      accessUnsettled(thread, area, page, write);
    }
  }

  private void count() {
    if ((++accesses & (CHECKED - 1)) == 0) {
      reading.reached(accesses, peakPages + filePages);
    }
  }

  private void accessUnsettled(TracedThread thread, Area area, long page, boolean write) {
    Space own = area.own();
    if (own == null) {
      accessCommon(thread, area, page, write);
      return;
    }
    long place = page + area.shift();
    PrivatePages mine = area.pages();
    boolean has = mine.own(place);
    if (!write && mine.inherited(place)) {
      accessInherited(thread, area, place);
    } else if (write || area.assumed() || mine.due(place)) {
      mine.write(place);
      if (!has) {
        own.touch(place);
        more();
      }
      // what makes a page is a write, whatever the trace calls it
      thread.access(numbered(own), place, true);
    } else if (area.common() != null) {
      accessCommon(thread, area, page, false);
    }
  }

  private void accessInherited(TracedThread thread, Area area, long place) {
    Area owner = area.inherited();
    while (owner != null && !owner.pages().own(place)) {
      owner = owner.inherited();
    }
    if (owner == null || owner.own() == null) {
      throw new IllegalStateException("nobody has page " + place);
    }
    thread.access(owner.own(), place, false);
  }

  private void accessCommon(TracedThread thread, Area area, long page, boolean write) {
    Space common = area.common();
    long place = page + area.commonShift();
    if (common == null) {
      throw new IllegalStateException("page " + page + " is nowhere");
    }
    if (common == shared && !sharedPages.own(place)) {
      sharedPages.write(place);
      more();
    }
    accessShared(thread, common, place, write);
  }

  private void accessShared(TracedThread thread, Space space, long place, boolean write) {
    if (space.touch(place) && space.charged()) {
      filePages++;
    }
    thread.access(numbered(space), place, write);
  }

  private Space fileAt(String path) {
    return files.computeIfAbsent(
        path,
        any -> {
          Space space = new Space(Kind.SHARED_FILE, baseName(path), null);
          space.charged(chargesFiles && SYSTEM_FILES.stream().noneMatch(path::startsWith));
          return space;
        });
  }

  @Override
  public void chargesFiles() {
    chargesFiles = true;
  }

  @Override
  public void code(String path) {
    fileAt(path).charged(false);
  }

  @Override
  public void fileCall(String path, long firstPage, long count, boolean write) {
    Space space = fileAt(path);
    if (space.charged()) {
      TracedThread thread = running();
      thread.steps().toggleCalls();
      for (long page = firstPage; page < firstPage + count; page++) {
        count();
        accessShared(thread, space, page, write);
      }
      thread.steps().toggleCalls();
    }
  }

  @Override
  public void sleeps(long nanos) {
    running().sleep(nanos);
  }

  private void more() {
    pages++;
    peakPages = Math.max(peakPages, pages);
  }

  private Space numbered(Space space) {
    if (space.index() < 0) {
      space.number(spaces.size());
      spaces.add(space);
    }
    return space;
  }

  /** Takes a page for mapped of which the trace says nothing, as of those that the kernel maps. */
  private Area assume(long page) {
    if (page < 0 || page >= PAGES) {
      throw new TraceLimit("page " + Long.toUnsignedString(page) + " is outside the address space");
    }
    return map(image(), Kind.ANONYMOUS, page, page + 1, 0, "", true);
  }

  @Override
  public void started() {
    TracedProcess process = running().process();
    release(process.image());
    process.run(new ProgramImage("", process.image().main()));
    process.keepOnly(numberOfRunning);
  }

  private void release(ProgramImage image) {
    unmapped(0, PAGES);
    image.pages().end();
  }

  @Override
  public void forkedFrom(long parent) {
    TracedProcess from = processes.get(parent);
    if (from == null) {
      throw new TraceLimit("process " + parent + ", which forks, is not in the trace");
    }
    TracedThread thread = running();
    TracedProcess process = thread.process();
    release(process.image());
    process.run(new ProgramImage(from.image()));
    TracedThread creator = from.present();
    if (creator != null) {
      thread.beginAfter(creator);
    }
  }

  @Override
  public void mapped(Kind kind, long firstPage, long count, long offset, String name) {
    ProgramImage image = image();
    if (image.assumed()) {
      unmapped(0, PAGES);
    }
    if (kind == Kind.PRIVATE_FILE && image.name().isEmpty()) {
      image.name(baseName(name));
    }
    map(image, kind, firstPage, firstPage + count, offset, name, false);
  }

  private Area map(
      ProgramImage image,
      Kind kind,
      long first,
      long end,
      long offset,
      String name,
      boolean assumed) {
    unmapped(first, end - first);
    Space common = null;
    long commonShift = 0;
    if (kind == Kind.SHARED_ANONYMOUS) {
      common = shared;
      commonShift = sharedPlace - first;
      sharedPlace += end - first + APART;
    } else if (kind == Kind.PRIVATE_FILE || kind == Kind.SHARED_FILE) {
      common = fileAt(name);
      commonShift = offset - first;
    }
    Space own = null;
    long shift = 0;
    if (kind != Kind.SHARED_FILE && kind != Kind.SHARED_ANONYMOUS) {
      own = image.space(kind, common);
      shift = image.shift(own, first, end);
      own.map(first + shift, end + shift);
    }
    Area area = new Area(first, end, assumed, own, shift, common, commonShift, image.pages(), null);
    image.areas().add(area);
    return area;
  }

  private static String baseName(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  @Override
  public void unmapped(long firstPage, long count) {
    for (Area part : image().areas().remove(firstPage, firstPage + count)) {
      giveBack(part);
      if (part.common() == shared) {
        letGo(part.first() + part.commonShift(), part.end() + part.commonShift());
      }
    }
  }

  @Override
  public void discarded(long firstPage, long count) {
    for (Area part : image().areas().within(firstPage, firstPage + count)) {
      giveBack(part);
      if (part.common() == shared) {
        giveBackShared(part.first() + part.commonShift(), part.end() + part.commonShift());
      }
    }
  }

  private void giveBack(Area part) {
    if (part.own() != null) {
      giveBack(part.own(), part.pages(), part.first() + part.shift(), part.end() + part.shift());
    }
  }

  private void giveBack(Space space, PrivatePages of, long first, long end) {
    of.giveBack(first, end);
    if (of.given() > 0) {
      pages -= of.given();
      running().steps().givesBack(space.index(), of.firstGiven(), of.lastGiven() + 1);
    }
  }

  /** Gives shared pages back unless another process has them mapped. */
  private void letGo(long first, long end) {
    for (TracedThread thread : threads) {
      for (Area area : thread.process().image().areas().all()) {
        if (area.common() == shared
            && area.first() + area.commonShift() < end
            && area.end() + area.commonShift() > first) {
          return;
        }
      }
    }
    giveBackShared(first, end);
  }

  private void giveBackShared(long first, long end) {
    giveBack(shared, sharedPages, first, end);
  }

  @Override
  public void moved(long firstPage, long count, long newFirstPage) {
    ProgramImage image = image();
    List<Area> parts = image.areas().remove(firstPage, firstPage + count);
    unmapped(newFirstPage, count);
    image.move();
    for (Area part : parts) {
      image.areas().add(part.moved(newFirstPage - firstPage));
    }
  }

  @Override
  public void slept() {
    TracedThread other = running().process().before();
    if (other != null) {
      running().waitFor(other);
    }
  }

  @Override
  public void waitedFor(long process) {
    TracedProcess ended = processes.get(process);
    if (ended != null) {
      ended.threads().forEach(running()::waitFor);
    }
  }

  @Override
  public void threadEnded() {}

  @Override
  public void exited() {
    TracedProcess process = running().process();
    release(process.image());
    process.exit();
  }
}
