package io.faultline.config;

import io.faultline.config.hocon.Node;
import io.faultline.config.hocon.Section;
import java.util.List;
import java.util.Locale;

/**
 * What caches and other CPUs add to the instruction times in {@link CpuCosts}.
 *
 * @param kind the named model whose values are the defaults
 * @param slowdown how many times longer kernel code takes than its instructions alone
 * @param lineTransferNanos moving one cache line from another CPU
 * @param shootdownNanos the sender's time for a TLB shootdown with one target
 * @param interruptNanos the time that a shootdown takes from each target
 */
public record CpuModel(
    Kind kind, double slowdown, long lineTransferNanos, long shootdownNanos, long interruptNanos) {

  /** The named models. reference.conf has the source of each value. */
  public enum Kind {
    GUEST,
    DESKTOP,
    SERVER;

    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** A named model with its default values. */
  public static CpuModel of(Kind kind) {
    return switch (kind) {
      case GUEST -> new CpuModel(kind, 1, 0, 0, 0);
      case DESKTOP -> new CpuModel(kind, 1.5, 35, 2_000, 800);
      case SERVER -> new CpuModel(kind, 2.29, 213, 3_700, 2_900);
    };
  }

  /** Reads its keys from the section {@code machine.cpu}. */
  static CpuModel read(Section cpu) {
    CpuModel usual = of(cpu.choice("model", Kind::word, List.of(Kind.values())));
    return new CpuModel(
        usual.kind,
        cpu.has("slowdown") ? cpu.real("slowdown", 1, false, 100) : usual.slowdown,
        cpu.has("line-transfer") ? cpu.nanos("line-transfer", 0) : usual.lineTransferNanos,
        cpu.has("shootdown") ? cpu.nanos("shootdown", 0) : usual.shootdownNanos,
        cpu.has("interrupt") ? cpu.nanos("interrupt", 0) : usual.interruptNanos);
  }

  void print(Node cpu) {
    CpuModel usual = of(kind);
    if (kind != Kind.GUEST) {
      cpu.put("model", kind.word());
    }
    if (slowdown != usual.slowdown) {
      cpu.real("slowdown", slowdown);
    }
    if (lineTransferNanos != usual.lineTransferNanos) {
      cpu.nanos("line-transfer", lineTransferNanos);
    }
    if (shootdownNanos != usual.shootdownNanos) {
      cpu.nanos("shootdown", shootdownNanos);
    }
    if (interruptNanos != usual.interruptNanos) {
      cpu.nanos("interrupt", interruptNanos);
    }
  }
}
