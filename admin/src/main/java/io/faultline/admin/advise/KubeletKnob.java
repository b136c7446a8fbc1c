package io.faultline.admin.advise;

import io.faultline.admin.advise.Steps.Phase;
import io.faultline.config.Experiment;
import io.faultline.config.KubeletSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A setting of the KubeletConfiguration. */
enum KubeletKnob implements Knob {
  SWAP_BEHAVIOR("memorySwap.swapBehavior"),
  EVICTION("evictionHard.memory.available");

  static final String DIRECTORY = "/etc/kubernetes/kubelet.conf.d";

  private static final String LIMITED = "LimitedSwap";
  private static final long PAGE = 4096;

  private final String word;

  KubeletKnob(String word) {
    this.word = word;
  }

  @Override
  public Tuning.Kind kind() {
    return this == EVICTION ? Tuning.Kind.EVICTION : Tuning.Kind.SWAP_BEHAVIOR;
  }

  @Override
  public String word() {
    return word;
  }

  @Override
  public String in(Experiment experiment) {
    return this == EVICTION
        ? Share.of(thresholdPages(experiment), experiment)
        : experiment.kubelet().orElseThrow().limitedSwap() ? LIMITED : "NoSwap";
  }

  private static long thresholdPages(Experiment experiment) {
    KubeletSpec kubelet = experiment.kubelet().orElseThrow();
    return Math.round((double) kubelet.hard().of(PAGE * experiment.machine().memoryPages()) / PAGE);
  }

  @Override
  public List<String> values(Experiment stated, Experiment now) {
    return this == EVICTION
        ? Stream.of("1%", "5%", "10%", in(stated)).distinct().toList()
        : List.of("NoSwap", LIMITED);
  }

  @Override
  public Optional<String> rescue(Experiment stated) {
    return Optional.of(LIMITED).filter(value -> this == SWAP_BEHAVIOR);
  }

  @Override
  public List<String> settings(String value, Experiment before) {
    return List.of("kubelet." + word + "=\"" + value + "\"");
  }

  @Override
  public void addTo(Steps steps, Experiment stated, Experiment advised, Host host) {
    steps.warn(
        "The kubelet reads the new file only if it runs with --config-dir="
            + DIRECTORY
            + " (Kubernetes 1.30 or later). It has no temporary configuration, so this file also"
            + " survives a reboot after step 1.");
    List<String> lines =
        new ArrayList<>(
            List.of("apiVersion: kubelet.config.k8s.io/v1beta1", "kind: KubeletConfiguration"));
    if (this == EVICTION) {
      String threshold =
          host.hasSizesOf(advised) ? 4 * thresholdPages(advised) + "Ki" : in(advised);
      long before = thresholdPages(stated);
      long after = thresholdPages(advised);
      steps.requireMemory(
          after > before ? Phase.CHECK : Phase.UNDO_CHECK,
          host.kib(Math.max(before, after), advised));
      lines.addAll(List.of("evictionHard:", "  memory.available: \"" + threshold + "\""));
      steps.warn(
          "Setting one signal of evictionHard may turn off the defaults of the others. If your"
              + " configuration relies on those for disk space, list them in the new file.");
    } else {
      lines.addAll(List.of("failSwapOn: false", "memorySwap:", "  swapBehavior: " + in(advised)));
      steps.warn("A container gets its new swap limit only when it is restarted.");
    }
    String file = DIRECTORY + "/zz-faultline-" + word.replaceFirst("\\..*", "") + ".conf";
    steps.add(
        Phase.CHECK,
        """
        grep -sqF %s "/proc/$(systemctl show --value -p MainPID kubelet)/cmdline" ||
          fail 'The kubelet is not running with --config-dir=%1$s.'"""
            .formatted(DIRECTORY));
    steps.write(Phase.TRY_KUBELET, file, lines);
    steps.write(Phase.PERSIST_KUBELET, file, lines);
    steps.add(Phase.TRY_RELOAD, "systemctl restart kubelet");
    steps.add(
        Phase.UNDO_LAST,
        """
        if grep -qv '^Filename' /proc/swaps && ! kubelet_accepts_swap; then
          echo 'The kubelet was not restarted, because it may refuse the active swap. Reboot to finish.'
        elif systemctl is-enabled --quiet kubelet; then
          systemctl restart kubelet
        fi""");
  }
}
