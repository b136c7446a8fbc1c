package io.faultline.config.diagnosis;

import io.faultline.config.Gauge;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Chooses the kill to explain, and counts the others. */
final class Kills {
  private static final int MOST_NAMES = 4;

  /** Two sizes of the same swap differ by at most this share. */
  private static final double ROUNDING = 0.2;

  private Kills() {}

  static Finding explain(Signs signs, WorstMoment moment, Finding ofReadings) {
    List<KillReport> kills = distinct(signs);
    List<Finding> findings =
        kills.stream().map(kill -> new KillRules(kill, moment).finding()).toList();
    int last = kills.size() - 1;
    // the kernel limits the rate of its reports, so the last kill of a burst may have no figures
    int chosen =
        IntStream.rangeClosed(0, last)
            .boxed()
            .max(
                Comparator.comparing((Integer i) -> findings.get(i).state.isTrouble())
                    .thenComparing(
                        i ->
                            figures(kills.get(i)) > 1 || !kills.get(i).details().reason().isEmpty())
                    .thenComparing(i -> i))
            .orElse(last);
    Finding finding = findings.get(chosen);
    if (ofReadings.state.isTrouble()
        && (signs.isOld(kills.get(chosen)) || hadOtherSwap(kills.get(chosen), moment.machine()))) {
      return ofReadings.say(
          "The log also has a kill from another time. " + kills.get(chosen).inWords(),
          count(kills));
    } else if ((!finding.state.isTrouble() || kills.get(chosen).isOnlyCounted())
        && ofReadings.state.isTrouble()) {
      return ofReadings.explains(kills.get(chosen)).say(kills.get(chosen).inWords(), count(kills));
    }
    finding.say(
        count(kills),
        chosen == last
            ? ""
            : "A later report has too few figures to explain. " + kills.get(last).inWords());
    findings.stream()
        .filter(
            other -> other.state.isTrouble() && other.state != finding.state && other.isCertain())
        .reduce((earlier, later) -> later)
        .ifPresent(other -> finding.say("Another kill had a different cause. " + other.cause()));
    return ofReadings.state.isTrouble() && ofReadings.state != finding.state
        ? finding.say("The other figures add a finding. " + ofReadings.cause())
        : finding;
  }

  private static boolean hadOtherSwap(KillReport kill, Figures machine) {
    double swap = machine.get(Gauge.SWAP_TOTAL);
    return kill.readings().stream()
        .anyMatch(
            then -> Math.abs(new Figures(then).get(Gauge.SWAP_TOTAL) - swap) > ROUNDING * swap);
  }

  /** Each kill once, in its most complete report, the oldest first. */
  private static List<KillReport> distinct(Signs signs) {
    List<KillReport> reports = signs.kills();
    int best = reports.stream().mapToInt(Kills::precision).max().orElse(0);
    Set<String> attributed =
        reports.stream()
            .filter(kill -> !isResult(kill))
            .map(KillReport::victim)
            .collect(Collectors.toCollection(TreeSet::new));
    Map<String, List<KillReport>> byKill =
        reports.stream()
            .filter(kill -> precision(kill) == best)
            .filter(kill -> !isResult(kill) || !attributed.contains(kill.victim()))
            .collect(
                Collectors.groupingBy(Kills::identity, LinkedHashMap::new, Collectors.toList()));
    // the journal stamps a line when it gets to read it, so the kernel's own time is preferred
    Comparator<KillReport> completeness =
        Comparator.comparingInt(Kills::figures).thenComparingDouble(kill -> -seconds(kill));
    return byKill.values().stream()
        .sorted(
            Comparator.comparingDouble(
                same -> same.stream().mapToDouble(signs::seconds).max().orElse(0)))
        .map(same -> Collections.max(same, completeness))
        .toList();
  }

  /** A unit's result only repeats the message that names the killer, if there is one. */
  private static boolean isResult(KillReport kill) {
    return kill.by() == KillReport.By.KERNEL_OR_OOMD;
  }

  /** systemd and the kubelet repeat a kill with fewer facts than the killer gives. */
  private static int precision(KillReport kill) {
    if (kill.isOnlyCounted()) {
      return kill.by() == KillReport.By.KERNEL ? 0 : 1;
    } else if (isResult(kill) || (kill.by() == KillReport.By.KERNEL && kill.pid() == 0)) {
      return kill.victim().isEmpty() ? 0 : 1;
    }
    return figures(kill) == 0 && kill.pid() == 0 && kill.details().reason().isEmpty() ? 2 : 3;
  }

  private static String identity(KillReport kill) {
    if (kill.pid() != 0) {
      return kill.pid() + " " + kill.victim();
    }
    // minutes and seconds are the same in every format and in nearly every time zone
    return kill.victim() + " " + (long) seconds(kill) % 3600 + kill.details().reason();
  }

  private static double seconds(KillReport kill) {
    return kill.details().time().seconds();
  }

  private static int figures(KillReport kill) {
    return kill.readings().stream().mapToInt(reading -> reading.values().size()).sum()
        + kill.occupants().size();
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
