package io.faultline.admin.advise;

import io.faultline.admin.advise.Steps.Phase;
import io.faultline.config.host.LinuxSetting;
import io.faultline.study.output.ShellScript;
import java.util.List;

/**
 * A new value for a file in /proc/sys or /sys, and the shell commands that set and restore it.
 *
 * @param name names the file in which the previous value is saved
 * @param group tunables of one group share a drop-in file
 * @param optional whether a kernel without the file needs no change
 */
record Tunable(String name, String group, String path, String value, boolean optional) {

  /** The change that gives a setting a value, which is spelled as in an experiment. */
  static Tunable of(LinuxSetting setting, String value) {
    String text = setting.syntax().format(value);
    String name = setting == LinuxSetting.LRU_GEN ? "lru_gen" : setting.fileName();
    return setting.isOfZswap()
        ? new Tunable("zswap-" + name, "zswap", setting.path(), text, text.equals("N"))
        : new Tunable(name, name, setting.path(), text, false);
  }

  static Tunable sysfs(String name, String path, String value) {
    return new Tunable(name, name, "/" + path, value, false);
  }

  /** This for a file that some kernels do not have. */
  Tunable ifPresent() {
    return new Tunable(name, group, path, value, true);
  }

  /** Adds the commands for tunables of one group. */
  static void addTo(Steps steps, List<Tunable> group) {
    group.forEach(tunable -> tunable.addTrialTo(steps));
    steps.write(Phase.PERSIST, group.get(0).dropIn(), group.stream().map(Tunable::line).toList());
  }

  /** Adds the commands that set it until the next reboot, and that restore its previous value. */
  void addTrialTo(Steps steps) {
    String file = ShellScript.command(path);
    String set =
        "save_value %s %s\n".formatted(name, file)
            + (isSysctl() ? "sysctl -w vm." + name + "=" + value : "echo " + value + " > " + file);
    if (!optional) {
      steps.add(Phase.CHECK, "need_file " + file);
    }
    steps.add(
        Phase.TRY, optional ? "if [ -e %s ]; then\n%sfi".formatted(file, set.indent(2)) : set);
    steps.add(Phase.UNDO, "restore_value %s %s".formatted(name, file));
  }

  /** In sysctl.d the last file name wins, and in tmpfiles.d the first one does. */
  String dropIn() {
    return isSysctl()
        ? "/etc/sysctl.d/zz-faultline-" + group + ".conf"
        : "/etc/tmpfiles.d/00-faultline-" + group + ".conf";
  }

  /** Its line in the drop-in file. */
  String line() {
    return isSysctl() ? "vm." + name + " = " + value : "w " + path + " - - - - " + value;
  }

  private boolean isSysctl() {
    return path.startsWith(LinuxSetting.SYSCTLS);
  }
}
