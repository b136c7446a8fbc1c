package io.faultline.trace;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * ChampSim's traces, after its {@code inc/trace_instruction.h}: 64 bytes an instruction, little
 * endian, with its address (8), whether it is a branch and was taken (1 and 1), registers (6), two
 * addresses that it writes and four that it reads (8 each, 0 for none).
 */
final class ChampSimFormat implements TraceFormat {

  private static final int RECORD = 64;
  private static final int STORES = 2;
  private static final int LOADS = 4;

  /** Longest instruction of x86 in bytes. */
  private static final int LONGEST = 15;

  private static final String RIGHT =
      "not a ChampSim instruction; branch flags must be 0 or 1, and addresses below 2^56";

  @Override
  public String name() {
    return "champsim";
  }

  /** Most instructions come right behind the one before; no other records look like that. */
  @Override
  public boolean recognises(byte[] head) {
    TraceInput in = new TraceInput("", new ByteArrayInputStream(head));
    Instruction instruction = new Instruction(in);
    int next = 0;
    int others = 0;
    try {
      while (in.has(RECORD)) {
        long before = instruction.address;
        if (!instruction.read()) {
          return false;
        }
        long distance = instruction.address - before;
        if (distance > 0 && distance <= LONGEST) {
          next++;
        } else {
          others++;
        }
      }
      return next >= others && next > 0;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void read(TraceInput in, Recording to) throws IOException {
    to.lacks(
        AssumedTime.OF_INSTRUCTIONS,
        "Threads are not recorded, so all accesses count as one thread.",
        "Access sizes are not recorded, so no access crosses into the next page.",
        "Mappings are not recorded, so code counts as anonymous memory. Each instruction reads its code page.");
    Instruction instruction = new Instruction(in);
    AssumedTime time = new AssumedTime(to);
    to.thread(1, 1);
    while (in.hasRecord(RECORD)) {
      boolean right = instruction.read();
      time.instruction();
      right &= Addresses.access(to, instruction.address, 1, 1, false);
      for (int i = STORES; i < STORES + LOADS; i++) {
        right &= instruction.access(i, to);
      }
      for (int i = 0; i < STORES; i++) {
        right &= instruction.access(i, to);
      }
      if (!right) {
        throw in.wrongRecord(RECORD, RIGHT);
      }
    }
  }

  private static final class Instruction {

    private final TraceInput in;

    /** First what it writes. */
    private final long[] memory = new long[STORES + LOADS];

    private long address;

    Instruction(TraceInput in) {
      this.in = in;
    }

    /** Reads an instruction; false if its branch is none. */
    boolean read() {
      address = in.readLong();
      long branchAndRegisters = in.readLong();
      for (int i = 0; i < memory.length; i++) {
        memory[i] = in.readLong();
      }
      return (branchAndRegisters & 0xfefe) == 0;
    }

    boolean access(int index, Recording to) {
      return memory[index] == 0 || Addresses.access(to, memory[index], 1, 1, index < STORES);
    }
  }
}
