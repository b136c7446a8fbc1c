package io.faultline.study.capture;

import io.faultline.study.capture.CaptureSummary.OfThread;
import io.faultline.study.output.Block.Sentences;
import io.faultline.study.output.Document;
import io.faultline.study.output.Figures;
import io.faultline.study.output.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * The verdicts of a capture in words.
 *
 * @param all whether every thread is listed
 */
public record CaptureText(CaptureSummary capture, boolean all) {
  private static final int MOST_SENTENCES = 2;
  private static final int MOST_ROWS = 8;

  /** A replay that differs by more than this share gets a warning. */
  private static final double CLOSE = 0.25;

  /** The threads, and what to keep in mind. */
  public Document document() {
    List<OfThread> shown =
        all
            ? capture.threads()
            : capture.threads().stream()
                .filter(each -> each.verdict() != null)
                .limit(MOST_ROWS)
                .toList();
    TextTable table =
        new TextTable()
            .left("thread")
            .left("verdict")
            .right("swap-ins")
            .right("missed")
            .times("waited")
            .times("avoidable")
            .times("replayed");
    for (OfThread each : shown) {
      table.row(
          each.name(),
          Objects.toString(each.verdict(), "too few"),
          each.swapIns(),
          Figures.percent(each.misses(), each.swapIns()),
          each.captured().waitNanos(),
          each.avoidableNanos(),
          each.replayed().waitNanos());
    }
    return Document.of(table, Sentences.of(notes(capture.threads().size() - shown.size())));
  }

  /** Who is trapped or scattered, with a line for each. */
  public String answer() {
    List<OfThread> suffering = capture.threads().stream().filter(OfThread::suffers).toList();
    if (suffering.isEmpty()) {
      return capture.threads().stream().allMatch(each -> each.verdict() == null)
          ? "No thread has the " + Streams.SHORTEST + " swap-ins that a verdict needs."
          : "No thread is trapped or scattered.";
    }
    return suffering.stream()
            .limit(MOST_SENTENCES)
            .map(CaptureText::sentences)
            .collect(Collectors.joining("\n"))
        + (suffering.size() > MOST_SENTENCES
            ? "\nIn all, " + suffering.size() + " threads are trapped or scattered."
            : "");
  }

  private static String sentences(OfThread thread) {
    return "%s is %s: it reads %sin order, but %s. That cost it about %s of its %s."
        .formatted(
            thread.name(),
            thread.verdict(),
            thread.streams() > 1 ? thread.streams() + " streams " : "",
            thread.verdict() == Verdict.TRAPPED
                ? "its readahead window stays small"
                : "its pages lie apart on swap",
            Figures.duration(thread.avoidableNanos()),
            Figures.duration(thread.captured().elapsedNanos()));
  }

  private String notes(int hidden) {
    long captured = capture.threads().stream().mapToLong(each -> each.captured().waitNanos()).sum();
    List<String> notes = new ArrayList<>();
    if (hidden > 0) {
      notes.add("Use --all to see " + hidden + (hidden == 1 ? " more thread." : " more threads."));
    }
    notes.add(
        "The threads waited %s for swap in the capture, and %s in the replay."
            .formatted(Figures.duration(captured), Figures.duration(capture.waitNanos())));
    if (Math.abs(capture.waitNanos() - captured) > CLOSE * captured) {
      notes.add(
          "Unless your settings explain that difference, do not trust predictions from this replay. The verdicts do not depend on it.");
    }
    notes.addAll(capture.lacks());
    return String.join("\n", notes);
  }
}
