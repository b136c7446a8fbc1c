package io.faultline.app.serve;

import io.faultline.actors.readahead.ReadaheadHeuristic;
import io.faultline.actors.readahead.ReadaheadPolicy;
import io.faultline.app.serve.Setting.Control;
import io.faultline.app.serve.Setting.Doubt;
import io.faultline.app.serve.Setting.Group;
import io.faultline.config.Experiment;
import io.faultline.config.ReadaheadSpec;
import io.faultline.config.TracedObjects;
import io.faultline.config.UserClasses;
import java.util.ArrayList;
import java.util.List;

/** The choices of swap readahead that a real kernel does not offer separately. */
final class ReadaheadSettings {

  /** The key of {@code vma_ra_enabled}. */
  static final String VMA_SWITCH = "vma-ra";

  private ReadaheadSettings() {}

  /** Why {@code vma_ra_enabled} does not change an experiment's readahead. */
  static String whyVmaSwitchIsIdle(Experiment experiment) {
    if (experiment.readahead().policy()) {
      return "vma_ra_enabled has no effect, because a policy chooses its own pages.";
    }
    boolean rotates =
        experiment.swapAreas().stream()
            .anyMatch(area -> experiment.device(area.device()).rotational());
    return "vma_ra_enabled has no effect, because "
        + (rotates
            ? "swap is on a rotational drive."
            : "the readahead state and the placement are chosen explicitly.");
  }

  static Setting counter(Experiment experiment) {
    ReadaheadSpec own = experiment.readahead();
    boolean isOffered =
        statedAlgorithm(own).equals(ReadaheadSpec.HITS)
            && own.scope() != ReadaheadSpec.Scope.ANON_VMA;
    boolean hasTmpfs = !TracedObjects.withStated(experiment).isEmpty();
    boolean sparesTmpfs = hasTmpfs && own.ofTmpfs().scope() != own.scope();
    return new Setting(
        "counter",
        Group.READAHEAD.caption(
            "Readahead state",
            "Which tasks share the hit counter and the previous position, which size a window. Cluster readahead has one"
                + " global counter, and VMA readahead has one per VMA. A choice here overrides"
                + " the kernel's. Per VMA selects VMA readahead, so it also sets Placement to addresses."
                + " A choice also applies to tmpfs, where Linux always uses the global counter. A miss that"
                + " skips readahead, as on zram, uses none."),
        Control.MENU,
        isOffered && !sparesTmpfs ? own.scope().word() : Setting.OWN,
        List.of("global", "process", "vma", "task"),
        scope ->
            switch (scope) {
              case "global" -> "Global";
              case "task" -> "Per thread";
              case "process" -> "Per process";
              case "vma" -> "Per VMA";
              default ->
                  own.policy()
                      ? "None (" + own.algorithm() + ")"
                      : isOffered && own.scope() == ReadaheadSpec.Scope.VMA
                          ? "Linux default"
                          : "%s (%s%s)"
                              .formatted(
                                  own.algorithm(),
                                  own.scope().word(),
                                  sparesTmpfs ? ", global for tmpfs" : "");
            },
        scope ->
            switch (scope) {
              case "global" -> List.of("readahead=cluster");
              case "vma" ->
                  hasTmpfs
                      ? List.of("readahead=vma", "readahead.reach=all")
                      : List.of("readahead=vma");
              default ->
                  scope.equals("task") && own.canBeMadePrivate()
                      ? List.of("readahead.scope=task")
                      : List.of("readahead=cluster", "readahead.scope=" + scope);
            },
        Doubt.EACH);
  }

  /** The proposed patch has its own switch, and is no choice of algorithm. */
  private static String statedAlgorithm(ReadaheadSpec readahead) {
    return readahead.proposed() ? ReadaheadSpec.HITS : readahead.algorithm();
  }

  static Setting algorithm(Experiment experiment) {
    List<String> names = new ArrayList<>(List.of(ReadaheadSpec.HITS));
    names.addAll(UserClasses.implementing(ReadaheadHeuristic.class));
    names.addAll(UserClasses.implementing(ReadaheadPolicy.class));
    names.addAll(ReadaheadSpec.ALGORITHMS);
    return new Setting(
        "algorithm",
        Group.READAHEAD.caption(
            "Algorithm",
            "The heuristic that sizes a window, or a policy such as lookahead, which also reads on"
                + " hits. Linux has used hits since 3.14. The menu includes the classes in the .java"
                + " files that serve was given with --class-path."),
        Control.MENU,
        statedAlgorithm(experiment.readahead()),
        names,
        name -> name,
        name -> List.of("readahead.algorithm=" + name),
        Doubt.EACH);
  }

  static Setting placement(Experiment experiment) {
    ReadaheadSpec own = experiment.readahead();
    return new Setting(
        "placement",
        Group.READAHEAD.caption(
            "Placement",
            "Whether a window is a range of neighboring swap slots, as in cluster readahead, or of"
                + " neighboring virtual addresses, as in VMA readahead."),
        Control.MENU,
        own.placement().word(),
        own.policy() || own.algorithm().equals(ReadaheadSpec.NO_READAHEAD)
            ? List.of()
            : List.of("slots", "addresses"),
        placement -> placement.equals("slots") ? "Swap slots" : "Addresses",
        placement -> List.of("readahead.placement=" + placement),
        Doubt.EACH);
  }
}
