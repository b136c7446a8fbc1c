package io.faultline.admin.advise;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.config.ExperimentReader;
import io.faultline.study.runs.Runner;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The search against all 336 combinations of four knobs; with {@code
 * -Dfaultline.test.all-knobs=true} against the 5400 of all but swappiness, which these machines
 * without files ignore.
 */
@Tag("descent")
class DescentCampaignTest {

  private static final List<Knob> KNOBS =
      Boolean.getBoolean("faultline.test.all-knobs")
          ? List.copyOf(EnumSet.complementOf(EnumSet.of(MachineKnob.SWAPPINESS)))
          : List.of(
              MachineKnob.COMPRESSION,
              MachineKnob.LRU,
              MachineKnob.PAGE_CLUSTER,
              MachineKnob.SWAPPINESS);

  @Test
  void nineOfTenVerdictsAreWithin3PercentOfTheBest() throws InterruptedException {
    List<Double> losses = new ArrayList<>();
    for (String device : List.of("nvme-pcie4", "hard-disk")) {
      losses.add(loss(device, "sequential", 1));
      losses.add(loss(device, "random", 1));
      losses.add(loss(device, "reverse", 0));
      losses.add(loss(device, "zipf, exponent = 0.9", 0.3));
      losses.add(loss(device, "partly-random, random-share = 0.2", 0.7));
    }
    assertThat(losses)
        .filteredOn(loss -> loss <= 0.03)
        .as("%s", losses)
        .hasSizeGreaterThanOrEqualTo(9);
  }

  /**
   * All are run with one seed; the verdict, and the best ten under which no seed has a kill, with
   * as many as the search has.
   */
  private static double loss(String device, String pattern, double incompressible)
      throws InterruptedException {
    String text =
        """
        kernel = "6.12", machine.memory = 4MiB, push-out = false
        devices.d.model = %s
        swap.a { device = d, size = 8MiB }
        processes.p.vmas.v { pages = 1200, incompressible = %s }
        processes.p.tasks.t { vma = v, passes = 2, think = 80us, burst = 16, pattern = %s }
        """
            .formatted(device, incompressible, pattern);
    Trials trials = trials(text);
    List<Map<Knob, String>> all = all(trials);
    double[] costs = trials.costs(all, 1);
    Iterator<Map<Knob, String>> ranked =
        IntStream.range(0, costs.length)
            .boxed()
            .sorted(Comparator.comparingDouble(i -> costs[i]))
            .map(all::get)
            .iterator();
    List<Map<Knob, String>> best = new ArrayList<>();
    while (best.size() < 10) {
      Map<Knob, String> next = ranked.next();
      List<Experience> runs = trials.run(List.of(next), 0, Descent.SEEDS).get(0);
      if (runs.stream().allMatch(run -> run.killed().isEmpty())) {
        best.add(next);
      }
    }
    Map<Knob, String> verdict = new Descent(trials(text), KNOBS).best();
    double found = trials.costs(List.of(verdict), Descent.SEEDS)[0];
    return Math.expm1(found - Arrays.stream(trials.costs(best, Descent.SEEDS)).min().orElseThrow());
  }

  /** The search has trials of its own: how far it goes depends on what they have cost. */
  private static Trials trials(String text) {
    return new Trials(
        ExperimentReader.text("known", text), new Runner(), Goal.FASTEST, Host.UNKNOWN);
  }

  private static List<Map<Knob, String>> all(Trials trials) {
    List<Map<Knob, String>> all = List.of(Map.of());
    for (Knob knob : KNOBS) {
      List<Map<Knob, String>> more = new ArrayList<>();
      for (Map<Knob, String> each : all) {
        List<String> values = trials.values(knob, each);
        if (values.isEmpty()) {
          more.add(each);
        }
        for (String value : values) {
          Map<Knob, String> turned = Knob.copy(each);
          turned.put(knob, value);
          more.add(turned);
        }
      }
      all = more;
    }
    return all;
  }
}
