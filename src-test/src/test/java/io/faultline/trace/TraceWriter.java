package io.faultline.trace;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * Writes a trace in Faultline's own format, a method a record. It begins with the start of process
 * 1; an instruction takes a nanosecond.
 */
public final class TraceWriter {

  private final ByteArrayOutputStream file = new ByteArrayOutputStream();
  private final ByteArrayOutputStream block = new ByteArrayOutputStream();
  private final Map<Integer, Long> pages = new HashMap<>();
  private int process = 1;
  private long instructions;

  /** A trace of a program whose name nobody needs. */
  public TraceWriter() {
    this(1, "");
  }

  /** A trace of version 2, whose system times count double. */
  public static TraceWriter ofVersion2(String files) {
    return new TraceWriter(2, "system-time-scale: 2\nfiles: " + files + "\n");
  }

  /** A trace of version 3, which knows shmem files. */
  public static TraceWriter ofVersion3(String files) {
    return new TraceWriter(3, "files: " + files + "\n");
  }

  private TraceWriter(int version, String keys) {
    file.writeBytes(
        ("faultline-trace "
                + version
                + "\nprogram: test\ninstructions-per-second: 1000000000\n"
                + keys
                + "\n")
            .getBytes(StandardCharsets.US_ASCII));
    started();
  }

  /** What follows is of this process. */
  public TraceWriter process(int pid) {
    endBlock();
    process = pid;
    return this;
  }

  /** The next access comes so many instructions after the one before. */
  public TraceWriter after(long count) {
    instructions = count;
    return this;
  }

  public TraceWriter reads(long... accessed) {
    return access(0, accessed);
  }

  public TraceWriter writes(long... accessed) {
    return access(1, accessed);
  }

  private TraceWriter access(int write, long... accessed) {
    for (long page : accessed) {
      long distance = page - pages.getOrDefault(process, 0L);
      pages.put(process, page);
      varint((((distance << 1) ^ (distance >> 63)) << 2) | (write << 1));
      varint(instructions);
      instructions = 0;
    }
    return this;
  }

  public TraceWriter started() {
    pages.put(process, 0L);
    return event(0);
  }

  public TraceWriter forkedFrom(int parent) {
    pages.put(process, 0L);
    return event(1, parent);
  }

  public TraceWriter thread(int number) {
    return event(2, number);
  }

  public TraceWriter maps(Recording.Kind kind, long first, long count) {
    return maps(kind, first, count, 0, "");
  }

  public TraceWriter maps(Recording.Kind kind, long first, long count, long offset, String name) {
    return event(3, kind.ordinal(), first, count, offset).text(name);
  }

  public TraceWriter mapsCode(long first, long count, String name) {
    return event(3, 6, first, count, 0).text(name);
  }

  public TraceWriter inKernel(long nanos) {
    return event(12, nanos);
  }

  public TraceWriter sleeps(long nanos) {
    return event(13, nanos);
  }

  public TraceWriter readsFile(String name, long first, long count) {
    return event(14, 0).text(name).event(15, 0, first, count);
  }

  public TraceWriter writesFile(String name, long first, long count) {
    return event(14, 0).text(name).event(16, 0, first, count);
  }

  public TraceWriter findsShmem(long id, boolean hasData, String name) {
    return event(17, id, hasData ? 1 : 0, 1).text(name);
  }

  public TraceWriter opensShmem(long id, long descriptor) {
    return event(18, id, descriptor);
  }

  public TraceWriter closes(long descriptor) {
    return event(19, descriptor, descriptor);
  }

  public TraceWriter mapsShmem(long id, boolean shared, long first, long count, long offset) {
    return event(20, id, shared ? 1 : 0, first, count, offset);
  }

  public TraceWriter readsShmem(long id, long first, long count, long allocated) {
    return event(21, id, first, count, allocated);
  }

  public TraceWriter writesShmem(long id, long first, long count) {
    return event(22, id, first, count);
  }

  public TraceWriter punchesShmem(long id, long first, long count) {
    return event(23, id, first, count);
  }

  public TraceWriter unlinksShmem(long id) {
    return event(24, id, 0);
  }

  public TraceWriter removes(long first, long count) {
    return event(25, first, count);
  }

  private TraceWriter text(String name) {
    byte[] text = name.getBytes(StandardCharsets.UTF_8);
    varint(text.length);
    block.writeBytes(text);
    return this;
  }

  public TraceWriter unmaps(long first, long count) {
    return event(4, first, count);
  }

  public TraceWriter discards(long first, long count) {
    return event(5, first, count);
  }

  public TraceWriter moves(long first, long count, long newFirst) {
    return event(6, first, count, newFirst);
  }

  public TraceWriter threadEnds() {
    return event(7);
  }

  public TraceWriter slept() {
    return event(8);
  }

  public TraceWriter waitedFor(int pid) {
    return event(9, pid);
  }

  public TraceWriter exits() {
    return event(10);
  }

  public TraceWriter time(long count) {
    return event(11, count);
  }

  /** Any event, also one that does not exist. */
  public TraceWriter event(long code, long... fields) {
    varint((code << 1) | 1);
    for (long field : fields) {
      varint(field);
    }
    return this;
  }

  private void varint(long value) {
    long rest = value;
    while (rest >>> 7 != 0) {
      block.write((int) ((rest & 0x7f) | 0x80));
      rest >>>= 7;
    }
    block.write((int) rest);
  }

  private void endBlock() {
    if (block.size() > 0) {
      file.writeBytes(header(block.size(), process));
      file.writeBytes(block.toByteArray());
      block.reset();
    }
  }

  private static byte[] header(int length, int pid) {
    return ByteBuffer.allocate(8).order(ByteOrder.LITTLE_ENDIAN).putInt(length).putInt(pid).array();
  }

  /** The whole file. */
  public byte[] bytes() {
    endBlock();
    ByteArrayOutputStream whole = new ByteArrayOutputStream();
    whole.writeBytes(file.toByteArray());
    whole.writeBytes(header(0, 0));
    return whole.toByteArray();
  }

  /** Writes the whole file into a folder. */
  public Path save(Path folder) throws IOException {
    return Files.write(Files.createTempFile(folder, "recorded-", ".trace"), bytes());
  }
}
