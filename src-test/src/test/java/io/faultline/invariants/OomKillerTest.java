package io.faultline.invariants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.actors.workload.OomKiller.Victim;
import io.faultline.protocol.OomMessage.Killer;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which process the kernel kills. */
class OomKillerTest {

  /** The limit of 2000 pages is reached when {@code late} has 400 of its 500. */
  private static final String TREE =
      """
      kernel = "6.12"
      machine { cpus = 1, memory = 32MiB }
      init = none
      push-out = false
      groups { slice.memory-max = 8000KiB, pod.parent = slice, a.parent = pod, b.parent = pod }
      groups { c.parent = slice, other {} }
      """
          + process("large", "a", 1000, 0)
          + process("small", "b", 600, 0)
          + process("late", "c", 500, 50)
          + process("outside", "other", 1500, 0);

  private static final String SWAP =
      "devices.z { model = zram, compressor = lz4 }, swap.s { device = z, size = 16MiB }\n";

  private static final String THRASHING =
      """
      machine { cpus = 1, memory = 8MiB, lru = mglru, transparent-hugepage = false }
      init = none
      push-out = false
      groups.g {}
      """
          + SWAP
          + process("p", "g", 2400, 0);

  private static String process(String name, String group, int pages, int startMillis) {
    return ("processes.%s { group = %s, vmas.v.pages = %s, tasks.t { vma = v, start = %sms,"
            + " pattern = sequential, write = true, passes = 1 } }\n")
        .formatted(name, group, pages, startMillis);
  }

  private static MachineReport run(String hocon, String... settings) {
    return CheckedRun.mortal(CheckedRun.read(hocon + String.join("\n", settings)));
  }

  private static List<String> victims(String... settings) {
    return run(TREE, settings).killed().stream().map(Victim::process).toList();
  }

  @Test
  void aProcessThatIsKilledWhileItPopulatesLeavesNoPagesBehind() {
    MachineReport report =
        run(
            """
            kernel = "6.12", machine.memory = 4MiB, groups.g.memory-max = 256KiB, push-out = false
            processes.p { copies = 4, group = g, vmas.v { pages = 100, populate = true } }
            """);
    assertThat(report.killed()).hasSize(4);
    assertThat(report.memory().activeAnon() + report.memory().inactiveAnon()).isZero();
  }

  @Test
  void theLargestProcessBelowTheLimitDiesAndItsPageTablesCount() {
    Victim victim = run(TREE).killed().get(0);

    assertThat(victim.process()).isEqualTo("large");
    assertThat(victim.killer()).isEqualTo(Killer.CGROUP);
    assertThat(victim.cgroup()).isEqualTo("slice");
    assertThat(victim.memberOf()).isEqualTo("a");
    assertThat(victim.badness()).isEqualTo(1000 + 2);
  }

  @Test
  void aUnitOfAdjustmentWeighsAThousandthOfTheLimitAndTheLastOfEqualScoresDies() {
    assertThat(victims("processes.small.oom-score-adj = 199")).containsExactly("large");
    assertThat(victims("processes.small.oom-score-adj = 200")).containsExactly("small");
  }

  @Test
  void theSwapThatACgroupMayUseAddsToTheWeightOfTheAdjustment() {
    Victim victim =
        run(
                TREE + SWAP,
                "groups.slice.swap-max = 4000KiB",
                "processes.late.vmas.v.pages = 1500",
                "processes.small.oom-score-adj = 1000")
            .killed()
            .get(0);

    assertThat(victim.badness()).isEqualTo(600 + 2 + 3000);
  }

  @Test
  void theMachineChoosesAmongAllProcesses() {
    Victim victim =
        run(TREE, "groups.slice.memory-max = max", "machine.memory = 14MiB").killed().get(0);

    assertThat(victim.process()).isEqualTo("outside");
    assertThat(victim.killer()).isEqualTo(Killer.MACHINE);
  }

  @Test
  void aProcessWithoutMemoryCanBeChosenUnlessItHasExited() {
    String idle = process("idle", "c", 10, 900) + "processes.idle.oom-score-adj = 1000";

    assertThat(victims(idle)).containsExactly("idle", "large");
    assertThat(victims(idle, "processes.idle { exits = true, tasks.t.start = 0ms }"))
        .containsExactly("large");
  }

  @Tag("integration")
  @Test
  void aMappedTmpfsObjectCountsButOneThatIsWrittenByCallsDoesNot() {
    String object =
        """
        objects.o { group = other, pages = 800, populate = false }
        processes.small.tasks.u { object = o, pattern = sequential, write = true, passes = 1 }
        """;

    assertThat(victims(object, "processes.small.tasks.u.access = map")).containsExactly("small");
    assertThat(victims(object, "processes.small.tasks.u.access = file")).containsExactly("large");
  }

  @Test
  void theHighestOomGroupUpToTheLimitDiesAsAWhole() {
    MachineReport report =
        run(TREE, "groups.a.memory-oom-group = true", "groups.pod.memory-oom-group = true");

    assertThat(report.killed()).extracting(Victim::process).containsExactly("large", "small");
    assertThat(report.killed()).extracting(Victim::killedGroup).containsOnly("pod");
    assertThat(report.vmstat().get(VmstatItem.OOM_KILL)).isEqualTo(3);
  }

  @Test
  void anOomGroupAboveTheLimitHasNoEffect() {
    assertThat(
            victims(
                "groups.slice { memory-max = max, memory-oom-group = true }",
                "groups.pod.memory-max = 6000KiB"))
        .containsExactly("large");
  }

  @Test
  void anUnkillableProcessSurvivesItsOomGroup() {
    assertThat(
            victims(
                "groups.slice.memory-oom-group = true", "processes.large.oom-score-adj = -1000"))
        .containsExactly("small", "late");
  }

  @Test
  void theRunFailsIfEveryProcessIsUnkillable() {
    assertThatThrownBy(
            () ->
                victims(
                    "processes { large.oom-score-adj = -1000, small.oom-score-adj = -1000 }",
                    "processes.late.oom-score-adj = -1000"))
        .hasStackTraceContaining("every remaining process has oom-score-adj = -1000");
  }

  @Test
  void aKillDoesNotWaitForWritesThatHaveFilledSwap() {
    String slow = "devices.d.model = sd-card, swap.s { device = d, size = 128KiB }";

    Victim victim = run(TREE, slow, "processes.late.vmas.v.pages = 420").killed().get(0);

    assertThat(victim.why()).endsWith("swap was full");
  }

  @ParameterizedTest
  @ValueSource(strings = {"6.1", "6.12", "7.3"})
  void minTtlKillsAlthoughSwapIsFree(String release) {
    String kernel = "kernel = \"" + release + "\"";

    assertThat(run(THRASHING, kernel).killed()).isEmpty();
    assertThat(run(THRASHING, kernel, "machine.min-ttl-ms = 1000").killed())
        .extracting(Victim::killer)
        .containsExactly(Killer.MIN_TTL);
  }

  @Test
  void minTtlCountsFromTheBirthOfTheOldestGeneration() {
    String late = "kernel = \"6.12\", machine.min-ttl-ms = 1000, processes.p.tasks.t.start = 2s";

    List<Victim> killed = run(THRASHING, late, "processes.p.tasks.t.passes = 6").killed();

    assertThat(killed).extracting(Victim::killer).containsExactly(Killer.MIN_TTL);
    assertThat(killed.get(0).swappedPages()).isPositive();
  }

  @Test
  void minTtlDoesNotApplyToReclaimAtTheLimitOfACgroup() {
    String limited = "machine { memory = 32MiB, min-ttl-ms = 1000 }, groups.g.memory-max = 4MiB";

    assertThat(run(THRASHING, "kernel = \"6.12\"", limited).killed()).isEmpty();
  }
}
