package io.faultline.admin.advise;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.admin.snapshot.SystemFiles;
import io.faultline.admin.snapshot.ThisMachine;
import io.faultline.app.Scripts;
import io.faultline.config.ExperimentReader;
import io.faultline.study.runs.Runner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A made-up machine of 8 GiB in a directory. Commands run with their paths moved into it, and with
 * a PATH that has only stubs and a few file tools, so that they cannot reach the real kernel.
 */
record FakeMachine(Path root) {

  static final String ZSWAP = "sys/module/zswap/parameters/";
  static final String LRU_GEN = "sys/kernel/mm/lru_gen/enabled";

  static final String SWAPS = "Filename Type Size Used Priority\n";
  static final String DRIVE = "/dev/sda2 partition 8388604 0 -2";
  static final String GENERATOR = "lib/systemd/system-generators/zram-generator";

  /** Programs that only note their call in the file "calls", and then run this code. */
  private static final Map<String, String> STUBS =
      Map.of(
          "sysctl",
          "key=${2%=*}; echo \"${2#*=}\" > \"proc/sys/vm/${key#vm.}\"",
          "mkswap",
          "",
          "sleep",
          "",
          "podman",
          "cat podman-version",
          "swapon",
          "[ ! -e no-swapon ] && echo \"${3:-$1} partition 1 0 ${2:--3}\" >> proc/swaps",
          "swapoff",
          "grep -v \"^$1 \" proc/swaps > swaps; cat swaps > proc/swaps; rm swaps",
          "systemctl",
          """
              [ ! -e "timeout-$1" ] || exit 1
              case " $* " in
                *" LoadState "*) cat load-state ;;
                *" ControlGroup "*) cat control-group ;;
                " start dev-sda2.swap ") grep -q sda2 proc/swaps || swapon /dev/sda2 ;;
                " is-failed "*) exit 1 ;;
                *" MainPID "*) echo 9 ;;
                *" What dev-sda2.swap "*) echo /dev/sda2 ;;
                *" FragmentPath "*) echo generated ;;
                *" list-"*|*" cat "*) cat units ;;
              esac""",
          "kubectl",
          "[ \"$1\" != get ] || echo ' 512Mi 0'",
          "fallocate",
          ": > \"$3\"");

  private static final Map<String, String> QUIET_STUBS =
      Map.of(
          "id",
          "echo \"${2:-0}\"",
          "getent",
          "echo me:x:1000:1000::./home/me:sh",
          "lsblk",
          "cat \"type-${4##*/}\"",
          "setpriv",
          "shift 7; exec \"$@\"",
          "df",
          "echo; cat disk",
          "stat",
          "echo ext2/ext3");

  private static final String TOOLS =
      "awk basename cat cut find grep head ls mkdir mv readlink rm rmdir sed sort tail tee touch tr";

  static FakeMachine in(Path root) throws IOException {
    FakeMachine machine =
        new FakeMachine(root)
            .with("proc/meminfo", "MemTotal: 8388608 kB\nMemAvailable: 1048576 kB")
            .with("proc/stat", "cpu0 0\ncpu1 0")
            .with("proc/swaps", SWAPS + DRIVE)
            .with("proc/mounts", "/dev/sda1 / ext4 rw 0 0")
            .with("proc/sys/kernel/osrelease", "6.12.1")
            .with("proc/sys/vm/swappiness", "33")
            .with("proc/sys/vm/page-cluster", "2")
            .with("proc/sys/vm/watermark_scale_factor", "17")
            .with("proc/sys/vm/min_free_kbytes", "67584")
            .with(LRU_GEN, "0x0003")
            .with("sys/kernel/mm/swap/vma_ra_enabled", "true")
            .with(ZSWAP + "enabled", "N")
            .with(ZSWAP + "compressor", "842")
            .with(ZSWAP + "max_pool_percent", "7")
            .with("sys/block/zram0/comp_algorithm", "lzo [lzo-rle] lz4 zstd deflate")
            .with("etc/systemd/zram-generator.conf", "[zram0]\nzram-size = 1234")
            .with("etc/sysctl.d/99-sysctl.conf", "vm.swappiness = 33")
            .with(GENERATOR, "")
            .with("sys/class/zram-control/hot_add", "7")
            .with("sys/block/zram7/disksize", "0")
            .with("sys/block/zram7/comp_algorithm", "lzo [lzo-rle] lz4 zstd deflate")
            .with("sys/fs/cgroup/cgroup.controllers", "memory")
            .with("run/systemd/private", "")
            .with("run/user/1000/systemd/private", "")
            .with("load-state", "loaded")
            .with("control-group", "")
            .with("disk", "sda1 100000000 0 50000000")
            .with("units", "ssh.service enabled");
    for (Map.Entry<String, String> stub : STUBS.entrySet()) {
      machine.program(
          stub.getKey(), "echo \"" + stub.getKey() + " $*\" >> calls\n" + stub.getValue());
    }
    for (Map.Entry<String, String> stub : QUIET_STUBS.entrySet()) {
      machine.program(stub.getKey(), stub.getValue());
    }
    for (String tool : TOOLS.split(" ", -1)) {
      machine.program(tool, "PATH=/usr/bin:/bin; exec " + tool + " \"$@\"");
    }
    return machine.with("calls", "");
  }

  void program(String name, String script) throws IOException {
    Scripts.write(root.resolve("bin/" + name), "#!/bin/sh\n" + script);
  }

  FakeMachine with(String file, String text) throws IOException {
    Path path = Path.of(root.toString(), file); // also if the name is absolute
    Files.createDirectories(path.resolveSibling(""));
    Files.writeString(path, text + "\n");
    return this;
  }

  FakeMachine without(String file) throws IOException {
    Files.delete(root.resolve(file));
    return this;
  }

  /** Adds a running process whose root and working directory are those of this machine. */
  FakeMachine withProcess(int pid, String commandLine) throws IOException {
    Path directory = Files.createDirectories(root.resolve("proc/" + pid));
    Files.writeString(directory.resolve("cmdline"), (commandLine + " ").replace(' ', '\0'));
    for (String link : List.of("root", "cwd")) {
      Files.deleteIfExists(directory.resolve(link));
      Files.createSymbolicLink(directory.resolve(link), root);
    }
    return this;
  }

  /** Adds a zram swap area of 2 GiB that zram-generator has set up. */
  FakeMachine withZram(int number, long usedKib) throws IOException {
    String name = "zram" + number;
    return with(
            "proc/swaps",
            read("proc/swaps") + "\n/dev/" + name + " partition 2097148 " + usedKib + " 100")
        .with("sys/block/" + name + "/disksize", "2147483648")
        .with("run/systemd/generator/dev-" + name + ".swap", "");
  }

  /** The text of a file, without the line that says which recommendation wrote it. */
  String read(String file) {
    return new SystemFiles(root)
        .text(file.replaceFirst("^/", ""))
        .replaceFirst("^# faultline \\w+\n", "");
  }

  /** The contents of all files in /etc, /home, /proc, /sys and /var, except the zram of a trial. */
  Map<String, String> state() throws IOException {
    Map<String, String> state = new TreeMap<>();
    try (Stream<Path> files = Files.walk(root)) {
      files
          .filter(Files::isRegularFile)
          .map(file -> root.relativize(file).toString())
          .filter(
              name ->
                  name.matches("(etc|home|proc|sys|var)/.*")
                      && !name.matches(".*zram(7|-control)/.*"))
          .forEach(name -> state.put(name, read(name)));
    }
    return state;
  }

  /** What {@code advise zram-or-zswap --this-machine} works with, given these {@code --set}. */
  Trials trials(String... settings) {
    SystemFiles files = new SystemFiles(root);
    ExperimentReader reader = ExperimentReader.of("zram-or-zswap");
    for (String setting : new ThisMachine(files).settings(reader.read())) {
      reader = reader.set(setting);
    }
    for (String setting : settings) {
      reader = reader.set(setting);
    }
    return new Trials(reader, new Runner(), Goal.FASTEST, Host.of(files, HostObjects.NONE));
  }

  /** Runs a step that must succeed, and returns what it printed. */
  String run(List<String> commands) throws IOException, InterruptedException {
    return shell(confined(commands), true);
  }

  /** Runs a step that must fail, and returns what it printed. */
  String refuses(List<String> commands) throws IOException, InterruptedException {
    return shell(confined(commands), false);
  }

  private static String confined(List<String> commands) {
    String script =
        String.join("\n", commands)
            .replaceAll("(?<![\\w/])/(proc|sys|etc|run|lib|var|dev/nvidiactl)\\b", "./$1");
    // The rest are patterns of awk and sed, names of cgroups, and the ends of quoted paths.
    assertThat(script)
        .doesNotContainPattern(
            "[\\s\"'<>=]/(?!dev/(zram|null|sda2)|zram\\[|g'|systemd/|[^/ ]*\\.slice)\\w");
    return script;
  }

  private String shell(String script, boolean succeeds) throws IOException, InterruptedException {
    ProcessBuilder builder =
        new ProcessBuilder("/bin/sh", "-c", script)
            .directory(root.toFile())
            .redirectErrorStream(true);
    builder.environment().clear();
    builder.environment().put("PATH", root.resolve("bin").toString());
    Process shell = builder.start();
    String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(shell.waitFor() == 0).as(output).isEqualTo(succeeds);
    return output;
  }
}
