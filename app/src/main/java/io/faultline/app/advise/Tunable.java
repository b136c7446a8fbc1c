package io.faultline.app.advise;

import java.util.List;

/**
 * A new value for a file in /proc/sys or /sys, and the shell commands that set and restore it.
 *
 * @param name names the file in which the previous value is saved
 * @param group tunables of one group share a drop-in file
 * @param optional whether a kernel without the file needs no change
 */
record Tunable(String name, String group, String path, String value, boolean optional) {

  /** A reboot empties this directory, so it never holds a value from an earlier boot. */
  static final String SAVED = "/run/faultline";

  private static final String VM = "/proc/sys/vm/";

  static Tunable sysctl(String key, String value) {
    String name = key.substring("vm.".length());
    return new Tunable(name, name, VM + name, value, false);
  }

  static Tunable sysfs(String name, String path, String value) {
    return new Tunable(name, name, "/" + path, value, false);
  }

  static Tunable zswap(String parameter, String value) {
    return new Tunable(
        "zswap-" + parameter, "zswap", "/" + Host.ZSWAP + parameter, value, value.equals("N"));
  }

  /** This for a file that some kernels do not have. */
  Tunable ifPresent() {
    return new Tunable(name, group, path, value, true);
  }

  /** Saves the previous value, unless an earlier attempt has saved it, and sets the new one. */
  List<String> set() {
    // Such a file lists all values, with the current one in brackets.
    String read = path.startsWith("/" + FolioKnob.DIRECTORY) ? "awk -F'[][]' '{print $2}'" : "cat";
    String save = "[ -s %s ] || %s %s > %1$s".formatted(saved(), read, path);
    String write =
        isSysctl() ? "sysctl -w vm." + name + "=" + value : "echo " + value + " > " + path;
    return optional
        ? List.of("if [ -e %s ]; then\n  %s\n  %s\nfi".formatted(path, save, write))
        : List.of(save, write);
  }

  String restore() {
    return "[ ! -s %s ] || { cat %1$s > %s && rm %1$s; }".formatted(saved(), path);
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
    return path.startsWith(VM);
  }

  private String saved() {
    return SAVED + "/" + name;
  }
}
