package io.faultline.admin.log;

import io.faultline.admin.diagnosis.KillReport.Time;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Puts the oldest line first. The order of the messages within a report decides, because all its
 * lines often have the same time. The times decide for messages of one line.
 */
final class LineOrder {
  /** The messages of earlyoom and of the kubelet in the order of printing. */
  private static final List<List<String>> OF_DAEMONS =
      List.of(
          List.of("mem avail", "at or below", "ending SIG", "dryrun"),
          List.of("attempting to reclaim", "must evict", "evicted successfully"));

  private static final Pattern HAS_MORE_LINES =
      Pattern.compile("active_anon:\\d+ |anon \\d|Memory cgroup stats");

  /** Messages that are further apart are not of one report. */
  private static final double REPORT_SECONDS = 120;

  private record Mark(int index, int step, LogLine line, Time time) {}

  private final List<TextLine> lines;
  private final Prefixes prefixes;

  private LineOrder(List<TextLine> lines, Prefixes prefixes) {
    this.lines = lines;
    this.prefixes = prefixes;
  }

  /**
   * Sorts the lines in place, and returns whether the newest one was first.
   *
   * @param wasReversed the direction of the text before, which applies if these lines show none
   */
  static boolean restore(List<TextLine> lines, Prefixes prefixes, boolean wasReversed) {
    LineOrder order = new LineOrder(lines, prefixes);
    List<Mark> marks = order.marks();
    boolean reversed = marks.size() < 2 ? wasReversed : order.isReversed(marks);
    if (reversed) {
      order.reverse(0, lines.size());
      marks = order.marks();
    }
    order.reverseSingleReports(marks.stream().filter(mark -> mark.step() > 0).toList());
    return reversed;
  }

  private List<Mark> marks() {
    List<Mark> marks = new ArrayList<>();
    String stamp = "";
    Time time = Time.UNKNOWN;
    for (int i = 0; i < lines.size(); i++) {
      if (lines.get(i).isTelling()) {
        LogLine line = prefixes.removeFrom(lines.get(i));
        int step = lines.get(i).landmark().map(found -> found.kind().step).orElse(-1);
        if (!line.message().isEmpty() && (step < 0 || (step > 0 && line.mayBeOfKernel()))) {
          time = line.stamp().equals(stamp) ? time : line.time();
          stamp = line.stamp();
          marks.add(new Mark(i, step, line, time));
        }
      }
    }
    return marks;
  }

  private boolean isReversed(List<Mark> marks) {
    int steps = 0;
    List<Mark> ofKernel = marks.stream().filter(mark -> mark.step() > 0).toList();
    for (int i = 1; i < ofKernel.size(); i++) {
      steps += direction(ofKernel.get(i - 1), ofKernel.get(i));
    }
    for (List<String> sequence : OF_DAEMONS) {
      steps += progress(marks, sequence);
    }
    int times = 0;
    int restarts = 0;
    for (int i = 1; i < marks.size(); i++) {
      Time before = marks.get(i - 1).time();
      double seconds = before.until(marks.get(i).time());
      if (before.isSinceBoot() && seconds < -REPORT_SECONDS) {
        restarts++;
      } else if (!Double.isNaN(seconds)) {
        times += (int) Math.signum(seconds);
      }
    }
    // one drop of the uptime is a new boot, and so is any drop in a log that marks its boots
    if (restarts > 1 && times <= 0 && lines.stream().noneMatch(one -> KillLog.isBoot(one.text))) {
      times -= restarts;
    }
    // a cut or filtered log may have one more step back than forward
    return steps < -1 || (steps <= 0 && times <= 0 && steps + times < 0);
  }

  private static int direction(Mark first, Mark second) {
    return Math.abs(first.time().until(second.time())) > REPORT_SECONDS
        ? 0
        : Integer.signum(second.step() - first.step());
  }

  private static int progress(List<Mark> marks, List<String> sequence) {
    int[] steps =
        marks.stream()
            .filter(mark -> mark.step() < 0)
            .flatMapToInt(
                mark ->
                    IntStream.range(0, sequence.size())
                        .filter(step -> mark.line().message().contains(sequence.get(step))))
            .toArray();
    return IntStream.range(1, steps.length)
        .map(i -> steps[i] - steps[i - 1])
        .filter(difference -> Math.abs(difference) == 1)
        .sum();
  }

  /** A paste may combine logs of both directions. Adjacent reversed reports are of one log. */
  private void reverseSingleReports(List<Mark> marks) {
    NavigableMap<Integer, Integer> logs = new TreeMap<>();
    for (int first = 0; first < marks.size(); ) {
      int last = first;
      while (last + 1 < marks.size() && direction(marks.get(last), marks.get(last + 1)) < 0) {
        last++;
      }
      if (last - first > 2
          || (last - first == 2 && marks.get(first + 1).step() >= Landmark.SUMMARY.step)) {
        boolean continues = !logs.isEmpty() && logs.lastEntry().getValue() == first - 1;
        logs.put(continues ? logs.lastKey() : first, last);
      }
      first = last + 1;
    }
    logs.forEach((first, last) -> reverse(marks.get(first).index(), marks.get(last).index() + 1));
  }

  /** journalctl -r keeps the order of the lines within one message. */
  private void reverse(int from, int to) {
    for (int first = from; first < to; ) {
      int end = first + 1;
      if (end < to && isIndented(end) && !isIndented(first) && hasMoreLines(first)) {
        while (end < to && isIndented(end)) {
          end++;
        }
        Collections.reverse(lines.subList(first, end));
      }
      first = end;
    }
    Collections.reverse(lines.subList(from, to));
  }

  private boolean isIndented(int index) {
    return lines.get(index).text.startsWith(" ");
  }

  private boolean hasMoreLines(int index) {
    return HAS_MORE_LINES.matcher(prefixes.removeFrom(lines.get(index)).message()).lookingAt();
  }
}
