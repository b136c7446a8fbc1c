package io.faultline.admin.pasted;

import io.faultline.admin.diagnosis.KillReport;
import io.faultline.admin.host.HostFiles;
import io.faultline.admin.log.KillLog;
import io.faultline.config.ConfigError;
import io.faultline.config.Gauge;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Predicate;

/**
 * The part of a pasted file that is a log.
 *
 * @param lines how many lines belong to it
 */
record PastedLog(
    Path file,
    int lines,
    List<KillLog.Entry> kills,
    Optional<KillLog.Status> waiting,
    KillReport.Time end,
    List<String> notes,
    Optional<String> refusal) {
  /** Adds all kills, and what the last of them tell about the machine. */
  void addTo(PastedFacts facts) {
    if (refusal.isPresent()) {
      throw new ConfigError(
          file + " " + refusal.get() + "; paste the report unchanged, or leave it out");
    }
    facts.signs.addLog(kills.stream().map(KillLog.Entry::logged).toList(), end);
    waiting.map(KillLog.Status::waiting).ifPresent(facts.signs::add);
    notes.forEach(note -> facts.note(file + ": " + note));
    last(entry -> !entry.release().isEmpty())
        .ifPresent(
            entry ->
                new PastedHost(facts)
                    .add(HostFiles.RELEASE, entry.release(), line(entry), rank(entry)));
    addSize(Gauge.TOTAL, MemoryReport.TOTAL, facts);
    addSize(Gauge.SWAP_TOTAL, MemoryReport.SWAP_TOTAL, facts);
  }

  private void addSize(Gauge gauge, String key, PastedFacts facts) {
    last(entry -> size(entry, gauge).isPresent())
        .ifPresent(
            entry ->
                facts.add(
                    MemoryReport.MEMORY,
                    key,
                    (long) size(entry, gauge).orElseThrow(),
                    line(entry),
                    rank(entry)));
    if (kills.isEmpty()) {
      waiting.ifPresent(
          status ->
              facts.add(
                  MemoryReport.MEMORY,
                  key,
                  (long) status.waiting().machine().get(gauge).orElseThrow(),
                  new PastedLine(file, status.line(), "", ""),
                  PastedFacts.Rank.INFERRED));
    }
  }

  private Optional<KillLog.Entry> last(Predicate<KillLog.Entry> wanted) {
    return kills.stream()
        .filter(wanted)
        .reduce((above, below) -> isOlder(below, above) ? above : below);
  }

  /** A lower uptime is from a later boot. */
  private static boolean isOlder(KillLog.Entry below, KillLog.Entry above) {
    KillReport.Time time = above.kill().details().time();
    return !time.isSinceBoot() && time.until(below.kill().details().time()) < 0;
  }

  private static OptionalDouble size(KillLog.Entry entry, Gauge gauge) {
    return entry.kill().readings().stream()
        .flatMapToDouble(reading -> reading.get(gauge).stream())
        .findFirst();
  }

  /** Depending on its version, earlyoom's total leaves out the kernel's memory. */
  private static PastedFacts.Rank rank(KillLog.Entry entry) {
    return entry.kill().by() == KillReport.By.EARLYOOM
        ? PastedFacts.Rank.INFERRED
        : PastedFacts.Rank.RUNNING;
  }

  private PastedLine line(KillLog.Entry entry) {
    return new PastedLine(file, entry.line(), "", "");
  }
}
