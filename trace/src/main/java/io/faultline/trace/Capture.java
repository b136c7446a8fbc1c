package io.faultline.trace;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The swap-ins of a running machine. In a replay, each thread repeats its swap-ins in order, and
 * sleeps for the time that passed between them.
 */
public final class Capture implements Trace {
  /** Higher types mark migration, poison and the like ({@code MAX_SWAPFILES}). */
  public static final int MOST_AREAS = 22;

  /** The slots of an area of 1 TiB. */
  public static final int MOST_SLOTS = 1 << 28;

  /** If others made a larger share of the machine's reads, the results say so. */
  static final double NOTABLE = 0.1;

  private final String sha256;
  private final CaptureFacts facts;
  private final List<SwapIn> swapIns;
  private final List<List<SwapIn>> ofThreads;
  private final List<TraceThread> threads;
  private final List<String> doubts;
  private final List<List<Integer>> indexes;
  private final BitSet laterStores;
  private final List<CapturedMapping> captured;
  private final CapturedPreemptions preemptions;
  private final NavigableMap<Long, Integer> byEnd = new TreeMap<>();
  private final CapturedPages numbers;
  private final Optional<CapturedReclaim> reclaim;
  private final CapturedLayout layout;
  private final List<TraceMapping> mappings;

  Capture(
      String sha256,
      CaptureFacts facts,
      List<SwapIn> listed,
      Map<Integer, String> names,
      Map<SwapIn.Region, Long> ends,
      TraceReading reading) {
    this.sha256 = sha256;
    this.facts = facts;
    CapturedFolios folios = new CapturedFolios(facts, listed);
    List<SwapIn> sized = folios.swapIns();
    reclaim = CapturedReclaim.of(facts, sized);
    preemptions = CapturedPreemptions.of(facts, sized, reclaim.isPresent());
    swapIns = preemptions.swapIns();
    doubts = Stream.concat(facts.doubts().stream(), folios.doubts().stream()).toList();
    indexes = grouped(i -> swapIns.get(i).thread());
    ofThreads = indexes.stream().map(this::those).toList();
    threads =
        ofThreads.stream()
            .map(own -> new TraceThread(name(own.get(0).thread(), names), own.size(), 0))
            .toList();

    laterStores = reclaim.map(each -> each.laterStores(facts, swapIns)).orElseGet(BitSet::new);
    CapturedRounds rounds = new CapturedRounds(facts, swapIns, reclaim.isPresent());
    numbers = new CapturedPages(swapIns, rounds, ends, reading);
    layout = new CapturedPlacing(facts, swapIns, rounds, numbers).layOut(reclaim);
    Map<Integer, Integer> byId = new HashMap<>();
    for (int thread = 0; thread < ofThreads.size(); thread++) {
      SwapIn last = ofThreads.get(thread).get(ofThreads.get(thread).size() - 1);
      byId.put(last.thread(), thread);
      byEnd.put(last.endNanos(), thread);
    }
    captured =
        grouped(numbers::mapping).stream()
            .map(own -> CapturedMapping.of(facts, those(own), byId))
            .toList();
    mappings =
        Stream.concat(
                numbers.mappings().stream(),
                Stream.of(TraceMapping.ofShmem("other", Math.max(1, layout.otherPages()))))
            .toList();
  }

  /** The indexes of the swap-ins, in groups with ascending keys. */
  private List<List<Integer>> grouped(Function<Integer, Integer> key) {
    return List.copyOf(
        IntStream.range(0, swapIns.size())
            .boxed()
            .collect(Collectors.groupingBy(key, TreeMap::new, Collectors.toList()))
            .values());
  }

  private List<SwapIn> those(List<Integer> some) {
    return some.stream().map(swapIns::get).toList();
  }

  private static String name(int thread, Map<Integer, String> names) {
    String command =
        names
            .getOrDefault(thread, "")
            .replaceAll("[^A-Za-z0-9_]+", "-")
            .replaceAll("^[^A-Za-z]+|-$", "");
    return (command.isEmpty() ? "thread" : command) + "-" + thread;
  }

  /** The name of one of {@link #threads} without its ID. */
  public String command(int thread) {
    String name = threads.get(thread).name();
    return name.substring(0, name.lastIndexOf('-'));
  }

  /** Those of {@link #lacks} that could make a verdict false. */
  public List<String> doubts() {
    return doubts;
  }

  public CaptureFacts facts() {
    return facts;
  }

  /** All swap-ins, in the order of their starts. */
  public List<SwapIn> swapIns() {
    return swapIns;
  }

  /** The swap-ins of one of {@link #threads}. */
  public List<SwapIn> swapIns(int thread) {
    return ofThreads.get(thread);
  }

  /**
   * When a thread has its first swap-in.
   *
   * @param after the thread that ended last before that; empty if the delay counts from the start
   */
  public record Start(Optional<Integer> after, long delayNanos) {}

  /** Threads that followed each other must not overlap in a slower replay. */
  public Start start(int thread) {
    long first = swapIns(thread).get(0).startNanos();
    Map.Entry<Long, Integer> ended = byEnd.lowerEntry(first);
    return ended == null
        ? new Start(Optional.empty(), first - swapIns.get(0).startNanos())
        : new Start(Optional.of(ended.getValue()), first - ended.getKey());
  }

  /** One for each of {@link #mappings} except the last, which no thread uses. */
  public List<CapturedMapping> capturedMappings() {
    return captured;
  }

  public CapturedLayout layout() {
    return layout;
  }

  /** Empty if memory was not reclaimed during the capture. */
  public Optional<CapturedReclaim> reclaim() {
    return reclaim;
  }

  @Override
  public String format() {
    return CaptureFormat.NAME;
  }

  @Override
  public String sha256() {
    return sha256;
  }

  @Override
  public List<String> lacks() {
    List<String> lacks = new ArrayList<>(doubts);
    // At the size limit, events are lost only after the end, and the counters are read later.
    boolean cut = facts.text("end").orElse("").equals("size");
    long lost = facts.number(cut ? "missed-probes" : "lost-events").orElse(0);
    if (cut) {
      lacks.add("The capture ended early at its size limit.");
    }
    if (lost > 0) {
      lacks.add(
          "The capture lost "
              + lost
              + " events, so some swap-ins are missing, and their time counts as a pause.");
    }
    if (facts.text("kernel").isEmpty()) {
      lacks.add(
          "The capture does not describe its machine, so Linux 7.3 with Debian's settings is assumed.");
    }
    OptionalLong fromDevices = facts.growth("vmstat.pswpin");
    if (fromDevices.isPresent() && lost == 0 && !cut && doubts.isEmpty()) {
      long all = fromDevices.getAsLong() + facts.growth("vmstat.zswpin").orElse(0);
      long own = swapIns.stream().mapToLong(each -> each.reads().size()).sum();
      if (own > 0 && all - own > NOTABLE * all) {
        lacks.add(
            "The machine read "
                + all
                + " pages from swap, but the capture has only "
                + own
                + ". The replay lacks the other reads, which may have disturbed the readahead.");
      }
    }
    preemptions.note().ifPresent(lacks::add);
    return lacks;
  }

  @Override
  public List<TraceColumn> columns() {
    return List.of();
  }

  @Override
  public List<TraceMapping> mappings() {
    return mappings;
  }

  @Override
  public List<TraceThread> threads() {
    return threads;
  }

  @Override
  public long accesses() {
    return swapIns.size();
  }

  @Override
  public long peakPages() {
    return layout.pages().size();
  }

  @Override
  public long gapPages() {
    return 0;
  }

  @Override
  public TraceCursor cursor(int thread) {
    return new CaptureCursor(swapIns(thread), indexes.get(thread), numbers, laterStores);
  }
}
