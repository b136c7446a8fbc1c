package io.faultline.trace;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/**
 * DynamoRIO's drmemtrace, after {@code clients/drcachesim/common/trace_entry.h}, versions 1 to 7:
 * records of 12 bytes, little endian, with a type (2 bytes), a size (2) and an address, a number or
 * a marker's value (8).
 */
final class DrmemtraceFormat implements TraceFormat {

  private static final int RECORD = 12;
  private static final int MOST = 1 << 16;

  private static final int READ = 0;
  private static final int WRITE = 1;
  private static final int FIRST_INSTRUCTION = 10;
  private static final int LAST_INSTRUCTION = 16;
  private static final int THREAD = 22;
  private static final int THREAD_EXIT = 23;
  private static final int PROCESS = 24;
  private static final int HEADER = 25;
  private static final int FOOTER = 26;
  private static final int SYSENTER = 31;
  private static final int TAKEN_JUMP = 48;
  private static final int UNTAKEN_JUMP = 49;

  /** Bundles of instructions go through pipes, not into files. */
  private static final int BUNDLE = 17;

  /** Above the versions there will be, and below what other formats begin with. */
  private static final int VERSIONS = 1000;

  @Override
  public String name() {
    return "drmemtrace";
  }

  @Override
  public boolean recognises(byte[] head) {
    return head.length >= RECORD
        && head[0] == HEADER
        && head[1] == 0
        && head[2] == 0
        && head[3] == 0
        && ((head[4] & 0xff) | (head[5] & 0xff) << 8) < VERSIONS
        && (head[6] | head[7] | head[8] | head[9] | head[10] | head[11]) == 0;
  }

  @Override
  public void read(TraceInput in, Recording to) throws IOException {
    to.lacks(
        AssumedTime.OF_INSTRUCTIONS,
        "Threads that were recorded in other files are not included.",
        "Mappings are not recorded, so code counts as anonymous memory. Each instruction reads its code page.");
    AssumedTime time = new AssumedTime(to);
    Map<Long, Long> processes = new HashMap<>();
    long process = 1;
    long thread = 1;
    boolean told = false;
    int type = -1;
    while (in.hasRecord(RECORD)) {
      int typeAndSize = in.readInt();
      long value = in.readLong();
      type = typeAndSize & 0xffff;
      boolean instruction = instruction(type);
      if (instruction || type == READ || type == WRITE) {
        if (!told) {
          to.thread(process, thread);
          told = true;
        }
        if (instruction) {
          time.instruction();
        }
        access(to, value, typeAndSize >>> 16, type == WRITE);
      } else if (type == THREAD) {
        thread = value;
        process = processes.getOrDefault(thread, process);
        told = false;
      } else if (type == PROCESS) {
        process = value;
        processes.put(thread, process);
        told = false;
      } else if (type == THREAD_EXIT) {
        to.thread(processes.getOrDefault(value, process), value);
        to.threadEnded();
        told = false;
      } else if (type > UNTAKEN_JUMP || type == BUNDLE) {
        throw in.wrongRecord(RECORD, "unknown record type " + type);
      }
    }
    if (type != FOOTER) {
      throw in.wrongByte("the file is truncated: its footer is missing");
    }
  }

  private static boolean instruction(int type) {
    return (type >= FIRST_INSTRUCTION && type <= LAST_INSTRUCTION)
        || type == TAKEN_JUMP
        || type == UNTAKEN_JUMP
        || type == SYSENTER;
  }

  /** The kernel's own accesses are passed over; the top byte may be a tag; some have no size. */
  private static void access(Recording to, long address, int size, boolean write) {
    long untagged = address << 8 >> 8;
    if (untagged >= 0) {
      Addresses.access(to, untagged, Math.max(1, size), MOST, write);
    }
  }
}
