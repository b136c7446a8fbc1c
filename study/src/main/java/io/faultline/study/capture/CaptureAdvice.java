package io.faultline.study.capture;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import io.faultline.config.Experiment;
import io.faultline.study.grade.Rule;
import io.faultline.study.output.Figures;
import io.faultline.trace.Capture;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What to do on the captured machine.
 *
 * @param reason why no change is recommended; null if one is
 * @param tried starting with the largest gain
 * @param notes the changes that were not tried or cannot be predicted, in sentences
 */
public record CaptureAdvice(
    Outcome outcome,
    @Nullable String reason,
    @Nullable Best best,
    List<Prediction> tried,
    List<String> notes) {

  /**
   * A setting also reaches what was not captured, so a milder one wins with this share of the gain.
   */
  private static final double NEARLY_ALL = 0.85;

  /** The kinds of advice. */
  public enum Outcome {
    CHANGE,
    KEEP,
    WITHHELD;

    @JsonValue
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * The recommended change. Each of its commands is for a root shell, and may have several lines.
   *
   * @param needsReboot whether they only write files for the next boot
   */
  public record Best(
      @JsonUnwrapped Prediction prediction,
      List<String> commands,
      List<String> undo,
      List<String> cautions,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean needsReboot) {}

  /** The answer to a capture on which no advice can rest; empty for any other. */
  public static Optional<CaptureAdvice> withheld(Capture capture, ReplayCheck check) {
    if (check.faithful() && capture.accesses() >= Streams.SHORTEST) {
      return Optional.empty();
    }
    String reason =
        check.faithful()
            ? "the capture has fewer than " + Streams.SHORTEST + " swap-ins."
            : "the replay is not faithful. " + check.reason();
    String next =
        capture.doubts().isEmpty()
            ? "Try a longer capture, with --cgroup / if other processes swap too."
            : "Try a new capture with this release's script.";
    return Optional.of(
        new CaptureAdvice(
            Outcome.WITHHELD,
            "There is no advice, because " + reason,
            null,
            List.of(),
            List.of(next)));
  }

  /** Chooses the mildest change that has nearly all of the largest gain. */
  public static CaptureAdvice of(List<Prediction> predictions, List<String> notes) {
    List<Prediction> tried =
        predictions.stream().sorted(Comparator.comparingDouble(Prediction::waitChange)).toList();
    List<Prediction> helping = tried.stream().filter(Prediction::helps).toList();
    if (helping.isEmpty()) {
      return new CaptureAdvice(Outcome.KEEP, whyNone(tried), null, tried, notes);
    }
    Prediction chosen =
        helping.stream()
            .filter(each -> each.waitChange() <= NEARLY_ALL * helping.get(0).waitChange())
            .min(Comparator.comparingInt(each -> each.change().disruption()))
            .orElseThrow();
    Change change = chosen.change();
    return new CaptureAdvice(
        Outcome.CHANGE,
        null,
        new Best(
            chosen,
            change.needsScripts() ? List.of(change.script()) : change.commands(),
            change.needsScripts() ? List.of(change.undoScript()) : change.undo(),
            change.cautions(),
            change.needsReboot()),
        tried,
        notes);
  }

  /** Explains why a thread can miss every page and still be healthy. */
  public static Optional<String> onCompression(Capture capture) {
    long margin =
        capture.swapIns().stream()
            .mapToLong(
                each -> ThreadDiagnosis.isFromDrive(capture, each) ? -each.nanos() : each.nanos())
            .sum();
    return margin > 0
        ? Optional.of("Most of the wait is for zram or zswap, where readahead hides no latency.")
        : Optional.empty();
  }

  private static String whyNone(List<Prediction> tried) {
    if (tried.isEmpty()) {
      return "Keep the readahead settings.";
    }
    return !Prediction.gains(Rule.REPLAY, tried.get(0).waitChange())
        ? "None of the tried readahead settings helps: each saves less than %s of the wait."
            .formatted(Figures.wholePercent(Rule.REPLAY.smallestEffect()))
        : "None of the tried readahead settings helps reliably: those that save waiting also lose in some replays, or delay the slowest thread.";
  }

  /**
   * Discard makes the kernel take free clusters first, which changes the layout that a replay
   * keeps.
   */
  public static Optional<String> onDiscard(
      Capture capture, Experiment captured, List<NamedThreads> groups) {
    boolean applies = groups.stream().anyMatch(each -> each.verdict() == Verdict.SCATTERED);
    return applies && HostArea.of(capture, captured).anyMatch(HostArea::mayLackDiscard)
        ? Optional.of(
            "swapon --discard=pages can keep pages together on this kernel, but a capture cannot predict the gain. To try it, add discard=pages to the area's options in /etc/fstab, and reboot.")
        : Optional.empty();
  }
}
