package io.faultline.readahead;

import static io.faultline.testkit.RunAssert.assertThatRun;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.actors.machine.DetachedReadahead;
import io.faultline.actors.readahead.ReadaheadHeuristic;
import io.faultline.actors.readahead.ReadaheadState;
import io.faultline.config.ConfigError;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.config.FormerDefaults;
import io.faultline.protocol.SlotHolder;
import io.faultline.protocol.SwapEntry;
import io.faultline.testkit.RunAssert;
import io.faultline.testkit.Scenario;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The heuristic and the scope that an experiment selects also serve shared memory. */
public class SelectedOnTmpfsTest {

  /** Tasks and objects are numbered by their names. */
  private static final String SHARED =
      """
      kernel = "6.12.48", order = names, machine { cpus = 4, initial-readahead = cold }
      devices.d { model = nvme, spread = 0 }
      swap.s { device = d, size = 16MiB }
      objects { x.pages = 256, y.pages = 256 }
      processes.a.tasks {
        t0 { object = x, access = map, pattern = sequential }
        t1 { object = y, access = map, pattern = random, accesses = 100 }
      }
      processes.b.tasks.t2 { object = x, access = map, pattern = random, accesses = 100 }
      """;

  /** Always reads the largest window. */
  public static final class Always implements ReadaheadHeuristic {
    @Override
    public int window(ReadaheadState state, long position, int pageCluster) {
      return 1 << pageCluster;
    }
  }

  private static ExperimentReader shared(String settings) {
    return ExperimentReader.text("shared", SHARED + settings);
  }

  @Test
  void aClassChoosesEveryWindowOfSharedMemory() {
    Scenario scenario = Scenario.text(SHARED).decidedBy(Always.class);

    assertThatRun(scenario).keepsInvariants().windows("a.t1").containsOnlyKeys(8);
    assertThatRun(scenario.set(FormerDefaults.SELECTED)).windows("a.t1").containsKey(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"leap", "dickins-2012-10", "dickins-2012-11", "khlebnikov-2012"})
  void thePlacementOfPrivateMemoryMakesNoDifference(String algorithm) {
    Scenario scenario =
        Scenario.text(
            SHARED + "processes.a.vmas.heap.pages = 1, readahead.algorithm = " + algorithm);
    RunAssert bySlots = assertThatRun(scenario.set("readahead.placement=slots"));

    assertThatRun(scenario)
        .keepsInvariants()
        .windows("a.t0")
        .isEqualTo(bySlots.windows("a.t0").actual());
  }

  /** This is how a recording asks, so it also covers readahead on the host. */
  @ParameterizedTest
  @CsvSource({
    "readahead = kernel, true, true",
    "readahead = vma, true, true",
    "readahead.scope = global, true, true",
    "readahead.scope = process, true, false",
    "readahead.scope = anon-vma, false, true",
    "readahead.scope = vma, false, false",
    "readahead.scope = task, false, false",
    "'readahead { scope = process, placement = slots }', true, false",
    "'readahead.scope = process, defaults-of = 0.6', true, true"
  })
  void theScopeDecidesWhoSpendsTheHits(String setting, boolean sameProcess, boolean sameObject) {
    Experiment experiment = shared(setting).read();

    assertThat(List.of(spendsHits(experiment, 1, 1), spendsHits(experiment, 2, 0)))
        .containsExactly(sameProcess, sameObject);
    assertThat(spendsHits(experiment, 0, 0)).isTrue();
    assertThat(ExperimentReader.text("shared", experiment.render()).read()).isEqualTo(experiment);
    assertThatRun(Scenario.text(SHARED + setting)).keepsInvariants();
  }

  private static boolean spendsHits(Experiment experiment, int task, int object) {
    DetachedReadahead readahead = new DetachedReadahead(experiment);
    readahead.hit(fault(0, 0, 10), true);
    return !readahead.miss(fault(task, object, 100), 4096).offsets().isEmpty();
  }

  private static DetachedReadahead.Fault fault(int task, int object, int page) {
    return new DetachedReadahead.Fault(
        task, 0, object, page, SwapEntry.of(0, page), SlotHolder.DEVICE, 0);
  }

  @ParameterizedTest
  @CsvSource({
    "readahead.algorithm = li-2012, has no anon_vma",
    "'readahead.algorithm = leap, kernel = \"7.3.11\", devices.d = null, devices.d.model = zram', skip readahead",
    "'readahead.scope = task, kernel = \"7.3.11\", devices.d = null, devices.d.model = zram', skip readahead"
  })
  void aChoiceThatNoMissCanUseIsRefused(String settings, String cause) {
    assertThatThrownBy(() -> shared(settings).read())
        .isInstanceOf(ConfigError.class)
        .hasMessageContainingAll("cannot apply", cause)
        .hasMessageNotContaining("\n");

    Experiment stored = FormerDefaults.ofStored(shared(settings)).read();
    assertThat(ExperimentReader.text("shared", stored.render()).read()).isEqualTo(stored);
  }

  @Test
  void zramAsksTheHeuristicOnKernelsThatReadTmpfsAheadThere() {
    assertThatRun(
            Scenario.text(SHARED + "devices.d = null, devices.d.model = zram")
                .decidedBy(Always.class))
        .windows("a.t1")
        .containsOnlyKeys(8);
  }
}
