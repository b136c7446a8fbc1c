package io.faultline.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.app.Program;
import io.faultline.sweep.run.UserKey;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** With no option, a node serves only the user who started it. This needs root, to be two users. */
@Tag("system")
@Isolated
class SecondAccountTest {

  private static final List<String> AS_NOBODY =
      List.of("setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups");

  @TempDir private Path directory;

  private final List<Program> programs = new ArrayList<>();

  @AfterEach
  void stop() throws InterruptedException {
    for (Program program : programs) {
      program.close();
    }
  }

  private Program start(ProcessBuilder builder) {
    Program program = Program.start(directory.resolve(programs.size() + ".log"), builder);
    programs.add(program);
    return program;
  }

  private void run(String... command) throws InterruptedException {
    Program program = start(new ProcessBuilder(command));
    assertThat(program.exitCode()).as(program.said()).isZero();
  }

  private static ProcessBuilder in(Path home, String arguments) {
    ProcessBuilder builder = Program.builder(List.of(), arguments.split(" ", -1));
    builder.environment().remove(Program.CONFIGURATION);
    builder.environment().put("HOME", home.toString());
    return builder.directory(home.toFile());
  }

  /** The most generous umask shows what the program itself keeps private. */
  private Program owner(Path home, String arguments) {
    ProcessBuilder builder = in(home, arguments);
    builder.command().addAll(0, List.of("sh", "-c", "umask 0; exec \"$@\"", "sh"));
    return start(builder);
  }

  private Program nobody(Path home, String classPath, String arguments) {
    ProcessBuilder builder = in(home, arguments);
    builder.command().set(builder.command().indexOf("-cp") + 1, classPath);
    builder.command().addAll(0, AS_NOBODY);
    return start(builder);
  }

  /** The libraries are usually in a home directory that another user cannot enter. */
  private String readableClassPath() throws IOException, InterruptedException {
    List<String> command = Program.builder(List.of()).command();
    Path copies = Files.createDirectory(directory.resolve("classes"));
    List<String> copy = new ArrayList<>(List.of("cp", "-RL", "--parents", "-t", copies.toString()));
    List<String> entries = new ArrayList<>();
    for (String entry : command.get(command.indexOf("-cp") + 1).split(File.pathSeparator, -1)) {
      Path path = Path.of(entry).toAbsolutePath();
      if (Files.exists(path)) {
        copy.add(path.toString());
        entries.add(copies.toString() + path);
      }
    }
    run(copy.toArray(String[]::new));
    run("chmod", "-R", "a+rX", directory.toString());
    return String.join(File.pathSeparator, entries);
  }

  private Path home(String user) throws IOException, InterruptedException {
    Path home = Files.createDirectory(directory.resolve(user));
    run("chown", user, home.toString());
    return Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  private static String mode(Path path) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
  }

  @Test
  void anotherUserCanNeitherSubmitNorDiscardASweep() throws Exception {
    Path mine = home("root");
    Path theirs = home("nobody");
    Files.writeString(
        mine.resolve("long.conf"),
        "experiment = shared-counter, axes.vm.page-cluster = [2, 3], seeds = 3000");
    Files.writeString(theirs.resolve("tiny.conf"), "experiment = shared-counter, seeds = 2");
    String classPath = readableClassPath();
    String address = "127.0.0.1:" + Nodes.freePort(InetAddress.getLoopbackAddress());
    String join = " --join " + address;
    // Without a worker the sweep stays unfinished, however fast this host is.
    Program node = owner(mine, "node --roles coordinator --accept-files --listen " + address);
    node.until(() -> node.said().contains("joined"));
    Program sweep = owner(mine, "sweep long.conf --out out" + join);
    sweep.until(() -> Files.exists(mine.resolve("out/status.json")));
    sweep.signal("TERM");
    sweep.exitCode();

    Path key = mine.resolve(".config/faultline/cluster.key");
    String discard = "sweep tiny.conf --out out --fresh" + join;
    Map<String, String> refusals =
        Map.of(
            "",
            "has another key than " + theirs.resolve(".config/faultline/cluster.key"),
            " --insecure",
            "is protected by TLS",
            " --key " + key,
            "permission denied");
    for (Map.Entry<String, String> attempt : refusals.entrySet()) {
      Program stranger = nobody(theirs, classPath, discard + attempt.getKey());
      assertThat(stranger.exitCode()).as(stranger.said()).isEqualTo(2);
      assertThat(stranger.said()).contains(attempt.getValue());
    }

    Program status = owner(mine, "sweep-status" + join);
    assertThat(status.exitCode()).as(status.said()).isZero();
    assertThat(status.said()).contains("long", "0 of 6000");
    assertThat(node.said()).contains("its key, " + key, "refused a peer");
    assertThat(mode(mine.resolve("faultline-node"))).isEqualTo("rwx------");
    assertThat(mode(mine.resolve("faultline-node/files"))).isEqualTo("rwx------");
    assertThat(mode(mine.resolve("faultline-node/journal.mv.db"))).isEqualTo("rw-------");
  }

  @Test
  void rootDoesNotUseTheHomeOfAnotherUser() throws Exception {
    Path theirs = home("nobody");

    assertThatThrownBy(() -> UserKey.in(Map.of("HOME", theirs.toString())).createIfAbsent())
        .hasMessageContainingAll("is not for root", "belongs to nobody");
    assertThat(theirs).isEmptyDirectory();
  }
}
