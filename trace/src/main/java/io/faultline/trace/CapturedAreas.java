package io.faultline.trace;

import io.faultline.trace.SwapIn.Slot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Matches the rows of /proc/swaps to the numbers that slots carry. The rows are in the order of the
 * numbers, but a swapoff leaves a gap only in the numbers.
 */
final class CapturedAreas {
  private final List<Map<String, String>> rows;
  private final boolean swappedOut;
  private final SortedMap<Integer, Integer> highestSlots = new TreeMap<>();
  private final SortedMap<Integer, Map<String, String>> matched = new TreeMap<>();
  private final List<String> doubts = new ArrayList<>();

  /** Whether the rows from the second index on can have the numbers from the first index on. */
  private final boolean[][] completes;

  /** Unless pages were swapped out during the capture, an empty area cannot have been read. */
  CapturedAreas(List<String> lines, List<SwapIn> swapIns, boolean swappedOut) {
    this.rows = lines.stream().map(CapturedAreas::fields).toList();
    this.swappedOut = swappedOut;
    Consumer<Slot> note = slot -> highestSlots.merge(slot.area(), slot.offset(), Math::max);
    for (SwapIn each : swapIns) {
      note.accept(each.slot());
      each.reads().forEach(note);
    }
    completes = new boolean[Capture.MOST_AREAS + 1][rows.size() + 1];
    completes[Capture.MOST_AREAS][rows.size()] = true;
    for (int number = Capture.MOST_AREAS - 1; number >= 0; number--) {
      for (int row = 0; row <= rows.size(); row++) {
        completes[number][row] = canTake(number, row) || canSkip(number, row);
      }
    }
    if (completes[0][0]) {
      match();
    } else if (!rows.isEmpty()) {
      IntStream.range(0, rows.size()).forEach(row -> matched.put(row, rows.get(row)));
      doubts.add(
          "The captured slots do not fit the listed swap areas, so their devices are unknown.");
    }
    highestSlots.keySet().forEach(number -> matched.putIfAbsent(number, Map.of()));
  }

  /** A field without a value is left out. */
  static Map<String, String> fields(String line) {
    Map<String, String> fields = new HashMap<>();
    for (String word : line.split("\\s+", -1)) {
      int equals = word.indexOf('=');
      if (equals > 0 && equals < word.length() - 1) {
        fields.putIfAbsent(word.substring(0, equals), word.substring(equals + 1));
      }
    }
    return fields;
  }

  List<Integer> numbers() {
    return List.copyOf(matched.keySet());
  }

  Optional<String> field(int number, String name) {
    return Optional.ofNullable(matched.getOrDefault(number, Map.of()).get(name));
  }

  List<String> doubts() {
    return List.copyOf(doubts);
  }

  /** Follows all possible matches, and keeps the one with the latest gaps. */
  private void match() {
    List<Integer> possible = List.of(0);
    for (int number = 0; number < Capture.MOST_AREAS; number++) {
      if (highestSlots.containsKey(number) && possible.size() > 1) {
        doubts.add(
            "The capture does not say which device is swap area %s, and %s of the listed areas fit its slots."
                .formatted(number, possible.size()));
      }
      if (canTake(number, matched.size())) {
        matched.put(number, rows.get(matched.size()));
      }
      List<Integer> next = new ArrayList<>();
      for (int row : possible) {
        if (canTake(number, row)) {
          next.add(row + 1);
        }
        if (canSkip(number, row)) {
          next.add(row);
        }
      }
      possible = next.stream().distinct().toList();
    }
  }

  private boolean canSkip(int number, int row) {
    return !highestSlots.containsKey(number) && completes[number + 1][row];
  }

  private boolean canTake(int number, int row) {
    return row < rows.size() && completes[number + 1][row + 1] && fits(number, rows.get(row));
  }

  private boolean fits(int number, Map<String, String> row) {
    if (row.containsKey("number")) {
      return String.valueOf(number).equals(row.get("number"));
    }
    Integer highest = highestSlots.get(number);
    long pages = CaptureFacts.parsed(Optional.ofNullable(row.get("pages"))).orElse(Long.MAX_VALUE);
    return highest == null || (highest <= pages && (swappedOut || !"0".equals(row.get("used"))));
  }
}
