package io.faultline.actors.machine;

import io.faultline.actors.observe.Vmstat;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.actors.virtualtime.VirtualRuntime;
import java.util.ArrayList;
import java.util.List;

/**
 * Samples of the placement in the measured phase: at most 128, at even times, further apart the
 * longer it lasts. To look at every page takes its time, so that a sample is left out where too
 * little has happened since the last.
 */
final class PlacementSamples {

  private static final int MOST = 128;
  private static final long FINEST_NANOS = 1 << 20;

  /** A sample needs one page to be swapped in or out for so many pages and slots that it visits. */
  private static final int VISITS_PER_SWAP = 4;

  private final MachineState machine;
  private final PlacementSurvey survey;
  private final long swapsBetween;
  private final List<PlacementReport.Sample> samples = new ArrayList<>();
  private long intervalNanos = FINEST_NANOS;
  private long from;
  private long nextAt = Long.MAX_VALUE;
  private long nextAfter;

  PlacementSamples(MachineState machine, PlacementSurvey survey) {
    this.machine = machine;
    this.survey = survey;
    long pages = machine.vmas.stream().mapToLong(vma -> vma.table().pages()).sum();
    for (int area = 0; area < machine.areas.size(); area++) {
      pages += machine.slots.areas().slots(area).size();
    }
    swapsBetween = 1 + pages / VISITS_PER_SWAP;
  }

  /** The measured phase begins. */
  void begin(VirtualRuntime runtime) {
    from = runtime.now();
    nextAt = from + intervalNanos;
    nextAfter = swaps() + swapsBetween;
    runtime.observeAt(nextAt);
  }

  /**
   * An instant has nothing left to do. Takes a sample if it is the last instant before the next
   * sampling time, and enough has happened.
   */
  void atRest(VirtualRuntime runtime) {
    long nextEvent = runtime.nextEventAt();
    if (nextEvent < nextAt || nextEvent == Long.MAX_VALUE) {
      return;
    }
    if (swaps() >= nextAfter) {
      sample();
    }
    nextAt += intervalNanos * (1 + (nextEvent - nextAt) / intervalNanos);
    runtime.observeAt(nextAt);
  }

  private void sample() {
    samples.add(new PlacementReport.Sample(nextAt - from, survey.whole()));
    nextAfter = swaps() + swapsBetween;
    if (samples.size() == MOST) {
      for (int i = MOST - 2; i >= 0; i -= 2) {
        samples.remove(i);
      }
      intervalNanos *= 2;
    }
  }

  /** Unlike the number of messages, this does not depend on whether steps are combined. */
  private long swaps() {
    Vmstat drives = machine.swapCache.vmstat();
    long pages = drives.get(VmstatItem.PSWPIN) + drives.get(VmstatItem.PSWPOUT);
    if (machine.zswap != null) {
      Vmstat pool = machine.zswap.vmstat();
      pages += pool.get(VmstatItem.ZSWPIN) + pool.get(VmstatItem.ZSWPOUT);
    }
    return pages;
  }

  /** The samples, with the beginning and the end. */
  List<PlacementReport.Sample> between(Placement start, Placement end, long now) {
    List<PlacementReport.Sample> all = new ArrayList<>();
    all.add(new PlacementReport.Sample(0, start));
    samples.stream().filter(sample -> sample.nanos() < now - from).forEach(all::add);
    all.add(new PlacementReport.Sample(now - from, end));
    return all;
  }
}
