package io.faultline.lab.advise;

import io.faultline.config.ExperimentReader;
import io.faultline.config.Observed;
import io.faultline.config.diagnosis.Diagnosis;
import io.faultline.config.pasted.AssumedWorkloads.Variant;
import io.faultline.config.pasted.Guess;
import io.faultline.lab.advise.RangeAnswer.Emulated;
import io.faultline.lab.compare.Scales;
import io.faultline.lab.runs.Runner;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Repeats the recommendation for a snapshot with other workloads that fit it, and gives the range.
 * The recommendation is withdrawn unless it helps all of them.
 *
 * @param trials those of the search
 */
record SnapshotRange(Subject subject, Diagnosis diagnosis, Trials trials, Runner runner) {

  private static final String INFERRED = "as inferred from the snapshot";

  Advice of(Advice searched) throws InterruptedException {
    Verdict found = Objects.requireNonNull(searched.verdict());
    List<Emulated> results = new ArrayList<>();
    if (found.overall() != null) {
      for (Variant variant : variants()) {
        results.add(emulated(variant, found.settings()));
      }
    }
    return answer(searched, found, results);
  }

  private List<Variant> variants() throws InterruptedException {
    List<Variant> variants = new ArrayList<>(List.of(new Variant(subject.reader(), INFERRED)));
    // The inferred workload stands for the usual guess.
    for (Guess guess : Guess.ALL.subList(1, Guess.ALL.size())) {
      Variant variant = SnapshotVariant.of(subject.reader(), guess);
      if (fits(variant)) {
        variants.add(variant);
      }
    }
    return variants;
  }

  /** A snapshot with one sample has no rates to agree with. */
  private boolean fits(Variant variant) throws InterruptedException {
    Observed observed = subject.observed().orElseThrow();
    Rates.Run run =
        runner.run(List.of(small(variant.reader()).asRun(Map.of())), Rates.Run::of).get(0);
    return observed.seconds() > 0 ? SelfCheck.of(observed, run).agrees() : run.kills().isEmpty();
  }

  private Trials small(ExperimentReader reader) {
    int divisor = trials.scales.search();
    return new Trials(reader, runner, trials.goal, trials.host, new Scales(divisor, divisor));
  }

  private Emulated emulated(Variant variant, List<String> settings) throws InterruptedException {
    ExperimentReader changed = variant.reader();
    for (String setting : settings) {
      changed = changed.set(setting);
    }
    Contrast contrast = new Contrast(trials, runs(variant.reader()), runs(changed));
    return Emulated.of(variant.description(), contrast, contrast.isTimed());
  }

  private List<Experience> runs(ExperimentReader reader) throws InterruptedException {
    return small(reader).run(List.of(Map.of()), Descent.SEEDS, RangeAdviser.SEEDS).get(0);
  }

  Advice answer(Advice searched, Verdict found, List<Emulated> results) {
    VerdictText words = new VerdictText(found);
    List<String> basis = basis(found, results);
    if (!results.stream().allMatch(Emulated::isHelped)) {
      List<String> findings = new ArrayList<>();
      findings.add(
          "The best candidate was %s. It does not help every workload that fits the snapshot."
              .formatted(VerdictText.settings(found.set(), false)));
      findings.addAll(diagnosis.remedy());
      Verdict.Outcome now = found.pressure().now();
      return searched
          .with(
              Verdict.unchanged(trials.stated, trials.goal, now.some(), now.full(), found.runs()),
              null)
          .answered(new RangeAnswer("Recommendation: none.", findings, basis, results));
    }
    List<String> findings = new ArrayList<>(words.kills());
    findings.addAll(RangeAnswer.gain(results));
    findings.addAll(words.subjects());
    if (!found.slower().isEmpty()) {
      findings.add("Slower in the inferred workload: " + String.join(", ", found.slower()) + ".");
    }
    findings.addAll(words.notes());
    findings.addAll(found.stress().sentences(!found.set().isEmpty()));
    findings.addAll(found.set().isEmpty() ? diagnosis.remedy() : List.of());
    return searched.answered(
        new RangeAnswer("Recommendation: " + words.recommendation(), findings, basis, results));
  }

  private List<String> basis(Verdict found, List<Emulated> results) {
    List<String> said = new ArrayList<>();
    if (found.runnerUp() != null) {
      said.add("Runner-up: " + VerdictText.settings(found.runnerUp().set(), false) + ".");
    }
    said.add(new VerdictText(found).machine());
    results.forEach(each -> said.add("Assumed workload: " + each.description() + "."));
    said.add(
        "The search took %s emulated runs %s. A snapshot does not show the order of the accesses, so measure the effect on the machine."
            .formatted(found.runs(), Scales.inWords(trials.scales.search())));
    return said;
  }
}
