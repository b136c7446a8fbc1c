package io.faultline.study.hunt;

import io.faultline.config.pattern.SplitMix64;
import io.faultline.study.runs.Runner;
import io.faultline.study.runs.StudyListener;
import io.faultline.study.search.Exploration;
import io.faultline.study.search.Search;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Screens workloads, and then investigates the leads of each cause. Every cause gets the same
 * attention, so a frequent one does not hide the others.
 */
final class Hunt implements Exploration<KernelWorkload> {

  static final int LARGER = 4;

  private static final int MOST_CANDIDATES = 4;

  private final HuntSettings settings;
  private final KernelRange range;
  private final Runner runner;
  private final HuntLog log;
  private final Map<KernelWorkload, Screening> ofParts = new HashMap<>();

  Hunt(HuntSettings settings, KernelRange range, Runner runner, HuntLog log) {
    this.settings = settings;
    this.range = range;
    this.runner = runner;
    this.log = log;
  }

  /** Screens only the random workloads with these indexes. */
  void runPart(List<Integer> indexes, StudyListener listener) throws InterruptedException {
    int done = log.size();
    try (var progress =
        listener.count("workloads", indexes.size() - done, () -> log.size() - done)) {
      tryOnce(
          Search.Phase.DRAWN,
          indexes.stream().skip(done).map(index -> drawnAt(settings.search(), index)).toList());
    }
  }

  /** Searches to the end. It does not repeat what the parts have screened. */
  void run(List<Screening> parts, StudyListener listener) throws InterruptedException {
    parts.forEach(screening -> ofParts.put(screening.workload(), screening));
    int workloads = settings.search().tried();
    int screened = log.size();
    if (screened < workloads) {
      try (var progress =
          listener.count("workloads", workloads - screened, () -> log.size() - screened)) {
        explore(settings.search());
      }
    }
    int done = log.size();
    List<List<HuntLog.Case>> open =
        log.cases(workloads).values().stream().skip(done - workloads).toList();
    try (var progress = listener.count("suspects", open.size(), () -> log.size() - done)) {
      log.addAll(
          open,
          runner,
          (number, cases) ->
              new HuntLog.Entry(number, null, cases.get(0).lead().subject(), confirmed(cases)));
    }
  }

  private @Nullable Regression confirmed(List<HuntLog.Case> cases) throws InterruptedException {
    List<Investigation> candidates =
        mostPromising(cases).stream()
            .map(each -> new Investigation(each, settings.search().seeds(), range, runner))
            .toList();
    return CaseChoice.among(candidates).orElse(null);
  }

  /**
   * Ranks a few cases by the loss that a larger copy also has, because a single sleep can dominate
   * a small run. Only a kill is pursued without that.
   */
  private List<HuntLog.Case> mostPromising(List<HuntLog.Case> cases) throws InterruptedException {
    List<HuntLog.Case> lasting = new ArrayList<>();
    int candidates = Math.min(MOST_CANDIDATES, cases.size());
    for (int i = 0; i < candidates; i++) {
      // The largest losses are often mutations of one workload, so the candidates are spread out.
      HuntLog.Case next = cases.get(i * cases.size() / candidates);
      Lead lead = next.lead();
      double size =
          Math.min(
              lead.size(),
              range.blame(lead).roughSize(range.runs(next.workload().text(LARGER), runner)));
      if (size > 0 || lead.kind() == LossKind.KILLS) {
        lasting.add(
            new HuntLog.Case(
                new Lead(lead.kernel(), lead.cause(), lead.kind(), size), next.workload()));
      }
    }
    return lasting.stream().sorted(HuntLog.Case.LARGEST_FIRST).toList();
  }

  @Override
  public KernelWorkload drawn(SplitMix64 random) {
    return KernelWorkload.drawn(random);
  }

  @Override
  public KernelWorkload mutated(KernelWorkload parent, SplitMix64 random) {
    return parent.mutated(random);
  }

  @Override
  public List<KernelWorkload> tried() {
    return log.screenings().stream().map(Screening::workload).toList();
  }

  @Override
  public List<KernelWorkload> parents(int count) {
    return log.cases(count).values().stream().map(cases -> cases.get(0).workload()).toList();
  }

  @Override
  public void tryOnce(Search.Phase phase, List<KernelWorkload> batch) throws InterruptedException {
    log.addAll(
        batch,
        runner,
        (number, workload) -> new HuntLog.Entry(number, screening(workload), null, null));
  }

  private Screening screening(KernelWorkload workload) throws InterruptedException {
    Screening known = ofParts.get(workload);
    return known != null ? known : new Screener(workload, range, runner).screen(settings.kinds());
  }
}
