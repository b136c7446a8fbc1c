package io.faultline.admin.advise;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.study.output.ShellScript;
import java.io.IOException;
import java.nio.file.Path;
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

/** The checks with which the scripts protect a kubelet, GPU jobs and containers. */
@DisabledOnOs(OS.WINDOWS)
@Tag("integration")
class ScriptGuardsTest {

  private FakeMachine machine;

  @BeforeEach
  void makeUpAMachine(@TempDir Path root) throws IOException {
    machine = FakeMachine.in(root);
  }

  private static List<String> script(String command) {
    return List.of(ShellScript.of("0", List.of(command), ""));
  }

  private Commands zram() {
    Trials trials = machine.trials();
    Map<Knob, String> turned = Map.of(MachineKnob.COMPRESSION, "zram with lz4");
    return Commands.of(turned, trials.stated, trials.experiment(turned), trials.host);
  }

  /** A semicolon stands for a line break. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      false | kubelet | failSwapOn: false | ''
      true  | journalctl -u kubelet | '' | ''
      false | /hyperkube kubelet | '' | ''
      true  | /usr/bin/kubelet --config /k | ---;a: 1;failSwapOn: false # why | ''
      true  | kubelet --config=k | {"a":{"b":{}},"failSwapOn":false} | ''
      true  | kubelet --config=/k | {;  "failSwapOn":;  false,;  "a": 1;} | ''
      false | kubelet --config=/k | {"kind": "KubeletConfiguration"} | ''
      false | kubelet --config=/k | {"a":{"b":1,"failSwapOn":false}} | ''
      false | kubelet --config=/k | memorySwap:;  failSwapOn: false | ''
      false | kubelet --config=/k | a: 1 # failSwapOn: false | ''
      false | kubelet --config=/k | a: 1;---;failSwapOn: false | ''
      false | kubelet --config=/k | failSwapOn: false;failSwapOn: true | ''
      false | kubelet --config=/k --config=/missing | failSwapOn: false | ''
      false | kubelet --config=/k | '' | failSwapOn: false
      true  | kubelet --config=/k --config-dir /d | failSwapOn: true | failSwapOn: false
      true  | kubelet --config=/k --config-dir=/d | failSwapOn: false | a: 1
      false | kubelet --config=/k --config-dir=/d | failSwapOn: false | {"failSwapOn": true}
      false | kubelet --config=/k --config-dir=/missing | failSwapOn: false | ''
      true  | kubelet --fail-swap-on=false --config=/k | failSwapOn: true | ''
      false | kubelet --fail-swap-on --config=/k | failSwapOn: false | ''
      false | kubelet --fail-swap-on false | '' | ''
      """)
  void theRunningKubeletDecides(boolean accepts, String command, String file, String dropIn)
      throws Exception {
    machine
        .withProcess(9, command)
        .with("k", file.replace(';', '\n'))
        .with("d/sub/50.conf", dropIn)
        .with("d/zz.conf.bak", "failSwapOn: false")
        .with("var/lib/kubelet/config.yaml", "failSwapOn: false");
    List<String> check = script("need_kubelet_to_accept_swap");
    if (accepts) {
      assertThat(machine.run(check)).isEmpty();
    } else {
      assertThat(machine.refuses(check)).contains("Set failSwapOn: false");
    }
  }

  @Test
  void adviceThatAssumedSwapDoesNotGiveANodeItsFirstSwap() throws Exception {
    Commands commands = zram();
    machine.with("proc/swaps", FakeMachine.SWAPS).withProcess(9, "kubelet");
    Map<String, String> before = machine.state();
    assertThat(machine.refuses(commands.tryNow())).contains("failSwapOn");
    assertThat(machine.refuses(commands.persist())).contains("failSwapOn");
    assertThat(machine.state()).isEqualTo(before);
  }

  @Test
  void aMachineWithAnNvidiaGpuIsWarnedBeforeAnythingChanges() throws Exception {
    Commands commands = zram();
    machine.with("dev/nvidiactl", "");
    assertThat(commands.introduction()).contains("NVIDIA GPUs");
    assertThat(machine.run(commands.tryNow())).contains("NVIDIA GPUs");
    assertThat(machine.read("calls").strip()).startsWith("sleep");
    assertThat(machine.run(commands.undo())).contains("NVIDIA GPUs");
  }

  @ParameterizedTest
  @CsvSource({"4.3.1, 5.1.0", "5.0.3, 6.0.0-dev"})
  void onlyAPodmanThatStoresUpdatesPassesStepTwo(String forgets, String stores) throws Exception {
    List<String> check = script("need_lasting_podman_update --memory-reservation=1K");
    assertThat(machine.with("podman-version", "podman version " + forgets).refuses(check))
        .contains("again with --memory-reservation=1K");
    assertThat(machine.with("podman-version", "podman version " + stores).run(check)).isEmpty();
  }
}
