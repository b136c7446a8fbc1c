package io.faultline.study.capture;

import io.faultline.config.Experiment;
import io.faultline.config.MachineSpec;
import io.faultline.study.output.ShellScript;
import io.faultline.study.output.ShellWords;
import io.faultline.trace.Capture;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A change that an administrator can make on the captured kernel.
 *
 * @param keys the same change in the replay, as arguments of {@code --set}
 * @param words what to do, as a part of a sentence
 * @param pageCluster the value of {@code vm.page-cluster} afterward
 * @param disruption orders the changes, from the mildest
 * @param commands may call the functions of {@link ShellScript}, as may {@code undo}
 * @param needsReboot whether the commands only write files for the next boot
 * @param cautions what to know before running the commands, in sentences
 */
public record Change(
    List<String> keys,
    String words,
    int pageCluster,
    int disruption,
    List<String> commands,
    List<String> undo,
    boolean needsReboot,
    List<String> cautions) {

  private static final int DEFAULT_PAGE_CLUSTER = 3;

  /** No readahead, the default, and the largest window of VMA readahead. */
  private static final List<Integer> PAGE_CLUSTERS = List.of(0, DEFAULT_PAGE_CLUSTER, 5);

  private static final int BACK_TO_DEFAULT = 1;
  private static final int AWAY_FROM_DEFAULT = 2;
  private static final int WITH_SWAPOFF = 3;

  /** The changes that can make a difference to a capture, alone and in pairs. */
  public static List<Change> candidates(Capture capture, Experiment captured) {
    int now = captured.machine().pageCluster();
    List<Change> all = new ArrayList<>(windows(now, false).toList());
    ofReadaheadKind(capture, captured).stream()
        .flatMap(
            kind -> Stream.concat(Stream.of(kind), windows(now, kind.needsReboot).map(kind::and)))
        .filter(each -> each.pageCluster > 0)
        .forEach(all::add);
    return all;
  }

  private static Stream<Change> windows(int now, boolean atBoot) {
    return PAGE_CLUSTERS.stream()
        .filter(value -> value != now)
        .map(value -> ofPageCluster(now, value, atBoot));
  }

  private static Change ofPageCluster(int now, int value, boolean atBoot) {
    Change change =
        new Change(
            List.of("vm.page-cluster=" + value),
            "set vm.page-cluster to " + value,
            value,
            value == DEFAULT_PAGE_CLUSTER ? BACK_TO_DEFAULT : AWAY_FROM_DEFAULT,
            List.of("sysctl -w vm.page-cluster=" + value),
            List.of("sysctl -w vm.page-cluster=" + now),
            false,
            List.of());
    return atBoot
        ? change.byFiles(
            Map.of(
                "/etc/sysctl.d/zz-faultline-page-cluster.conf",
                List.of("vm.page-cluster = " + value)),
            List.of())
        : change;
  }

  /**
   * Switches between readahead by slot and by address. The latter is only for anonymous memory, and
   * one rotational area turns it off for all ({@code swap_use_vma_readahead}). No setting is
   * reliable once the kernel has miscounted those areas.
   */
  private static Optional<Change> ofReadaheadKind(Capture capture, Experiment captured) {
    if (capture.swapIns().stream().allMatch(each -> each.region().shmem())
        || capture.facts().miscountsRotationalAreas()) {
      return Optional.empty();
    }
    MachineSpec machine = captured.machine();
    List<HostArea> rotational =
        HostArea.of(capture, captured).filter(HostArea::isRotational).toList();
    if (rotational.isEmpty()) {
      return Optional.of(ofVmaReadahead(machine, false));
    }
    if (!rotational.stream().allMatch(HostArea::answersLikeFlash)) {
      return Optional.empty();
    }
    Change cleared =
        new Change(
            rotational.stream()
                .map(area -> "devices." + area.drive() + ".rotational=false")
                .toList(),
            "clear the rotational flag of "
                + rotational.stream()
                    .map(HostArea::disk)
                    .distinct()
                    .collect(Collectors.joining(" and "))
                + ", which lets the kernel read ahead by address",
            machine.pageCluster(),
            WITH_SWAPOFF,
            HostArea.reopened(rotational, false),
            HostArea.reopened(rotational, true),
            false,
            HostArea.cautions(rotational));
    Change safe =
        HostArea.lackOfRoom(rotational)
            .map(why -> List.of("This needs a udev rule and a reboot, because " + why + "."))
            .map(why -> joined(why, HostArea.placeholders(rotational)))
            .map(cautions -> cleared.byFiles(HostArea.bootFiles(rotational), cautions))
            .map(change -> change.requiring(HostArea.prerequisites(rotational)))
            .orElse(cleared);
    return Optional.of(
        machine.vmaRaEnabled() ? safe : safe.and(ofVmaReadahead(machine, safe.needsReboot)));
  }

  private static Change ofVmaReadahead(MachineSpec machine, boolean atBoot) {
    boolean now = machine.vmaRaEnabled();
    String file = "/sys/kernel/mm/swap/vma_ra_enabled";
    Change change =
        new Change(
            List.of("machine.vma-ra-enabled=" + !now),
            "turn VMA readahead " + (now ? "off" : "on"),
            machine.pageCluster(),
            now ? AWAY_FROM_DEFAULT : BACK_TO_DEFAULT,
            List.of("echo " + !now + " > " + file),
            List.of("echo " + now + " > " + file),
            false,
            List.of());
    return atBoot
        ? change.byFiles(
            Map.of(
                "/etc/tmpfiles.d/00-faultline-vma_ra_enabled.conf",
                List.of("w " + file + " - - - - " + !now)),
            List.of())
        : change;
  }

  /** The same change, made by files that the next boot reads. A path is a word of the shell. */
  private Change byFiles(Map<String, List<String>> files, List<String> otherCautions) {
    return new Change(
        keys,
        words,
        pageCluster,
        disruption,
        files.entrySet().stream()
            .map(file -> "write_file " + file.getKey() + " " + ShellWords.line(file.getValue()))
            .toList(),
        files.keySet().stream().map(path -> "remove_file " + path).toList(),
        true,
        otherCautions);
  }

  private Change and(Change next) {
    return new Change(
        joined(keys, next.keys),
        words + ", and " + next.words,
        next.pageCluster,
        disruption + next.disruption,
        joined(commands, next.commands),
        joined(next.undo, undo),
        needsReboot,
        joined(cautions, next.cautions));
  }

  /** The same change with commands that first check the machine. */
  public Change requiring(List<String> checks) {
    return new Change(
        keys,
        words,
        pageCluster,
        disruption,
        joined(checks, commands),
        undo,
        needsReboot,
        cautions);
  }

  /** The {@link #commands} as one command that stops at its first failure. */
  public String script() {
    return ShellScript.of(id(), commands, "Fix the cause and repeat it, or run the undo step.");
  }

  public String undoScript() {
    return ShellScript.of(id(), undo, "Fix the cause and repeat it.");
  }

  /** Whether the commands have guards, and so work only as scripts. */
  boolean needsScripts() {
    return ShellScript.callsFunctions(commands);
  }

  private String id() {
    return "%08x".formatted(commands.hashCode());
  }

  private static List<String> joined(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}
