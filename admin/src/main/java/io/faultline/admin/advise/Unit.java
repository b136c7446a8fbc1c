package io.faultline.admin.advise;

import io.faultline.admin.advise.Steps.Phase;
import io.faultline.study.output.ShellScript;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A systemd unit on the reader's machine, and the commands that change its properties
 * (systemd.resource-control(5)). They use drop-in files, because {@code systemctl set-property}
 * cannot be undone exactly, and a unit's own override.conf outranks it.
 *
 * @param path of its cgroup, as in /proc/PID/cgroup
 */
record Unit(String path) {

  static final String RELOAD = "manager daemon-reload";

  /**
   * Ends the name of a drop-in of step 1. It sorts after that of step 2, and the last name wins.
   */
  static final String TRIAL = ".trial.conf";

  private static final String NAME = "/\\w[\\w:.@\\\\-]*";
  private static final String SLICES = "(?:" + NAME + "\\.slice){0,32}";

  /**
   * The cgroups of the host's systemd and of a user's systemd. Whatever lies below any other
   * service or scope belongs to that unit, such as a container with a systemd of its own.
   */
  private static final Pattern PATH =
      Pattern.compile(
          "(?:"
              + SLICES
              + "/user@([0-9]+)\\.service)?"
              + SLICES
              + NAME
              + "\\.(?:slice|service|scope)");

  /** Empty if the cgroup is not that of a unit which the host or one of its users controls. */
  static Optional<Unit> at(String path) {
    return PATH.matcher(path).matches() ? Optional.of(new Unit(path)) : Optional.empty();
  }

  String name() {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  /**
   * Adds the commands that set a property. The files of a user's unit are those of that user alone.
   */
  void set(Steps steps, String property, String value) {
    String kind = name().substring(name().lastIndexOf('.') + 1);
    List<String> lines =
        List.of(
            "[" + kind.substring(0, 1).toUpperCase(Locale.ROOT) + kind.substring(1) + "]",
            property + "=" + value);
    String file =
        "/systemd/%s/%s.d/zz-faultline-%s"
            .formatted(user().isPresent() ? "user" : "system", name(), property);
    steps.add(Phase.CHECK, command("need_unit", path));
    steps.write(
        Phase.TRY,
        prefix(),
        user().map("/run/user/"::concat).orElse("/run") + ShellScript.command(file + TRIAL),
        lines);
    steps.add(Phase.TRY_RELOAD, prefix() + RELOAD);
    steps.add(Phase.CHECK, command("need_last_word", name(), property));
    steps.add(Phase.UNDO_RELOAD, prefix() + RELOAD);
    if (kind.equals("scope") && EngineContainer.at(path).isEmpty()) {
      steps.cannotPersist(
          name()
              + " is a scope, and another program may get its name later. Step 2 therefore skips it. Set "
              + property
              + " where the scope is created.");
    } else {
      String directory = user().map(uid -> "\"$(home_of " + uid + ")\"/.config").orElse("/etc");
      steps.write(Phase.PERSIST, prefix(), directory + ShellScript.command(file + ".conf"), lines);
    }
  }

  /** A command that runs for the owner of the unit. */
  String command(String... words) {
    return prefix() + ShellScript.command(words);
  }

  private String prefix() {
    return user().map(uid -> "for_user " + uid + " ").orElse("");
  }

  private Optional<String> user() {
    Matcher parts = PATH.matcher(path);
    return parts.matches() ? Optional.ofNullable(parts.group(1)) : Optional.empty();
  }
}
