package io.faultline.sweep;

import java.util.BitSet;
import java.util.List;

/**
 * Gives the runs of a sweep their numbers in a later form of it. Journals store it.
 *
 * @param dimensions the axes, the seeds and the interleavings; the last varies fastest
 */
public record Renumbering(List<Dimension> dimensions) {

  /** Stands for a value or a run that the later sweep lacks. */
  public static final int GONE = -1;

  /** Copies the list. */
  public Renumbering {
    dimensions = List.copyOf(dimensions);
  }

  /**
   * One list of values.
   *
   * @param size how many the later sweep has
   * @param places the later index of each earlier value, or {@link #GONE}
   */
  public record Dimension(int size, List<Integer> places) {

    /** Copies the list. */
    public Dimension {
      places = List.copyOf(places);
    }
  }

  /** The later number of a run, or {@link #GONE}. */
  public int of(int point) {
    int rest = point;
    int number = 0;
    int stride = 1;
    for (int i = dimensions.size() - 1; i >= 0; i--) {
      List<Integer> places = dimensions.get(i).places();
      int place = places.get(rest % places.size());
      if (place == GONE) {
        return GONE;
      }
      rest /= places.size();
      number += place * stride;
      stride *= dimensions.get(i).size();
    }
    return number;
  }

  /** The later numbers of those runs that have one. */
  public BitSet of(BitSet points) {
    BitSet later = new BitSet();
    points.stream().map(this::of).filter(point -> point != GONE).forEach(later::set);
    return later;
  }
}
