package io.faultline.study.compare;

import io.faultline.config.ConfigError;
import io.faultline.config.Experiment;
import io.faultline.study.compare.ScaledStudy.Answer;
import io.faultline.study.compare.ScaledStudy.Pair;
import io.faultline.study.compare.WorkloadRuns.Side;
import io.faultline.study.runs.Budget;
import io.faultline.study.runs.Ending;
import io.faultline.study.runs.Runner;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Chooses the sizes and the seeds of a {@link ScaledStudy}, so that it fits into a budget. A
 * <em>round</em> is one seed of every side. Each choice follows from the steps of the rounds so
 * far, so neither the host nor the cache changes it.
 */
final class BudgetedStudy {

  /** The rest of the budget is for starting up, and for the repeats of {@link NoiseWarnings}. */
  private static final double USABLE = 0.9;

  /** A size is chosen so that this many rounds fit, besides one round at the second size. */
  private static final int PLANNED_ROUNDS = 8;

  private static final int FEWEST_ROUNDS = 3;
  private static final int MOST_CHECK_ROUNDS = 3;

  /** One run has one core, so a longer one would outlast the whole budget. */
  private static final double LONGEST_RUN = 0.4;

  private final TimeBudget allowed;
  private final Budget budget;
  private final ScaledStudy study;
  private final Sampling most;

  /** Changes only between batches. */
  private final AtomicLong stepsOfRun = new AtomicLong();

  /** A size of which one round has been made, and the share of the budget that it took. */
  private record Pilot(ScaledSides runs, List<Side> sides, double cost) {}

  BudgetedStudy(ScaledStudy.Question question, Runner runner, TimeBudget allowed, Sampling most) {
    this.allowed = allowed;
    this.budget = new Budget(allowed.steps(), run -> stepsOfRun.get());
    this.study = new ScaledStudy(question, runner.spending(budget));
    this.most = most;
  }

  /** The share of the budget that is spent. Any thread may ask. */
  double shareSpent() {
    return Math.min(1, budget.shareSpent());
  }

  /**
   * Makes the runs, within {@link Runner#reusingRuntimes}.
   *
   * @param smallest the divisor of the first round
   * @param mayGrow whether a larger size is to be used if it fits
   * @throws ConfigError if the budget gives no answer
   */
  Answer measure(int smallest, boolean mayGrow) throws InterruptedException {
    Pilot pilot = firstRound(smallest);
    List<Pair> pairs = study.question.pairs(pilot.sides());
    stepsOfRun.set((long) (LONGEST_RUN * allowed.steps()));
    Search search = new Search(mayGrow ? grown(pilot) : pilot, pairs);
    Optional<MapLayout> layout = study.question.layout();
    List<Effect> effects =
        layout.isPresent()
            ? SequentialTest.run(search, new Cells(search, layout.get()), most.seeds())
            : SequentialTest.run(search);
    if (search.sides.stream().anyMatch(BudgetedStudy::wasStopped)) {
      throw noAnswer(search.divisor, true, LONGEST_RUN);
    }
    // A map shows which of its cells are open or have no value, and the others still hold.
    return checked(search, layout.isPresent() ? new ArrayList<>() : doubts(effects, search));
  }

  /** Makes the first round, and ends the study unless the fewest rounds fit. */
  private Pilot firstRound(int divisor) throws InterruptedException {
    int runs = study.question.combinations().size() * most.interleavings();
    if (fewestRounds() * budget.shareOfSetup(runs) > USABLE) {
      throw noAnswer(divisor, true, budget.shareOfSetup(runs));
    }
    stepsOfRun.set(allowed.steps() / 2 / runs);
    Pilot pilot = pilot(divisor);
    double spare = left() / fewestRounds() - pilot.cost();
    if (budget.stoppedRuns() > 0 && spare > 0) {
      // The sides differ in cost, so the long ones get what the others did not need.
      stepsOfRun.addAndGet((long) (spare * allowed.steps() / budget.stoppedRuns()));
      pilot = pilot(divisor);
    }
    boolean stopped = pilot.sides().stream().anyMatch(BudgetedStudy::wasStopped);
    if (stopped || left() < (fewestRounds() - 1) * pilot.cost()) {
      throw noAnswer(divisor, stopped, pilot.cost());
    }
    return pilot;
  }

  private Pilot pilot(int divisor) throws InterruptedException {
    double before = budget.shareSpent();
    ScaledSides runs = study.at(divisor);
    List<Side> sides = runs.measure(ScaledStudy.ALL, seeds(1), 1);
    return new Pilot(runs, sides, budget.shareSpent() - before);
  }

  /** The largest size that fits, if the cost of a round grows in proportion. */
  private Pilot grown(Pilot small) throws InterruptedException {
    int divisor = small.runs().divisor;
    double fullCost = small.cost() * divisor;
    int chosen = divisor;
    for (int next = divisor; next > 1; ) {
      next = (next + 1) / 2;
      double rounds =
          next == 1
              ? Math.min(most.seeds(), SequentialTest.FIRST_SEEDS)
              : Math.min(most.seeds(), PLANNED_ROUNDS)
                  + Scales.of(next).weight() * study.checkedShare();
      chosen = rounds * fullCost / next <= left() ? next : chosen;
    }
    if (chosen == divisor) {
      return small;
    }
    Pilot large = pilot(chosen);
    boolean fits =
        large.sides().stream().noneMatch(BudgetedStudy::wasStopped)
            && left() >= (fewestRounds() - 1) * large.cost();
    return fits ? large : small;
  }

  /** The rounds at the chosen size. */
  private final class Search implements SequentialTest.Study {

    private final Pilot pilot;
    private final List<Pair> pairs;
    private final int divisor;
    private final double spentBefore;
    private List<Side> sides;
    private int rounds = 1;
    private double spentOnRounds;

    Search(Pilot pilot, List<Pair> pairs) {
      this.pilot = pilot;
      this.pairs = pairs;
      this.divisor = pilot.runs().divisor;
      this.spentBefore = budget.shareSpent() - pilot.cost();
      this.sides = pilot.sides();
      this.spentOnRounds = budget.shareSpent() - spentBefore;
    }

    /** The mean cost of a round. */
    double cost() {
      return spentOnRounds / rounds;
    }

    /** The cost of a round at a second size. */
    double checkCost(int second) {
      return divisor == 1 ? 0 : cost() * divisor / second * study.checkedShare();
    }

    @Override
    public int affordable(int seeds) {
      double more = (left() - checkCost(Scales.of(divisor).confirmation())) / cost();
      // The first look matters more than the size of the check, which can be a smaller one.
      double least = seeds > 0 ? 0 : Math.min(SequentialTest.FIRST_SEEDS - 1, left() / cost());
      int all = rounds + (int) Math.max(more, Math.max(0, least));
      return Math.min(most.seeds(), Math.max(all, fewestRounds()));
    }

    @Override
    public List<Effect> look(int seeds, double shareOfLevel) throws InterruptedException {
      sides = measured(pilot.runs(), ScaledStudy.ALL, seeds, shareOfLevel);
      rounds = seeds;
      spentOnRounds = budget.shareSpent() - spentBefore;
      return ScaledStudy.effects(pairs, sides);
    }
  }

  /** Continues the rounds of a map cell by cell. */
  private final class Cells implements SequentialTest.Cells {

    private final Search search;
    private final MapLayout layout;

    /** The mean cost of a seed of each side, since the last look. */
    private final Map<Integer, Double> costs = new HashMap<>();

    Cells(Search search, MapLayout layout) {
      this.search = search;
      this.layout = layout;
    }

    @Override
    public List<Integer> neighbors(int cell) {
      return layout.neighbors(cell);
    }

    @Override
    public boolean affords(int[] seeds) {
      int[] wanted = ofSides(seeds);
      double cost = search.checkCost(Scales.of(search.divisor).confirmation());
      for (int side = 0; side < wanted.length; side++) {
        int more = wanted[side] - seedsOf(side);
        cost += more == 0 ? 0 : more * costs.computeIfAbsent(side, this::costOfSeed);
      }
      return cost <= left();
    }

    @Override
    public List<Effect> look(int[] seeds, double[] sharesOfLevel) throws InterruptedException {
      int[] wanted = ofSides(seeds);
      double[] shares = new double[wanted.length];
      Arrays.fill(shares, 1);
      for (int cell = 0; cell < seeds.length; cell++) {
        shares[search.pairs.get(cell).other()] = sharesOfLevel[cell];
      }
      search.sides = search.pilot.runs().measure(side -> seeds(wanted[side]), side -> shares[side]);
      costs.clear();
      return ScaledStudy.effects(search.pairs, search.sides);
    }

    /** A base has the most seeds of any of its cells. */
    private int[] ofSides(int[] ofCells) {
      int[] seeds = new int[search.sides.size()];
      for (int cell = 0; cell < ofCells.length; cell++) {
        Pair pair = search.pairs.get(cell);
        seeds[pair.other()] = ofCells[cell];
        seeds[pair.base()] = Math.max(seeds[pair.base()], ofCells[cell]);
      }
      return seeds;
    }

    private int seedsOf(int side) {
      return search.sides.get(side).runs().size() / most.interleavings();
    }

    private double costOfSeed(int side) {
      List<Experiment> made = search.pilot.runs().runs(side, seeds(seedsOf(side)));
      return made.stream().mapToDouble(budget::shareOf).sum() / seedsOf(side);
    }
  }

  private List<Side> measured(ScaledSides runs, IntPredicate which, int seeds, double shareOfLevel)
      throws InterruptedException {
    try {
      return runs.measure(which, seeds(seeds), shareOfLevel);
    } catch (Budget.Spent spent) {
      throw noAnswer(runs.divisor, true, LONGEST_RUN);
    }
  }

  /** Spends what is left on a second size, which is a smaller one only if no larger one fits. */
  private Answer checked(Search search, List<String> doubts) throws InterruptedException {
    int divisor = search.divisor;
    OptionalInt second =
        IntStream.of(Scales.of(divisor).confirmation(), (divisor + 1) / 2, 4 * divisor)
            .filter(each -> divisor > 1 && search.checkCost(each) < 1 - budget.shareSpent())
            .filter(this::leavesEnough)
            .findFirst();
    List<Side> checked = List.of();
    if (second.isPresent()) {
      int rounds = (int) Math.min(MOST_CHECK_ROUNDS, left() / search.checkCost(second.getAsInt()));
      checked =
          measured(study.at(second.getAsInt()), study.question::checks, Math.max(1, rounds), 1);
    }
    if (divisor > 1
        && (checked.isEmpty() || checked.stream().anyMatch(BudgetedStudy::wasStopped))) {
      checked = List.of();
      doubts.add("A check at a second size did not fit. Use a larger --budget.");
    }
    return study.answer(
        allowed.typed(),
        new Scales(divisor, second.orElse(divisor)),
        search.pairs,
        search.sides,
        checked,
        doubts);
  }

  private boolean leavesEnough(int divisor) {
    return study.question.combinations().stream()
        .allMatch(side -> divisor <= ScaleChoice.mostDivisor(side.experiment()));
  }

  private List<String> doubts(List<Effect> effects, Search search) {
    List<String> doubts = new ArrayList<>();
    long open = effects.stream().filter(SequentialTest::isOpen).count();
    if (open > 0) {
      doubts.add(
          "%s seeds do not settle %s. Use %s."
              .formatted(
                  search.rounds,
                  effects.size() == 1
                      ? "the verdict"
                      : open + " of " + effects.size() + " verdicts",
                  search.rounds == most.seeds() ? "more --seeds" : "a larger --budget"));
    }
    if (effects.stream().anyMatch(effect -> Double.isNaN(effect.change()))) {
      doubts.add("Some runs have no value, and the others would not be a fair sample.");
    }
    return doubts;
  }

  private ConfigError noAnswer(int divisor, boolean atLeast, double costOfRound) {
    return new ConfigError(
        "%s %s gives no answer, because one seed of all sides %s takes %s%s %% of it. Use %s %s%s, or a shorter workload."
            .formatted(
                TimeBudget.OPTION,
                allowed.typed(),
                Scales.inWords(divisor),
                atLeast ? "more than " : "about ",
                atLeast ? (long) (100 * costOfRound) : Math.round(100 * costOfRound),
                TimeBudget.OPTION,
                TimeBudget.covering(PLANNED_ROUNDS * costOfRound * allowed.steps()),
                atLeast ? " or more" : ""));
  }

  private static boolean wasStopped(Side side) {
    return side.runs().stream().anyMatch(run -> run.ending() == Ending.OVER_BUDGET);
  }

  private double left() {
    return USABLE - budget.shareSpent();
  }

  private int fewestRounds() {
    return Math.min(FEWEST_ROUNDS, most.seeds());
  }

  private Sampling seeds(int count) {
    return new Sampling(count, most.interleavings());
  }
}
