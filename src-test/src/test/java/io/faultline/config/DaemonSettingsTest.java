package io.faultline.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The settings of systemd-oomd and the kubelet, and the cgroups that follow from pods. */
class DaemonSettingsTest {

  private static final long SECOND = 1_000_000_000L;
  private static final long PAGES_PER_MIB = 256;

  private static final String WORK = "vmas.v.pages = 8, tasks.t { vma = v, pattern = sequential }";

  /** 1000 MiB of memory, and 500 MiB of swap after the header page. */
  private static final String MACHINE =
      """
      machine.memory = 1000MiB
      devices.d.model = nvme
      swap.a { device = d, size = 512004KiB }
      processes.p { group = web, %s }
      """
          .formatted(WORK);

  private static ExperimentReader node(String pod, String kubelet) {
    return ExperimentReader.text(
        "node", MACHINE + "kubelet.pods.web { " + pod + " }\nkubelet { " + kubelet + " }\n");
  }

  private static ExperimentReader service(String text) {
    return ExperimentReader.text("service", MACHINE + "groups.web {}\n" + text);
  }

  private static GroupSpec group(Experiment experiment, String name) {
    return experiment.groups().get(experiment.groupTree().index(name) - 1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          priority = 0                                           | kubepods-besteffort | 1000 | 0
          requests.memory = 100Mi                                | kubepods-burstable  | 900  | 50
          requests.memory = 200Mi, limits.memory = 400Mi         | kubepods-burstable  | 800  | 100
          limits.memory = 200Mi                                  | kubepods-burstable  | 800  | 0
          limits { memory = 200Mi, cpu = 500m }                  | kubepods            | -997 | 0
          limits { memory = 2Gi, cpu = 1 }, requests.cpu = 1000m | kubepods            | -997 | 0
          limits { memory = 200Mi, cpu = 1 }, requests.cpu = 0.5 | kubepods-burstable  | 800  | 0
          requests.cpu = 1                                       | kubepods-burstable  | 999  | 0
          requests.memory = 1000Mi                               | kubepods-burstable  | 3    | 500
          requests.memory = 1001Mi                               | kubepods-burstable  | 3    | 0
          requests.memory = 100Mi, priority = 2000000000         | kubepods-burstable  | 900  | 0
          requests.memory = 100Mi, priority = 2000001000         | kubepods-burstable  | -997 | 0
          """)
  void theQosClassDecidesParentScoreAndSwap(String pod, String parent, int score, long swapMib) {
    Experiment node = node(pod, "memorySwap.swapBehavior = LimitedSwap").read();

    assertThat(group(node, "web").parent()).contains(parent);
    assertThat(group(node, "web").limits().swapMaxPages()).isEqualTo(swapMib * PAGES_PER_MIB);
    assertThat(node.process("p").oomScoreAdj()).isEqualTo(score);
    assertThat(ExperimentReader.text("node", node.render()).read()).isEqualTo(node);
  }

  @Test
  void byDefaultAContainerHasNoSwapAndDiesAsAWhole() {
    ExperimentReader node = node("requests.memory = 100Mi, limits.memory = 200M", "");

    assertThat(group(node.read(), "web").limits().swapMaxPages()).isZero();
    assertThat(group(node.read(), "web").memoryMaxPages()).isEqualTo(200_000_000 / 4096);
    assertThat(group(node.read(), "web").oomGroup()).isTrue();
    assertThat(group(node.set("kubelet.singleProcessOOMKill=true").read(), "web").oomGroup())
        .isFalse();
  }

  @Test
  void reservationsLimitKubepodsButTheEvictionThresholdDoesNot() {
    Experiment node = node("", "kubeReserved.memory = 60Mi, systemReserved.memory = 40Mi").read();

    assertThat(group(node, "kubepods").memoryMaxPages()).isEqualTo(900 * PAGES_PER_MIB);
  }

  @Test
  void eachContainerGetsACgroupBelowItsPod() {
    Experiment node =
        node(
                "containers.app { requests.memory = 100Mi, limits.memory = 300Mi }\n"
                    + "containers.log.limits.memory = 50Mi",
                "memorySwap.swapBehavior = LimitedSwap")
            .set("processes.p.group=web-app")
            .read();

    GroupTree tree = node.groupTree();
    assertThat(tree.path(tree.index("web-app")))
        .isEqualTo("/kubepods/kubepods-burstable/web/web-app");
    assertThat(group(node, "web").memoryMaxPages()).isEqualTo(350 * PAGES_PER_MIB);
    assertThat(group(node, "web").oomGroup()).isFalse();
    assertThat(group(node, "web-app").limits().swapMaxPages()).isEqualTo(50 * PAGES_PER_MIB);
    assertThat(group(node, "web-log").limits().swapMaxPages()).isZero();
    assertThat(ExperimentReader.text("node", node.render()).read()).isEqualTo(node);
  }

  @Test
  void statedKeysOverrideTheKubeletAndSurviveRendering() {
    Experiment node =
        node("limits.memory = 100Mi", "")
            .set("groups.web.swap-max=max")
            .set("groups.web.memory-max=max")
            .set("groups.web.memory-oom-group=false")
            .set("processes.p.oom-score-adj=0")
            .read();

    assertThat(group(node, "web").limits().swapMaxPages()).isEqualTo(Long.MAX_VALUE);
    assertThat(node.process("p").oomScoreAdj()).isZero();
    assertThat(ExperimentReader.text("node", node.render()).read()).isEqualTo(node);
  }

  @Test
  void aRenderedExperimentStillFollowsTheKubeletsSettings() {
    String rendered = node("requests.memory = 100Mi", "").read().render();

    Experiment changed =
        ExperimentReader.text("node", rendered)
            .set("kubelet.memorySwap.swapBehavior=LimitedSwap")
            .read();

    assertThat(rendered).contains("# set by the kubelet: oom-score-adj = 900");
    assertThat(group(changed, "web").limits().swapMaxPages()).isEqualTo(50 * PAGES_PER_MIB);
  }

  @Test
  void aKubeletConfigurationCanBePastedAsJson() {
    ExperimentReader node =
        node(
            "",
            """
            "evictionHard": {"memory.available": "5%"},
            "evictionSoft": {"memory.available": "0.25Gi"},
            "evictionSoftGracePeriod": {"memory.available": "1m30s"}
            """);

    KubeletSpec kubelet = node.read().kubelet().orElseThrow();
    assertThat(kubelet.hard().of(2000)).isEqualTo(100);
    assertThat(kubelet.soft().bytes()).isEqualTo(256 << 20);
    assertThat(kubelet.graceNanos()).isEqualTo(90 * SECOND);
    assertThat(node.set("kubelet.evictionHard.memory.available=100%").read().kubelet())
        .hasValueSatisfying(changed -> assertThat(changed.hard().of(2000)).isZero());
  }

  @ParameterizedTest
  @CsvSource({"50%,20,5000,20", "12.5%,1min 30s,1250,90", "995‰,2sec,9950,2", "0%,0,6000,30"})
  void aUnitIsWrittenAsInSystemd(String limit, String duration, int permyriad, long seconds) {
    Experiment experiment =
        service("groups.web.ManagedOOMMemoryPressure = kill")
            .set("groups.web.ManagedOOMMemoryPressureLimit=" + limit)
            .set("groups.web.ManagedOOMMemoryPressureDurationSec=" + duration)
            .read();

    OomdSpec oomd = experiment.oomd().orElseThrow();
    assertThat(oomd.pressureLimit(oomd.units().get(0))).isEqualTo(permyriad);
    assertThat(oomd.durationNanos(oomd.units().get(0))).isEqualTo(seconds * SECOND);
    assertThat(ExperimentReader.text("service", experiment.render()).read()).isEqualTo(experiment);
  }

  @Test
  void oomdWithoutAMonitoredCgroupDoesNotRunAndSaysSo() {
    ExperimentReader idle = service("systemd-oomd.SwapUsedLimit = 50%");

    assertThat(idle.read()).isEqualTo(service("").read());
    assertThat(idle.notes()).anyMatch(note -> note.startsWith("systemd-oomd does nothing"));
    assertThat(idle.set("systemd-oomd.ManagedOOMSwap=kill").notes()).isEmpty();
    assertThat(service("systemd-oomd { ManagedOOMSwap = kill, enabled = false }").read().oomd())
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          groups.web.ManagedOOMMemoryPressureLimit=50          | a percentage from 0% to 100%
          groups.web.ManagedOOMMemoryPressureLimit=101%        | a percentage from 0% to 100%
          groups.web.ManagedOOMMemoryPressureDurationSec=500ms | at least 1s
          groups.web.ManagedOOMMemoryPressureDurationSec=2h    | at most one hour
          groups.web.ManagedOOMSwap=yes                        | must be auto or kill
          systemd-oomd.ManagedOOMMemoryPressure=kill           | write it as groups.NAME.Managed
          kubelet.evictionSoft.memory.available=200Mi          | needs evictionSoftGracePeriod
          kubelet.memorySwap.swapBehavior=UnlimitedSwap        | must be NoSwap or LimitedSwap
          kubelet.pods.web.requests.memory=300Mi               | must be at most the limit, 200Mi
          kubelet.pods.web.requests.memory=100m                | such as 64Mi or 500M
          kubelet.pods.web.containers.a.limits.cpu=1           | must be set in each of them
          kubelet.pods.kubepods.priority=1                     | the cgroup name kubepods twice
          groups.web.parent=kubepods                           | is chosen by the kubelet
          machine.memory=64MiB                                 | leaves no memory for pods
          """)
  void aWrongSettingIsRefusedWithItsCause(String setting, String cause) {
    ExperimentReader wrong = node("limits.memory = 200Mi", "").set(setting);

    assertThatThrownBy(wrong::read).isInstanceOf(ConfigError.class).hasMessageContaining(cause);
  }

  @Test
  void aPodHasNoLimitIfOneOfItsContainersHasNone() {
    Experiment node =
        node("containers { app.requests.memory = 100Mi, log.limits.memory = 50Mi }", "")
            .set("processes.p.group=web-app")
            .read();

    assertThat(group(node, "web").memoryMaxPages())
        .isEqualTo(group(node, "web-app").memoryMaxPages())
        .isGreaterThan(150 * PAGES_PER_MIB);
  }
}
