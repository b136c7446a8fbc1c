package io.faultline.admin.advise.workload;

import io.faultline.admin.diagnosis.Diagnosis;
import io.faultline.admin.diagnosis.KillReport;
import io.faultline.admin.diagnosis.Shortage;
import io.faultline.admin.pasted.PastedFacts;
import io.faultline.config.Gauge;
import io.faultline.config.Occupant;
import io.faultline.config.Reading;
import java.util.List;
import java.util.Optional;

/**
 * What the programs held in the cgroup or the machine that ran short, in bytes. It is a lower bound
 * of their need.
 *
 * @param owned false if most of the machine's memory is anonymous, and belongs to no listed process
 */
public record ObservedUse(double memory, double swap, boolean owned) {

  /** A process can show a few swap entries even on a machine without swap. Chosen. */
  private static final long COUNTER_ERROR = 1 << 20;

  public static ObservedUse of(Diagnosis diagnosis) {
    Optional<Reading> cgroup =
        diagnosis.cgroup().filter(each -> Double.isFinite(Symptom.limit(each)));
    Reading scope = cgroup.orElse(diagnosis.machine());
    KillReport.By killer =
        cgroup.isPresent() ? KillReport.By.KERNEL_FOR_CGROUP : KillReport.By.KERNEL_FOR_MACHINE;
    List<Occupant> listed =
        diagnosis
            .kill()
            .filter(kill -> kill.by() == killer)
            .map(KillReport::occupants)
            .orElse(List.of());
    // The counters of a process are inexact, and forked processes share their swap slots.
    double largest = listed.stream().mapToDouble(Occupant::swapBytes).max().orElse(0);
    double swap = scope.get(Gauge.SWAP_USED).orElse(largest < COUNTER_ERROR ? 0 : largest);
    double anonymous = scope.get(Gauge.ANONYMOUS).orElse(0);
    double memory = anonymous + scope.get(Gauge.SHMEM).orElse(0);
    if (cgroup.isPresent()) {
      return new ObservedUse(Math.max(memory, Symptom.limit(scope)), swap, true);
    }
    if (scope.get(Gauge.ANONYMOUS).isEmpty() && scope.available().isPresent()) {
      memory = Math.max(0, scope.get(Gauge.TOTAL).orElse(0) - scope.available().orElseThrow());
    }
    if (scope.get(Gauge.ANONYMOUS).isEmpty()) {
      memory =
          Math.max(
              memory,
              diagnosis
                  .kill()
                  .map(
                      kill ->
                          kill.details()
                              .shortage()
                              .sizes()
                              .getOrDefault(Shortage.Size.LARGEST_OWN, 0.0))
                  .orElse(0.0));
    }
    double unowned = anonymous - listed.stream().mapToDouble(Occupant::residentBytes).sum();
    // A report without a table still lists its victim.
    boolean owned = listed.size() < 2 || unowned <= scope.get(Gauge.TOTAL).orElse(memory) / 2;
    return new ObservedUse(memory, swap, owned);
  }

  /** States the lower bound; empty if no amount is known. */
  public Optional<String> sentence() {
    if (memory == 0 || !owned) {
      return Optional.empty();
    }
    return Optional.of(
        "The programs need at least what was in use: "
            + PastedFacts.inWords((long) memory)
            + " of memory"
            + (swap > 0 ? " and " + PastedFacts.inWords((long) swap) + " of swap." : "."));
  }
}
