package io.faultline.trace;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * Faultline's own format, versions 1 to 3, which {@code tools/trace} writes: lines of text, then
 * blocks of one process each with accesses and events as varints.
 *
 * <p>tools/trace/README.md specifies it.
 */
final class FaultlineTrace implements TraceFormat {

  private static final String MAGIC = "faultline-trace ";
  private static final String SPEED = "instructions-per-second:";

  private static final String SYSTEM_SCALE = "system-time-scale:";

  /** The kind of a private mapping of a file that is executable; since version 2. */
  private static final int CODE = 6;

  /** The highest event code of each version, by its first line. */
  private static final Map<String, Integer> LAST_EVENTS =
      Map.of(MAGIC + "1", 11, MAGIC + "2", 16, MAGIC + "3", 25);

  private static final int FILE_SLOTS = 256;

  /** A system call moves less than 2 GiB ({@code MAX_RW_COUNT}). */
  private static final int MOST_PAGES_OF_A_CALL = (1 << 19) + 1;

  /** What a recording of version 1 has whose processor time nobody has measured. */
  private static final long USUAL_SPEED = 5_000_000_000L;

  private static final int LONGEST_NAME = 1 << 15;

  /** Addresses have at most 64 bits, and a page 12 of them. */
  private static final long PAGES = 1L << 52;

  @Override
  public String name() {
    return "faultline";
  }

  @Override
  public boolean recognises(byte[] head) {
    byte[] magic = MAGIC.getBytes(StandardCharsets.US_ASCII);
    return head.length >= magic.length && Arrays.equals(Arrays.copyOf(head, magic.length), magic);
  }

  @Override
  public void read(TraceInput in, Recording to) throws IOException {
    new Reading(in, to).run();
  }

  /** Where a process has come to. */
  private static final class Progress {
    final long pid;
    long thread = 1;
    long page;
    long instructions;
    long nanos;
    final Map<Long, String> files = new HashMap<>();

    Progress(long pid) {
      this.pid = pid;
    }
  }

  private static final class Reading {
    private final TraceInput in;
    private final Recording to;
    private final Map<Long, Progress> processes = new HashMap<>();
    private double nanosAnInstruction;
    private double systemScale = 1;
    private boolean firstVersion;
    private int lastEvent;

    Reading(TraceInput in, Recording to) {
      this.in = in;
      this.to = to;
    }

    void run() throws IOException {
      readHeader();
      in.endLines();
      while (true) {
        if (!in.has(2 * Integer.BYTES)) {
          throw in.wrongByte("the trace is truncated: its end marker is missing");
        }
        long length = in.readInt() & 0xffffffffL;
        long pid = in.readInt() & 0xffffffffL;
        if (pid == 0) {
          end(length);
          return;
        }
        readBlock(pid, in.offset() + length);
      }
    }

    private void end(long length) throws IOException {
      if (length != 0) {
        throw in.wrongByte("a block has the invalid process ID 0");
      }
      if (in.has(1)) {
        throw in.wrongByte(in.offset(), "there is data after the end marker of the trace");
      }
      if (processes.isEmpty()) {
        throw in.wrongByte("the trace contains no process");
      }
    }

    private void readHeader() throws IOException {
      String version = header();
      firstVersion = version.equals(MAGIC + "1");
      lastEvent = LAST_EVENTS.getOrDefault(version, 0);
      if (lastEvent == 0) {
        throw in.wrongLine("the format version must be 1, 2 or 3, not \"" + version + "\"");
      }
      long speed = 0;
      for (String line = header(); !line.isEmpty(); line = header()) {
        if (line.startsWith(SPEED)) {
          speed = instructionsPerSecond(line.substring(SPEED.length()).strip());
        } else if (!firstVersion) {
          readKeyOfVersion2(line);
        }
      }
      if (speed == 0) {
        throw in.wrongLine("the header has no instructions-per-second");
      }
      nanosAnInstruction = 1e9 / speed;
      if (firstVersion) {
        to.lacks(Traces.LACKS_OF_FORMAT_1);
        if (speed == USUAL_SPEED) {
          to.lacks(
              "CPU time is estimated at 5 instructions per nanosecond, which is too low for memory-bound programs.");
        }
      }
    }

    private void readKeyOfVersion2(String line) {
      if (line.startsWith(SYSTEM_SCALE)) {
        String value = line.substring(SYSTEM_SCALE.length()).strip();
        if (!value.matches("[0-9]{1,18}(\\.[0-9]+)?(e[-+][0-9]{1,2})?")) {
          throw in.wrongLine("system-time-scale must be a number, not \"" + value + "\"");
        }
        systemScale = Double.parseDouble(value);
      } else if (line.equals("files: charged")) {
        to.chargesFiles();
      } else if (line.equals("cpu-time: estimated")) {
        to.lacks(
            "System time was measured, but user time is estimated, because the program was not timed without Valgrind. To correct it, record again with --seconds and the program's user plus system time. If the program is safe to repeat, --twice measures that time.");
      }
    }

    private String header() throws IOException {
      String line = in.readLine();
      if (line == null) {
        throw in.wrongLine("the header is truncated: it must end with an empty line");
      }
      return line;
    }

    private long instructionsPerSecond(String value) {
      try {
        long number = Long.parseLong(value);
        if (number > 0) {
          return number;
        }
      } catch (NumberFormatException e) {
        // said below
      }
      throw in.wrongLine("instructions-per-second must be a number above 0, not \"" + value + "\"");
    }

    private void readBlock(long pid, long end) throws IOException {
      Progress process = processes.get(pid);
      if (process != null) {
        to.thread(pid, process.thread);
      }
      while (in.offset() < end) {
        long head = in.readVarint();
        if (process == null || head == 3) {
          process = begin(pid, head);
        } else if ((head & 1) == 0) {
          access(process, head >>> 1);
        } else {
          event(process, head >>> 1);
        }
      }
      if (in.offset() > end) {
        throw in.wrongByte("a record extends past the end of its block");
      }
    }

    private Progress begin(long pid, long head) throws IOException {
      if (head != 1 && head != 3) {
        throw in.wrongByte("process " + pid + " does not begin with a start or fork event");
      }
      Progress begun = new Progress(pid);
      long parent = head == 3 ? in.readVarint() : 0;
      if (head == 3 && (parent == pid || !processes.containsKey(parent))) {
        throw in.wrongByte("process " + pid + " is a fork of " + parent + ", which is unknown");
      }
      processes.put(pid, begun);
      to.thread(pid, 1);
      if (head == 3) {
        to.forkedFrom(parent);
      } else {
        to.started();
      }
      return begun;
    }

    private void access(Progress process, long what) throws IOException {
      long distance = what >>> 1;
      process.page += (distance >>> 1) ^ -(distance & 1);
      if (process.page >>> 52 != 0) {
        throw in.wrongByte("an access is outside the address space");
      }
      time(process, in.readVarint());
      to.access(process.page, (what & 1) != 0);
    }

    private void time(Progress process, long instructions) {
      process.instructions += instructions;
      if (instructions < 0 || process.instructions < 0) {
        throw in.wrongByte("a process has more than 2^63 instructions");
      }
      long nanos = (long) (process.instructions * nanosAnInstruction);
      to.time(nanos - process.nanos);
      process.nanos = nanos;
    }

    private void event(Progress process, long code) throws IOException {
      switch (code > lastEvent ? -1 : (int) code) {
        case 0 -> {
          process.thread = 1;
          process.page = 0;
          process.instructions = 0;
          process.nanos = 0;
          to.thread(process.pid, 1);
          to.started();
        }
        case 2 -> {
          process.thread = in.readVarint();
          to.thread(process.pid, process.thread);
        }
        case 3 -> map();
        case 4 -> {
          long first = in.readVarint();
          to.unmapped(first, pagesFrom(first));
        }
        case 5 -> {
          long first = in.readVarint();
          to.discarded(first, pagesFrom(first));
        }
        case 6 -> {
          long first = in.readVarint();
          long pages = pagesFrom(first);
          long newFirst = in.readVarint();
          check(newFirst, pages);
          to.moved(first, pages, newFirst);
        }
        case 7 -> to.threadEnded();
        case 8 -> to.slept();
        case 9 -> to.waitedFor(in.readVarint());
        case 10 -> to.exited();
        case 11 -> time(process, in.readVarint());
        case 12 -> to.time((long) (in.readVarint() * systemScale));
        case 13 -> to.sleeps(in.readVarint());
        case 14 -> process.files.put(fileSlot(), name("a file"));
        case 15, 16 -> fileCall(process, code == 16);
        case 17 -> to.shmem().found(in.readVarint(), flag(), flag(), name("a file"));
        case 18 -> to.shmem().opened(in.readVarint(), in.readVarint());
        case 19 -> to.shmem().closed(in.readVarint(), in.readVarint());
        case 20 -> mapShmem();
        case 21, 22, 23 -> shmemCall(code);
        case 24 -> to.shmem().linked(in.readVarint(), flag());
        case 25 -> {
          long first = in.readVarint();
          to.shmem().removed(first, pagesFrom(first));
        }
        default -> throw in.wrongByte("unknown event code " + Long.toUnsignedString(code));
      }
    }

    private boolean flag() throws IOException {
      return in.readVarint() != 0;
    }

    private void mapShmem() throws IOException {
      long id = in.readVarint();
      boolean shared = flag();
      long first = in.readVarint();
      long pages = pagesFrom(first);
      long offset = in.readVarint();
      check(offset, pages);
      to.shmem().mapped(id, shared, first, pages, offset);
    }

    private void shmemCall(long code) throws IOException {
      long id = in.readVarint();
      long first = in.readVarint();
      switch ((int) code) {
        case 21 -> to.shmem().read(id, first, pagesOfCall(first), in.readVarint());
        case 22 -> to.shmem().written(id, first, pagesOfCall(first));
        default -> to.shmem().punched(id, first, pagesFrom(first));
      }
    }

    private void map() throws IOException {
      long kind = in.readVarint();
      boolean code = kind == CODE && !firstVersion;
      if (!code && (kind < 0 || kind >= Recording.Kind.values().length)) {
        throw in.wrongByte("unknown mapping kind " + Long.toUnsignedString(kind));
      }
      long first = in.readVarint();
      long pages = pagesFrom(first);
      long offset = in.readVarint();
      check(offset, pages);
      String name = name("a mapping");
      if (code) {
        to.code(name);
      }
      to.mapped(
          code ? Recording.Kind.PRIVATE_FILE : Recording.Kind.values()[(int) kind],
          first,
          pages,
          offset,
          name);
    }

    private String name(String of) throws IOException {
      long length = in.readVarint();
      if (length < 0 || length > LONGEST_NAME || !in.has((int) length)) {
        throw in.wrongByte("the name of " + of + " is truncated");
      }
      return in.readText((int) length);
    }

    private long fileSlot() throws IOException {
      long slot = in.readVarint();
      if (slot < 0 || slot >= FILE_SLOTS) {
        throw in.wrongByte("invalid file number " + Long.toUnsignedString(slot));
      }
      return slot;
    }

    private void fileCall(Progress process, boolean write) throws IOException {
      long slot = fileSlot();
      String path = process.files.get(slot);
      if (path == null) {
        throw in.wrongByte("file number " + slot + " is used before it has a name");
      }
      long first = in.readVarint();
      to.fileCall(path, first, pagesOfCall(first), write);
    }

    private long pagesOfCall(long first) throws IOException {
      long pages = pagesFrom(first);
      if (pages > MOST_PAGES_OF_A_CALL) {
        throw in.wrongByte("a system call reads or writes more than 2 GiB");
      }
      return pages;
    }

    private long pagesFrom(long first) throws IOException {
      long pages = in.readVarint();
      check(first, pages);
      return pages;
    }

    private void check(long first, long pages) {
      if (first < 0 || first > PAGES || pages < 1 || pages > PAGES - first) {
        throw in.wrongByte(
            "invalid range of "
                + Long.toUnsignedString(pages)
                + " pages from "
                + Long.toUnsignedString(first));
      }
    }
  }
}
