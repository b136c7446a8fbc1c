package io.faultline.sweep;

import io.faultline.app.Program;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/** Nodes of a cluster, each a process of its own with one worker, and processes that submit. */
final class Nodes implements AutoCloseable {

  private final Path directory;
  private final List<Program> programs = new ArrayList<>();
  private final List<String> addresses = new ArrayList<>();
  private final List<List<String>> options = new ArrayList<>();

  /**
   * None yet.
   *
   * @param directory for what they say
   */
  Nodes(Path directory) {
    this.directory = directory;
  }

  /**
   * So many nodes on free ports of this host; none is started. The ports ascend, so the first node
   * becomes the coordinator: of the nodes that form a cluster, Akka chooses the lowest address.
   */
  static Nodes onFreePorts(Path directory, int count) throws IOException {
    Nodes nodes = new Nodes(directory);
    Set<Integer> ports = new TreeSet<>();
    while (ports.size() < count) {
      ports.add(freePort(InetAddress.getLoopbackAddress()));
    }
    ports.forEach(port -> nodes.add("127.0.0.1:" + port));
    return nodes;
  }

  /** A port that nobody listens at. */
  static int freePort(InetAddress host) throws IOException {
    try (ServerSocket free = new ServerSocket(0, 1, host)) {
      return free.getLocalPort();
    }
  }

  /**
   * One more node, which is not started.
   *
   * @param address where others reach it
   * @param further options, each time that it is started
   */
  void add(String address, String... further) {
    addresses.add(address);
    options.add(List.of(further));
  }

  /** Starts a program. */
  Program start(String name, String... arguments) {
    Path log = directory.resolve(programs.size() + "-" + name + ".log");
    Program program = Program.start(log, arguments);
    programs.add(program);
    return program;
  }

  /** Starts a node and does not wait for it. */
  Program begin(int number, String... further) {
    List<String> arguments = new ArrayList<>(List.of("node", "-v", "--cores", "1"));
    arguments.addAll(List.of("--listen", addresses.get(number), "--join", all()));
    arguments.addAll(options.get(number));
    arguments.addAll(List.of(further));
    return start("node" + number, arguments.toArray(String[]::new));
  }

  /** Starts a node, which is among the others when this returns. */
  Program node(int number, String... further) throws InterruptedException {
    Program program = begin(number, further);
    program.until(() -> program.said().contains("joined"));
    return program;
  }

  /** Submits a sweep. */
  Program submit(Path file, Path out, String... further) {
    List<String> arguments = new ArrayList<>(List.of("sweep", file.toString()));
    arguments.addAll(List.of("--join", all(), "--out", out.toString()));
    arguments.addAll(List.of(further));
    return start("sweep", arguments.toArray(String[]::new));
  }

  private String all() {
    return String.join(",", addresses);
  }

  /** The logs of all programs, one after the other. */
  String said() {
    return String.join("\n", programs.stream().map(Program::said).toList());
  }

  /** How often nodes have begun a point. */
  int begun() {
    return programs.stream().mapToInt(Program::begun).sum();
  }

  /**
   * A journal that all nodes reach, with nothing in it. The PostgreSQL database is the one whose
   * JDBC URL the system property {@code faultline.test.postgresql} names.
   */
  static String emptySharedJournal(String name) throws SQLException {
    String database =
        Objects.requireNonNull(
            System.getProperty("faultline.test.postgresql"),
            "this test needs PostgreSQL, which .ci/validate clusters starts");
    try (Connection connection = DriverManager.getConnection(database);
        Statement statement = connection.createStatement()) {
      statement.execute("DROP SCHEMA IF EXISTS " + name + " CASCADE");
      statement.execute("CREATE SCHEMA " + name);
    }
    return database + "&currentSchema=" + name;
  }

  @Override
  public void close() throws InterruptedException {
    for (Program program : programs) {
      program.close();
    }
  }
}
