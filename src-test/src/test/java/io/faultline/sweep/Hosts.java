package io.faultline.sweep;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.app.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Hosts on one switch, each with its own network and mount namespaces. Only host 0 sees its own
 * directory. This needs root, and leaves nothing behind, because no namespace has a name.
 */
final class Hosts implements AutoCloseable {

  private static final int SWITCH = -1;

  private final Path directory;
  private final List<String> program;
  private final List<Process> namespaces = new ArrayList<>();
  private final List<Program> programs = new ArrayList<>();

  /**
   * None yet.
   *
   * @param program the command that starts Faultline
   */
  Hosts(Path directory, List<String> program) {
    this.directory = directory;
    this.program = program;
  }

  /** Makes the switch, and hosts with the numbers from 0. */
  void create(int count) throws IOException, InterruptedException {
    namespace();
    shell(SWITCH, "ip link add name switch type bridge; ip link set switch up");
    for (int host = 0; host < count; host++) {
      Files.createDirectories(home(host));
      shell(
          SWITCH,
          "ip link add name port%d type veth peer name eth0 netns %d; ip link set port%1$d master switch up"
              .formatted(host, namespace()));
      shell(
          host,
          "ip link set lo up; ip address add %s/24 dev eth0; ip link set eth0 up"
              .formatted(address(host)));
      if (host > 0) {
        shell(host, "mount -t tmpfs none '" + home(0) + "'");
      }
    }
  }

  /** The process that holds them ends with its input, even if this JVM is killed. */
  private long namespace() throws IOException {
    Process holder =
        new ProcessBuilder("unshare", "--net", "--mount", "sh", "-c", "echo; exec cat").start();
    namespaces.add(holder);
    assertThat(holder.getInputStream().read()).as("unshare, which needs root").isEqualTo('\n');
    return holder.pid();
  }

  static String address(int host) {
    return "10.0.0." + (host == 0 ? 100 : host);
  }

  Path home(int host) {
    return directory.resolve("host" + host);
  }

  private ProcessBuilder on(int host, List<String> command) {
    List<String> words = new ArrayList<>(List.of("nsenter", "--net", "--mount", "--target"));
    words.add(String.valueOf(namespaces.get(host + 1).pid()));
    words.addAll(command);
    return new ProcessBuilder(words);
  }

  /** Runs commands that must succeed. */
  void shell(int host, String script) throws IOException, InterruptedException {
    Process shell = on(host, List.of("sh", "-ec", script)).redirectErrorStream(true).start();
    String said = new String(shell.getInputStream().readAllBytes(), UTF_8);
    assertThat(shell.waitFor()).as("%s: %s", script, said).isZero();
  }

  /** The switch drops or forwards a host's packets. The host is not told. */
  void connect(int host, boolean connected) throws IOException, InterruptedException {
    shell(SWITCH, "ip link set port" + host + (connected ? " master switch" : " nomaster"));
  }

  /** Starts Faultline in a host's directory. The arguments are separated by spaces. */
  Program start(int host, String arguments) {
    List<String> command = new ArrayList<>(List.of("env", "-C", home(host).toString()));
    command.add("XDG_CACHE_HOME=" + directory.resolve("cache"));
    command.add(Program.CONFIGURATION + "=" + home(host).resolve(".config"));
    command.addAll(program);
    command.addAll(List.of(arguments.split(" ", -1)));
    Program started =
        Program.start(
            directory.resolve(programs.size() + "-host" + host + ".log"), on(host, command));
    programs.add(started);
    return started;
  }

  @Override
  public void close() throws InterruptedException {
    for (Program each : programs) {
      each.close();
    }
    namespaces.forEach(Process::destroyForcibly);
  }
}
