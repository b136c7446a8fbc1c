package io.faultline.admin.diagnosis;

import io.faultline.config.Gauge;
import io.faultline.config.Reading;

/**
 * A status line of earlyoom that no kill has followed. The shares are from 0 to 1.
 *
 * @param available the share of available memory, as earlyoom computes it
 * @param memoryLimit the share of available memory at which it sends SIGTERM; NaN if not logged
 * @param swapLimit the same for free swap
 */
public record Waiting(
    Reading machine, KillReport.Time time, double available, double memoryLimit, double swapLimit) {
  /** Both limits, unless the options -m and -s change them. */
  private static final double USUAL_LIMIT = 0.1;

  /** Says why earlyoom has not killed, if only the free swap has kept it from doing so. */
  void explain(Finding finding) {
    Figures figures = new Figures(machine);
    double free = 1 - figures.get(Gauge.SWAP_USED) / figures.get(Gauge.SWAP_TOTAL);
    boolean logged = !Double.isNaN(memoryLimit);
    if (available <= (logged ? memoryLimit : USUAL_LIMIT)
        && free > (logged ? swapLimit : USUAL_LIMIT)) {
      finding
          .report(
              "earlyoom did not kill%s, because %s of swap was free."
                  .formatted(
                      time.text().isEmpty() ? "" : " at " + time.text(), Wording.percent(free)),
              "It needs both of its limits to be reached, which are %s of available memory and %s of free swap%s."
                  .formatted(
                      Wording.percent(logged ? memoryLimit : USUAL_LIMIT),
                      Wording.percent(logged ? swapLimit : USUAL_LIMIT),
                      logged ? "" : " by default"))
          .remedy("To let earlyoom kill whatever the free swap, start it with -s 100.");
    }
  }
}
