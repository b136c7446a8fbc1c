package io.faultline.admin.advise;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.study.output.ResultDirectory;
import io.faultline.study.runs.Runner;
import io.faultline.validation.record.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The knobs of the goal {@code responsive}, and their commands on made-up machines. */
@DisabledOnOs(OS.WINDOWS)
@Tag("integration")
class GoalCommandsTest {

  private static final String OOMD =
      "groups.app.ManagedOOMMemoryPressure = kill, systemd-oomd.ManagedOOMSwap = kill";

  private FakeMachine machine;
  private Map<String, String> before;

  @BeforeEach
  void makeUpAMachine(@TempDir Path root) throws IOException {
    machine = FakeMachine.in(root);
    Files.createDirectories(root.resolve("var"));
    machine
        .withProcess(
            9,
            "kubelet --config /var/lib/kubelet/config.yaml --config-dir=." + KubeletKnob.DIRECTORY)
        .with(KubeletKnob.DIRECTORY + "/10-pods.conf", "maxPods: 50")
        .with("var/lib/kubelet/config.yaml", "failSwapOn: false");
    before = machine.state();
  }

  private record Advice(Experiment advised, Commands commands) {}

  /** Sets knobs, which are given by their words, in a bundled scenario. */
  private static Advice advice(
      String scenario, String more, Map<String, String> paths, Map<String, String> values) {
    ExperimentReader reader = Setting.apply(ExperimentReader.of(scenario), more);
    Goal goal = GoalChoice.of(null, null, null).goal(scenario, reader.read());
    Trials trials = new Trials(reader, new Runner(), goal, Host.UNKNOWN);
    Map<Knob, String> turned = new HashMap<>();
    for (Knob knob : ResponsiveKnobs.of(goal, new Units(trials.stated, paths))) {
      if (values.containsKey(knob.word())) {
        turned.put(knob, values.get(knob.word()));
      }
    }
    Experiment advised = trials.experiment(turned);
    assertThat(turned).hasSameSizeAs(values);
    turned.forEach((knob, value) -> assertThat(knob.in(advised)).isEqualTo(value));
    assertThat(Setting.apply(reader, String.join(", ", trials.settings(turned))).read())
        .as("what --verify records")
        .isEqualTo(advised);
    return new Advice(advised, Commands.of(turned, trials.stated, advised, Host.UNKNOWN));
  }

  private static Commands desktop(String more, Map<String, String> values) {
    return advice("desktop-and-leak", more, Map.of(), values).commands;
  }

  private void undoes(Commands commands) throws Exception {
    assertThat(machine.run(commands.undo())).isEmpty();
    assertThat(machine.state()).isEqualTo(before);
  }

  @Test
  void protectionIsGivenToEveryAncestorOnTopOfWhatSiblingsHave() throws Exception {
    Advice advice =
        advice(
            "desktop-and-leak",
            "groups.app.memory-low = 8MiB",
            Map.of(),
            Map.of("memory.low of session", "50%"));
    assertThat(CgroupKnob.spec("user", advice.advised).protection().lowPages()).isEqualTo(6144);

    assertThat(machine.run(advice.commands.tryNow())).isEmpty();
    assertThat(
            List.of(
                "systemd/system/user.slice",
                "systemd/system/user-1000.slice",
                "systemd/system/user@1000.service",
                "user/1000/systemd/user/session.slice"))
        .map(
            unit ->
                machine
                    .read("run/" + unit + ".d/zz-faultline-MemoryLow.trial.conf")
                    .replaceFirst(".*\n", ""))
        .containsExactly("MemoryLow=75%", "MemoryLow=50%", "MemoryLow=50%", "MemoryLow=50%");
    assertThat(machine.run(advice.commands.persist())).isEmpty();
    assertThat(machine.read("etc/systemd/system/user@1000.service.d/zz-faultline-MemoryLow.conf"))
        .isEqualTo("[Service]\nMemoryLow=50%");
    assertThat(
            machine.read(
                "home/me/.config/systemd/user/session.slice.d/zz-faultline-MemoryLow.conf"))
        .isEqualTo("[Slice]\nMemoryLow=50%");
    undoes(advice.commands);
    assertThat(machine.root().resolve("run/systemd/system")).doesNotExist();
  }

  @Test
  void aPathThatTheUserGivesReplacesTheGuessAndStaysText() throws Exception {
    Commands commands =
        advice(
                "desktop-and-leak",
                "groups.session.memory-high = 8MiB",
                Map.of("app", "/a\\x2db.slice/c\\x2dd.scope"),
                Map.of("memory.high of app", "25%", "memory.high of session", "max"))
            .commands;
    assertThat(commands.introduction())
        .contains("is a scope", "cgroup session is")
        .doesNotContain("cgroup app is");
    assertThat(commands.steps().text()).contains("MemoryHigh=infinity");
    machine.run(commands.tryNow());
    assertThat(machine.run(commands.persist())).contains("c\\x2dd.scope is a scope");
    assertThat(
            machine.read("run/systemd/system/c\\x2dd.scope.d/zz-faultline-MemoryHigh.trial.conf"))
        .isEqualTo("[Scope]\nMemoryHigh=25%");
    undoes(commands);
  }

  @Test
  void cgroupsBecomeSlicesAndServices() {
    Experiment nested =
        Setting.apply(
                ExperimentReader.of("squeeze-a-service"),
                "groups { my-work {}, web.parent = my-work, cache.parent = web, db {} }")
            .read();
    Units units = new Units(nested, Map.of());
    assertThat(units.of("db").path()).isEqualTo("/system.slice/db.service");
    assertThat(units.of("cache").path())
        .isEqualTo("/my\\x2dwork.slice/my\\x2dwork-web.slice/cache.service");
    assertThatThrownBy(() -> new Units(nested, Map.of("db", "/a.slice; reboot")))
        .hasMessageContaining("must be that of a cgroup");
  }

  @Test
  void theThresholdsOfOomdGoToTheUnitAndToItsOwnConfiguration() throws Exception {
    Commands commands =
        desktop(
            OOMD,
            Map.of(
                "ManagedOOMMemoryPressureLimit of app", "30%",
                "DefaultMemoryPressureDurationSec", "2s",
                "SwapUsedLimit", "50%"));
    String limit = "systemd/user/app.slice.d/zz-faultline-ManagedOOMMemoryPressureLimit";
    String swap = "systemd/oomd.conf.d/zz-faultline-SwapUsedLimit";

    assertThat(machine.run(commands.tryNow())).isEmpty();
    assertThat(machine.state()).isEqualTo(before);
    assertThat(machine.read("calls")).contains("daemon-reload", "try-restart systemd-oomd");
    machine.run(commands.persist());
    List<String> files =
        List.of(
            "run/user/1000/" + limit + Unit.TRIAL,
            "home/me/.config/" + limit + ".conf",
            "run/" + swap + Unit.TRIAL,
            "etc/" + swap + ".conf");
    assertThat(files.subList(0, 2))
        .map(machine::read)
        .containsOnly("[Slice]\nManagedOOMMemoryPressureLimit=30%");
    assertThat(files.subList(2, 4)).map(machine::read).containsOnly("[OOM]\nSwapUsedLimit=50%");
    undoes(commands);
    assertThat(files).map(machine::read).containsOnly("");
  }

  @Test
  void moreSwapIsAFileForTheDifference() throws Exception {
    Commands commands = desktop("", Map.of("swap on drives", "100%"));
    assertThat(machine.run(commands.tryNow())).isEmpty();
    assertThat(machine.run(commands.persist())).isEmpty();
    assertThat(machine.read("calls"))
        .containsOnlyOnce("fallocate --length 4194304K")
        .doesNotContain("swapoff");
    assertThat(machine.state().values()).anyMatch(text -> text.contains("Wants=var-faultline."));
    undoes(commands);
  }

  @Test
  void lessSwapReplacesTheOtherAreasOnlyIfTheirPagesFit() throws Exception {
    Commands commands = desktop("", Map.of("swap on drives", "12.5%"));
    machine.with("units", "dev-sda2.swap\ndev-zram0.swap");
    assertThat(machine.run(commands.tryNow())).isEmpty();
    assertThat(machine.read("proc/swaps")).contains("faultline").doesNotContain("sda2");
    machine.run(commands.persist());
    assertThat(machine.state().keySet())
        .anyMatch(file -> file.contains("dev-sda2.swap.d"))
        .noneMatch(file -> file.contains("dev-zram0"));
    assertThat(machine.run(commands.undo())).isEmpty();
    assertThat(machine.read("calls"))
        .containsSubsequence(
            "--length 1048576K",
            "swapon ./var",
            "swapoff /dev/sda2",
            "start dev-sda2.swap",
            "swapoff ./var");
    assertThat(machine.read("proc/swaps")).contains("sda2").doesNotContain("faultline");

    machine.with("proc/swaps", FakeMachine.SWAPS + "/dev/sda2 partition 8388604 4000000 -2");
    assertThat(machine.refuses(commands.tryNow())).contains("too many pages");
  }

  @ParameterizedTest
  @CsvSource({"timeout-list-unit-files", "timeout-show"})
  void aTimeoutOfSystemdIsNotTakenForAnAreaWithoutAUnit(String timeout) throws Exception {
    Commands commands = desktop("", Map.of("swap on drives", "12.5%"));
    machine.with("units", "dev-sda2.swap").with(timeout, "");
    assertThat(machine.refuses(commands.tryNow())).contains("systemd has not answered");
    assertThat(machine.read("calls")).doesNotContain("swapoff /dev/sda2");
    machine.without(timeout).run(commands.tryNow());
    machine.with("timeout-show", "");
    assertThat(machine.refuses(commands.undo())).contains("systemd has not answered");
    machine.without("timeout-show").run(commands.undo());
    assertThat(machine.read("proc/swaps")).contains("sda2").doesNotContain("faultline");
  }

  @ParameterizedTest
  @CsvSource({
    "type-sda2, crypt, is encrypted",
    "no-swapon, , does not accept the swap file",
    "disk, sda1 100000000 0 11000000, less than a tenth"
  })
  void withoutItsSwapFileNoOtherAreaIsTurnedOff(String file, String text, String message)
      throws Exception {
    Commands commands = desktop("", Map.of("swap on drives", "12.5%"));
    machine.with("units", "dev-sda2.swap").with(file, text);
    assertThat(machine.refuses(commands.tryNow())).contains(message);
    assertThat(machine.refuses(commands.persist())).contains(message);
    assertThat(machine.state()).isEqualTo(before);
  }

  @Test
  void theProtectionOfAnAncestorIsNeverLowered() throws Exception {
    machine.with("sys/fs/cgroup/user.slice/memory.low", "4294967296");
    assertThat(machine.refuses(desktop("", Map.of("memory.low of session", "25%")).tryNow()))
        .contains("would lower the memory.low of /user.slice");
  }

  @Test
  void aKubeletIsNotRestartedIntoAConfigurationThatItRefuses() throws Exception {
    Commands commands =
        advice("pod-with-swap", "", Map.of(), Map.of("memorySwap.swapBehavior", "LimitedSwap"))
            .commands;
    machine.withProcess(9, "kubelet").with("var/lib/kubelet/config.yaml", "# failSwapOn: false");
    assertThat(machine.refuses(commands.tryNow())).contains("not running with --config-dir");
    assertThat(machine.run(commands.undo())).contains("was not restarted");
    assertThat(machine.read("calls")).doesNotContain("restart");
  }

  @Test
  void aUnitThatIsMissingElsewhereOrOutrankedIsRefused() throws Exception {
    Commands commands = desktop("", Map.of("memory.high of app", "25%"));
    machine.with("units", "# /etc/zzz.conf\nMemoryHigh=1G");
    assertThat(machine.refuses(commands.tryNow())).contains("/etc/zzz.conf also sets MemoryHigh");
    machine.with("control-group", "/other.slice/app.slice");
    assertThat(machine.refuses(commands.persist())).contains("is in /other.slice/app.slice");
    machine.with("load-state", "not-found");
    assertThat(machine.refuses(commands.persist())).contains("app.slice is not loaded");
    assertThat(machine.state()).isEqualTo(before);
  }

  @Test
  void aPodIsChangedAfterTheKubeletAndGetsItsOwnValueBack() throws Exception {
    Advice advice =
        advice(
            "pod-with-swap",
            "",
            Map.of(),
            Map.of(
                "memorySwap.swapBehavior", "LimitedSwap",
                "evictionHard.memory.available", "5%",
                "requests.memory of web", "12.5%"));
    assertThat(CgroupKnob.spec("web", advice.advised).limits().swapMaxPages())
        .isBetween(2040L, 2048L);
    ResultDirectory.at("target/kubernetes-scripts")
        .write(advice.commands.scripts()); // for ShellCheck in CI

    assertThat(machine.run(advice.commands.tryNow())).isEmpty();
    assertThat(machine.read("calls"))
        .containsSubsequence("restart kubelet", "--containers web --requests memory=1048576Ki");
    assertThat(machine.read(KubeletKnob.DIRECTORY + "/zz-faultline-memorySwap.conf"))
        .endsWith("failSwapOn: false\nmemorySwap:\n  swapBehavior: LimitedSwap");
    assertThat(machine.read(KubeletKnob.DIRECTORY + "/zz-faultline-evictionHard.conf"))
        .endsWith("evictionHard:\n  memory.available: \"5%\"");
    assertThat(machine.run(advice.commands.persist())).isEmpty();
    undoes(advice.commands);
    assertThat(machine.read("calls")).contains("--requests=memory=512Mi");
  }

  @Test
  void aKubeletWhoseCommandLineOutranksTheNewFileIsNotRestarted() throws Exception {
    Commands commands =
        advice("pod-with-swap", "", Map.of(), Map.of("memorySwap.swapBehavior", "LimitedSwap"))
            .commands;
    machine.withProcess(9, "kubelet --fail-swap-on=true --config-dir=." + KubeletKnob.DIRECTORY);
    assertThat(machine.refuses(commands.tryNow())).contains("--fail-swap-on");
    assertThat(machine.read("calls")).doesNotContain("restart");
  }
}
