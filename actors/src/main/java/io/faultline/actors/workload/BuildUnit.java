package io.faultline.actors.workload;

import io.faultline.config.BuildSpec;
import io.faultline.config.pattern.AccessPattern;
import io.faultline.config.pattern.SplitMix64;
import io.faultline.config.pattern.Zipf;
import java.util.Arrays;
import java.util.Optional;

/**
 * One process of a build: what it does next, step by step. Its size is drawn from its number alone,
 * so that it is the same whoever runs it when.
 */
public final class BuildUnit implements Program.Cursor {
  /**
   * First stores that ask for their frames together. A compiler makes millions of them, and nothing
   * else looks at its memory between two of them.
   */
  private static final int FIRST_STORES_TOGETHER = 16;

  private final BuildSpec spec;
  private final Places places;
  private final SplitMix64 random;
  private final int unit;
  private final int pages;
  private final int bursts;
  private final int revisits;
  private final int headerReads;
  private final AccessPattern popularity;

  private int burst = -1;
  private int part = Part.values().length;
  private int used;
  private int revisited;
  private int headersRead;
  private boolean exited;

  /** The parts of a burst. */
  private enum Part {
    COMPUTE,
    READ_SOURCES,
    READ_HEADERS,
    GROW,
    LOAD_AGAIN,
    STORE_AGAIN,
    WRITE_OUTPUT
  }

  /** A tmpfs object and its size. */
  public record Shared(int vma, int pages) {}

  /** The address space of the process, and the objects. One that the build lacks has no pages. */
  public record Places(int own, Shared sources, Shared headers, Shared output) {}

  /**
   * A process that has done nothing.
   *
   * @param unit its number, from 0
   * @param seed the seed of this process
   */
  public BuildUnit(BuildSpec spec, Places places, int unit, long seed) {
    this.spec = spec;
    this.places = places;
    this.unit = unit;
    this.random = new SplitMix64(seed);
    double size = size(spec.spread(), random);
    this.pages = scaled(spec.pages(), size);
    this.bursts = scaled(spec.bursts(), size);
    this.revisits = (int) Math.round(spec.revisits() * size);
    this.headerReads = spec.headers().map(BuildSpec.Headers::reads).orElse(0);
    this.popularity =
        spec.headers().isPresent()
            ? new Zipf(spec.headers().get().exponent())
                .walk(places.headers().pages(), new SplitMix64(random.next()))
            : () -> 0;
  }

  private static int scaled(int mean, double size) {
    return (int) Math.max(1, Math.round(mean * size));
  }

  /** A log-normal variate of mean 1, cut off at the largest size. */
  private static double size(double spread, SplitMix64 random) {
    if (spread == 0) {
      return 1;
    }
    double u = 1 - random.nextDouble();
    double v = random.nextDouble();
    double normal = StrictMath.sqrt(-2 * StrictMath.log(u)) * StrictMath.cos(2 * Math.PI * v);
    double size = StrictMath.exp(spread * normal - spread * spread / 2);
    return Math.min(BuildSpec.LARGEST_SIZE, size);
  }

  @Override
  public Step next() {
    while (!exited) {
      part++;
      if (part >= Part.values().length) {
        part = 0;
        burst++;
      }
      Step step = burst == bursts ? abort() : prepare(Part.values()[part]);
      if (!(step instanceof Step.Access access) || access.to() > 0) {
        return step;
      }
    }
    return Step.EXIT;
  }

  @Override
  public Step abort() {
    exited = true;
    return new Step.ExitMmap(places.own(), Math.max(1, used));
  }

  private Step prepare(Part next) {
    return switch (next) {
      case COMPUTE -> new Step.Compute(ofItsSize(spec.cpuNanos()) / bursts, false);
      case READ_SOURCES ->
          partOf(places.sources(), spec.sources().filter(any -> burst == 0), false);
      case READ_HEADERS -> headers();
      case GROW -> grow();
      case LOAD_AGAIN -> again(false);
      case STORE_AGAIN -> again(true);
      case WRITE_OUTPUT ->
          partOf(places.output(), spec.output().filter(any -> burst == bursts - 1), true);
    };
  }

  /** What a process of mean size takes, for one of this size; the product may be beyond a long. */
  private long ofItsSize(long nanos) {
    return nanos / spec.pages() * pages + nanos % spec.pages() * pages / spec.pages();
  }

  private Step access(int vma, boolean stores, int[] which) {
    boolean own = vma == places.own();
    Step.Manner manner =
        new Step.Manner(stores, false, !own, own ? FIRST_STORES_TOGETHER : 1, false);
    return new Step.Access(vma, which, 0, which.length, manner, null);
  }

  /** All of the process's own part of an object, at once. */
  private Step partOf(Shared object, Optional<BuildSpec.Sources> due, boolean stores) {
    int share = due.map(BuildSpec.Sources::pages).orElse(0);
    int[] which = new int[Math.min(object.pages(), share)];
    Arrays.setAll(which, i -> (int) (((long) unit * share + i) % object.pages()));
    return access(object.vma(), stores, which);
  }

  /** Headers are read in the first half. */
  private Step headers() {
    int half = (bursts + 1) / 2;
    int due = (int) ((long) headerReads * Math.min(burst + 1, half) / half);
    int[] which = new int[due - headersRead];
    for (int i = 0; i < which.length; i++) {
      which[i] = shuffled(popularity.next(), places.headers().pages());
    }
    headersRead = due;
    return access(places.headers().vma(), false, which);
  }

  /** Spreads ranks over an object by a multiplication that keeps them apart. */
  private static int shuffled(int rank, int pages) {
    return (int) ((rank * 2_654_435_761L + 12_345) % pages);
  }

  private Step grow() {
    int due = (int) ((long) pages * (burst + 1) / bursts);
    int[] which = new int[due - used];
    for (int i = 0; i < which.length; i++) {
      which[i] = used + i;
    }
    used = due;
    return access(places.own(), true, which);
  }

  private Step again(boolean stores) {
    if (used == 0) { // it has more bursts than pages, and goes back later
      return access(places.own(), stores, new int[0]);
    }
    double share = stores ? spec.writes() : 1 - spec.writes();
    int due = (int) ((long) revisits * (burst + 1) / bursts);
    int visits = (int) Math.round((due - revisited) * share);
    if (stores) {
      revisited = due;
    }
    int run = Math.min(spec.run(), used);
    int[] which = new int[visits * run];
    int count = 0;
    int hot = (int) Math.max(1, Math.min(used, Math.round(spec.hotShare() * pages)));
    for (int visit = 0; visit < visits; visit++) {
      boolean toHot = random.nextDouble() < spec.hotRevisits();
      int first = random.nextBelow(toHot ? hot : used);
      for (int page = first; page < Math.min(first + run, used); page++) {
        which[count++] = page;
      }
    }
    return access(places.own(), stores, Arrays.copyOf(which, count));
  }
}
