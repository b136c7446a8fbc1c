package io.faultline.admin.diagnosis;

import static io.faultline.admin.diagnosis.DistinctKills.figures;

import io.faultline.admin.diagnosis.LogTimes.Placed;
import io.faultline.config.Gauge;
import io.faultline.config.Occupant;
import io.faultline.config.Reading;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Chooses the kill to explain, and counts the others. */
final class Kills {
  private static final int MOST_NAMES = 4;

  /** Two sizes of the same swap differ by at most this share. */
  private static final double ROUNDING = 0.2;

  /** Kills within so many seconds belong to one shortage. Chosen, not measured. */
  private static final double BURST_SECONDS = 60;

  private Kills() {}

  static Finding explain(Signs signs, WorstMoment moment, Finding ofReadings) {
    List<Placed> placed = DistinctKills.of(signs);
    List<KillReport> kills = placed.stream().map(Placed::kill).toList();
    List<Finding> findings =
        kills.stream().map(kill -> new KillRules(kill, moment).finding()).toList();
    int last = kills.size() - 1;
    // the kernel limits the rate of its reports, so the last kill of a burst may have no figures
    int latest =
        IntStream.rangeClosed(startOfShortage(placed), last)
            .filter(i -> haveOneScope(kills.get(i), kills.get(last)))
            .boxed()
            .max(
                Comparator.comparing((Integer i) -> findings.get(i).state.isTrouble())
                    .thenComparing(
                        i ->
                            figures(kills.get(i)) > 1 || !kills.get(i).details().reason().isEmpty())
                    .thenComparing(i -> !placed.get(i).logged().collateral())
                    .thenComparing(i -> !cgroup(kills.get(i)).isEmpty())
                    .thenComparing(i -> i))
            .orElse(last);
    int chosen = startOfBurst(placed, findings.get(latest), latest, moment);
    Finding finding =
        chosen == latest
            ? findings.get(latest)
            : beside(kills.get(chosen), findings.get(latest), moment);
    if (ofReadings.state.isTrouble()
        && (placed.get(chosen).old() || hadOtherSwap(kills.get(chosen), moment.machine()))) {
      return ofReadings.report(
          "The log also has a kill from another time. " + kills.get(chosen).inWords(),
          count(kills));
    } else if ((!finding.state.isTrouble() || kills.get(chosen).isOnlyCounted())
        && ofReadings.state.isTrouble()) {
      return ofReadings
          .explains(kills.get(chosen))
          .report(
              kills.get(chosen).inWords(),
              "These figures are from another moment than the kill, whose cause may differ.",
              kills.get(chosen).details().shortage().contradiction().orElse(""),
              count(kills));
    }
    placed.get(chosen).logged().qualify(finding);
    finding.report(
        count(kills),
        latest == last || placed.get(last).logged().collateral()
            ? ""
            : "A later report has too few figures to explain. " + kills.get(last).inWords());
    findings.stream()
        .filter(
            other -> other.state.isTrouble() && other.state != finding.state && other.isCertain())
        .filter(other -> chosen == latest || other.state != State.OTHER_KILL)
        .reduce((earlier, later) -> later)
        .ifPresent(
            other ->
                finding.report(
                    (finding.state.isTrouble()
                            ? "Another kill had a different cause. "
                            : "An earlier kill has a known cause. ")
                        + other.cause()));
    return ofReadings.state.isTrouble() && ofReadings.state != finding.state
        ? finding.say("The figures from another moment add a finding. " + ofReadings.cause())
        : finding;
  }

  /** The first of the kills that lead up to the last one without a pause. */
  private static int startOfShortage(List<Placed> kills) {
    int first = kills.size() - 1;
    while (first > 0 && areClose(kills.get(first - 1), kills.get(first))) {
      first--;
    }
    return first;
  }

  private static boolean areClose(Placed earlier, Placed later) {
    return later.seconds() - earlier.seconds() <= BURST_SECONDS;
  }

  /** Whether nothing shows that two kills had different killers or limits. */
  private static boolean haveOneScope(KillReport kill, KillReport last) {
    // the order of statuses without a time says nothing
    boolean isStatus = last.pid() == 0 && last.details().time().equals(KillReport.Time.UNKNOWN);
    return isStatus
        || last.by() == KillReport.By.KERNEL
        || (kill.by() == last.by()
            && (cgroup(last).isEmpty() || cgroup(last).equals(cgroup(kill))));
  }

  private static String cgroup(KillReport kill) {
    return kill.readings().stream().map(Reading::cgroup).collect(Collectors.joining());
  }

  /**
   * While a large victim exits, the same shortage can take small ones. Their reports lack that
   * process, and may show its memory as free.
   */
  private static int startOfBurst(
      List<Placed> placed, Finding ofLatest, int latest, WorstMoment moment) {
    List<KillReport> kills = placed.stream().map(Placed::kill).toList();
    KillReport later = kills.get(latest);
    long remaining = Program.largest(later.occupants()).map(one -> bytes(one.sum())).orElse(0L);
    return IntStream.range(0, latest)
        .boxed()
        .filter(
            i ->
                kills.get(i).by() == later.by()
                    && later.by() != KillReport.By.KERNEL_FOR_CGROUP
                    && areClose(placed.get(i), placed.get(latest))
                    && victimBytes(kills.get(i)) > remaining)
        .max(Comparator.comparingLong(i -> victimBytes(kills.get(i))))
        .filter(
            i -> {
              State state = beside(kills.get(i), ofLatest, moment).state;
              return state == ofLatest.state
                  ? figures(kills.get(i)) > 1
                  : state.isTrouble()
                      && (ofLatest.state == State.OTHER_KILL
                          || ofLatest.diagnosis().hasMemoryLeft());
            })
        .orElse(latest);
  }

  /** Explains a kill with the sizes of memory and swap that another report of its burst has. */
  private static Finding beside(KillReport kill, Finding other, WorstMoment moment) {
    Figures machine =
        moment
            .machine()
            .filledFrom(new Figures(other.diagnosis().machine()), WorstMoment.SETTINGS::contains);
    return new KillRules(kill, new WorstMoment(List.of(List.of(machine.reading())))).finding();
  }

  private static long victimBytes(KillReport kill) {
    return kill.occupants().stream()
        .filter(one -> one.pid() == kill.pid())
        .mapToLong(Kills::bytes)
        .sum();
  }

  private static long bytes(Occupant one) {
    return one.residentBytes() + one.swapBytes();
  }

  private static boolean hadOtherSwap(KillReport kill, Figures machine) {
    double swap = machine.get(Gauge.SWAP_TOTAL);
    return kill.readings().stream()
        .anyMatch(
            then -> Math.abs(new Figures(then).get(Gauge.SWAP_TOTAL) - swap) > ROUNDING * swap);
  }

  private static String count(List<KillReport> kills) {
    List<String> victims =
        kills.stream().map(KillReport::victim).filter(name -> !name.isEmpty()).toList();
    List<String> names =
        new ArrayList<>(victims.stream().distinct().limit(MOST_NAMES + 1).toList());
    if (names.size() > MOST_NAMES) {
      names.set(MOST_NAMES, "others");
    }
    return victims.size() < 2
        ? ""
        : "The evidence has " + victims.size() + " kills, of " + Wording.list(names) + ".";
  }
}
