package io.faultline.admin.advise;

import io.faultline.admin.advise.Steps.Phase;
import io.faultline.admin.diagnosis.Note;
import io.faultline.config.Experiment;
import io.faultline.config.Sizes;
import io.faultline.config.host.LinuxSetting;
import io.faultline.study.output.Block;
import io.faultline.study.output.Block.Listing;
import io.faultline.study.output.Block.Section;
import io.faultline.study.output.Document;
import io.faultline.study.output.ShellScript;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The POSIX shell commands with which root applies a recommendation. Each step is one command,
 * which stops at its first failure and can be repeated. All three are empty if a part of the
 * recommendation has no command, because the rest was not tested alone.
 *
 * @param audience which machines they are for, or why there are none
 * @param tryNow applies the change until the next reboot
 * @param persist applies it from the next reboot on
 * @param undo reverts both
 */
public record Commands(
    String audience,
    List<Note> warnings,
    List<String> tryNow,
    List<String> persist,
    List<String> undo) {

  static Commands of(Map<Knob, String> turned, Experiment stated, Experiment advised, Host host) {
    Steps steps = new Steps();
    KillRisk guard = new KillRisk(stated, host);
    List<Note> risks = guard.notes(turned, advised);
    guard.addChecks(steps, turned, advised);
    ZramChange.of(turned, stated, advised, host)
        .ifPresent(change -> change.addTo(steps, stated, advised));
    if (turned.containsKey(MachineKnob.COMPRESSION) || turned.containsKey(MachineKnob.SIZE)) {
      addZswap(
          steps,
          turned.containsKey(MachineKnob.COMPRESSION),
          guard.needsShrinker(turned),
          advised,
          host);
      if (MachineKnob.onZram(stated).isEmpty() && advised.zswap().isPresent()) {
        steps.add(Phase.CHECK, "need_no_zram");
      }
      if (MachineKnob.onZram(advised).isEmpty() && SwapSize.pages(stated) > 0) {
        steps.add(Phase.CHECK, "need_swap_on_drive");
      }
    }
    guard.completed(turned).keySet().forEach(knob -> knob.addTo(steps, stated, advised, host));
    risks.forEach(steps::warn);
    steps.warnOfReloads();
    if (turned.containsKey(KubeletKnob.SWAP_BEHAVIOR)) { // something may outrank its new file
      steps.add(Phase.TRY_KUBELET, "need_kubelet_to_accept_swap");
      steps.add(Phase.PERSIST_KUBELET, "need_kubelet_to_accept_swap");
    } else if (steps.addsSwap()) { // the reader's machine may lack the swap that was assumed
      steps.add(Phase.CHECK, "need_kubelet_to_accept_swap");
      if (stated.swapAreas().isEmpty() && (host.runsKubelet() || stated.kubelet().isPresent())) {
        steps.warn(
            "Set failSwapOn: false first. By default the kubelet does not start while swap is on.");
      }
    }
    if (!steps.obstacles().isEmpty()) {
      String others =
          turned.size() > steps.obstacles().size()
              ? " The other changes were not tested without that, so they get no commands either."
              : "";
      // The reader may still apply the change by hand.
      String warned = risks.stream().map(risk -> " " + risk.text()).collect(Collectors.joining());
      return new Commands(
          String.join(" ", steps.obstacles()) + others + warned,
          List.of(),
          List.of(),
          List.of(),
          List.of());
    }
    if (host.reservesMuchOf(advised)) {
      steps.warn(
          "Percentages in this answer refer to the %s that the workload can use, not to the machine's %s. The commands set the sizes that were tested."
              .formatted(
                  Sizes.inWords(advised.machine().memoryPages()),
                  Sizes.inWords(host.memoryKib() / 4)));
    }
    String id = "%08x".formatted(List.of(steps.tryNow(), steps.persist()).hashCode());
    String remedy = "Fix the cause and repeat it, or run the undo step.";
    return new Commands(
        audience(host),
        steps.warnings(),
        List.of(ShellScript.of(id, steps.tryNow(), remedy)),
        List.of(ShellScript.of(id, steps.persist(), remedy)),
        List.of(ShellScript.of(id, steps.undo(), "Fix the cause and repeat it.")));
  }

  private static String audience(Host host) {
    return "The commands are for root on "
        + (host.objects().insideContainer()
            ? "the host of the observed container. They also affect its other processes, which Faultline has not seen."
            : switch (host.source()) {
              case SYSTEM -> "this machine.";
              case SNAPSHOT -> "the machine of the snapshot.";
              case PASTED -> "the machine of the pasted files.";
              case NONE ->
                  "a machine that resembles the assumed one. Faultline has not looked at your"
                      + " machine; add --this-machine to make it do so.";
            });
  }

  private static void addZswap(
      Steps steps, boolean isNew, boolean needsShrinker, Experiment advised, Host host) {
    List<Tunable> tunables = new ArrayList<>();
    if (advised.zswap().isPresent()) {
      String compressor = MachineKnob.compressor(advised);
      if (isNew && MachineKnob.switchesPool(advised.kernel())) {
        tunables.add(Tunable.of(LinuxSetting.ZSWAP_ZPOOL, "zsmalloc").ifPresent());
      }
      if ((isNew || needsShrinker)
          && LinuxSetting.ZSWAP_SHRINKER_ENABLED.existsIn(advised.kernel())) { // Ubuntu turns it on
        String shrinks = LinuxSetting.ZSWAP_SHRINKER_ENABLED.in(advised).orElseThrow();
        tunables.add(Tunable.of(LinuxSetting.ZSWAP_SHRINKER_ENABLED, shrinks).ifPresent());
      }
      tunables.add(
          Tunable.of(
              LinuxSetting.ZSWAP_COMPRESSOR,
              isNew ? compressor : host.zswapCompressor().orElse(compressor)));
      tunables.add(
          Tunable.of(
              LinuxSetting.ZSWAP_MAX_POOL_PERCENT,
              host.relativeToTotal(MachineKnob.SIZE.in(advised), advised)));
      tunables.add(Tunable.of(LinuxSetting.ZSWAP_ENABLED, "true"));
    } else { // some distributions turn zswap on by default
      tunables.add(Tunable.of(LinuxSetting.ZSWAP_ENABLED, "false"));
    }
    Tunable.addTo(steps, tunables);
  }

  String introduction() {
    return warnings.stream()
        .map(warning -> "Warning: " + warning.text() + "\n")
        .collect(Collectors.joining("", audience + "\n", ""));
  }

  /** The three steps under their headings. */
  Document steps() {
    return new Document(
        all().stream()
            .<Block>map(
                step -> Section.of(new Listing(step.heading, false), new Listing(step.text, true)))
            .toList());
  }

  /** The three steps as scripts, by the names of their files. */
  public Map<String, String> scripts() {
    Map<String, String> scripts = new LinkedHashMap<>();
    for (Step step : all()) {
      String comment = (introduction() + step.heading).replaceAll("(?m)^", "# ");
      scripts.put(step.file, "#!/bin/sh\n" + comment + "\n" + step.text + "\n");
    }
    return scripts;
  }

  private record Step(String file, String heading, String text) {}

  private List<Step> all() {
    return tryNow.isEmpty()
        ? List.of()
        : List.of(
            new Step(
                "try.sh", "Step 1: try it now. This lasts until the next reboot.", tryNow.get(0)),
            new Step(
                "persist.sh",
                "Step 2: make it persistent. This takes effect at the next reboot, or sooner.",
                persist.get(0)),
            new Step(
                "undo.sh",
                "To undo both steps (if you have rebooted since step 2, reboot again afterwards):",
                undo.get(0)));
  }
}
