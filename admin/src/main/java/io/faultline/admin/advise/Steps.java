package io.faultline.admin.advise;

import io.faultline.admin.diagnosis.Note;
import io.faultline.study.output.ShellScript;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Collects the shell commands of a recommendation. The phases put them into a safe order, whichever
 * settings are combined. The commands may call the functions of {@link ShellScript}.
 */
final class Steps {

  /** In their order. A command runs once in a phase, however many settings ask for it. */
  enum Phase {
    /** Steps 1 and 2 begin by refusing a machine that the recommendation does not fit. */
    CHECK,
    TRY_CHECK,
    /** The kubelet is told to accept swap before any is turned on. */
    TRY_KUBELET,
    TRY,
    TRY_RELOAD,
    TRY_RELOADED,
    /** Swap areas are turned off last, when their replacement is active. */
    TRY_SWAP_OFF,
    PERSIST_CHECK,
    PERSIST_KUBELET,
    /** A swap file is activated before any file tells the next boot to rely on it. */
    PERSIST_SWAP_ON,
    PERSIST,
    UNDO_CHECK,
    /** The undo step removes files first, so that a reboot completes it if it stops. */
    UNDO_FILES,
    UNDO_RELOAD,
    UNDO_SWAP_ON,
    /** Runs in the reverse order of the changes. */
    UNDO,
    UNDO_SWAP_OFF,
    /** The kubelet may refuse to start until swap is off. */
    UNDO_LAST
  }

  private final Set<Note> warnings = new LinkedHashSet<>();
  private final Set<String> obstacles = new LinkedHashSet<>();
  private final Map<Phase, Set<String>> commands = new EnumMap<>(Phase.class);

  Steps() {
    add(Phase.TRY_CHECK, "need_no_later_trial");
    add(Phase.TRY, "begin_trial");
    add(Phase.UNDO_FILES, "need_no_later_trial");
    add(Phase.UNDO_LAST, "end_trial");
  }

  void add(Phase phase, String command) {
    commands.computeIfAbsent(phase, absent -> new LinkedHashSet<>()).add(command);
  }

  /** Writes a file in a phase, and removes it in the undo step. The path is a word of the shell. */
  void write(Phase phase, String path, List<String> lines) {
    write(phase, "", path, lines);
  }

  /** The same with words that precede both commands, such as {@code "for_user 1000 "}. */
  void write(Phase phase, String prefix, String path, List<String> lines) {
    String separator = lines.size() > 2 ? " \\\n  " : " ";
    add(
        phase,
        prefix
            + "write_file "
            + path
            + lines.stream()
                .map(line -> separator + ShellScript.command(line))
                .collect(Collectors.joining()));
    add(Phase.UNDO_FILES, prefix + "remove_file " + path);
  }

  /** Runs a command after step 1 has written its files, and after they have been removed. */
  void refresh(String command) {
    add(Phase.TRY_RELOADED, command);
    add(Phase.UNDO, command);
  }

  /**
   * Turns off the other swap areas of a kind, {@code zram} or {@code drive}, until the undo step.
   */
  void turnOffOthers(String kind) {
    String check =
        "need_room_for \"$(other_areas %s)\" 'Use step 2 and reboot instead.'".formatted(kind);
    add(Phase.TRY_CHECK, check);
    add(Phase.TRY_SWAP_OFF, check);
    add(Phase.TRY_SWAP_OFF, "turn_off_others " + kind);

    add(Phase.UNDO_FILES, "release_others");
    add(Phase.UNDO_RELOAD, Unit.RELOAD);
    add(Phase.UNDO_SWAP_ON, "turn_on_others");
  }

  /** Guards a step that keeps so many KiB from programs. The amount is a word of the shell. */
  void requireMemory(Phase phase, String kib) {
    add(phase, "need_room 'Free some memory, then repeat this step.' " + kib);
  }

  /** Whether a step adds a swap area. */
  boolean addsSwap() {
    return tryNow().stream().anyMatch(command -> command.matches("add_(zram|swap_file) .*"));
  }

  /** Makes each step that reloads the system's systemd warn before it changes anything. */
  void warnOfReloads() {
    if (tryNow().contains(Unit.RELOAD) || commands.containsKey(Phase.TRY_SWAP_OFF)) {
      add(Phase.TRY_CHECK, "warn_of_reload");
    }
    if (undo().contains(Unit.RELOAD)) {
      add(Phase.UNDO_CHECK, "warn_of_reload");
      warn(
          "The commands reload systemd, which can take NVIDIA GPUs from running containers until they are restarted.");
    }
  }

  void warn(Note warning) {
    warnings.add(warning);
  }

  void warn(String warning) {
    warnings.add(Note.detail(warning));
  }

  /** Adds a warning that no answer leaves out. */
  void warnOfHarm(String warning) {
    warnings.add(Note.harm(warning));
  }

  /** Says that step 2 does nothing for a setting, and why. */
  void cannotPersist(String why) {
    warn(why);
    add(Phase.PERSIST, ShellScript.command("printf", "%s\\n", why));
  }

  /** Says that no command can apply a setting. The reason continues a sentence after "because". */
  void refuse(String setting, String value, String reason) {
    obstacles.add(
        "There is no command to set %s to %s, because %s".formatted(setting, value, reason));
  }

  List<Note> warnings() {
    return List.copyOf(warnings);
  }

  List<String> obstacles() {
    return List.copyOf(obstacles);
  }

  List<String> tryNow() {
    return between(Phase.CHECK, Phase.TRY_SWAP_OFF);
  }

  List<String> persist() {
    List<String> all = between(Phase.CHECK, Phase.CHECK);
    all.addAll(between(Phase.PERSIST_CHECK, Phase.PERSIST));
    return all;
  }

  List<String> undo() {
    return between(Phase.UNDO_CHECK, Phase.UNDO_LAST);
  }

  private List<String> between(Phase first, Phase last) {
    List<String> all = new ArrayList<>();
    for (Phase phase : EnumSet.range(first, last)) {
      List<String> own = new ArrayList<>(commands.getOrDefault(phase, Set.of()));
      if (phase == Phase.UNDO) {
        Collections.reverse(own);
      }
      all.addAll(own);
    }
    return all;
  }
}
