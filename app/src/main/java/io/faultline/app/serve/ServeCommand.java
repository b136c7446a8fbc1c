package io.faultline.app.serve;

import io.faultline.config.ConfigError;
import io.faultline.config.Presets;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Serves the page. */
@Command(
    name = "serve",
    description =
        "Serves a page on which you move sliders and watch the machine run; Ctrl-C ends it.",
    sortOptions = false,
    footer = {"", "Ends with 2 if the input is wrong, with 130 when it is stopped."})
public final class ServeCommand implements Callable<Integer> {

  @Parameters(
      paramLabel = "FOLDER",
      description =
          "Folders whose experiments, traces and results the page may open. No other file is read.")
  private final List<Path> folders = new ArrayList<>();

  @Option(
      names = "--port",
      paramLabel = "N",
      description = "0 takes a free one. Default: ${DEFAULT-VALUE}.")
  private int port = 8642;

  @Option(
      names = "--host",
      paramLabel = "ADDRESS",
      description = "Where to listen; whoever can reach it is served. Default: ${DEFAULT-VALUE}.")
  private String host = "127.0.0.1";

  @Option(
      names = "--most-runs",
      paramLabel = "N",
      description = "Runs at a time, of all visitors. Default: ${DEFAULT-VALUE}.")
  private int runs = 4;

  @Option(
      names = "--most-accesses",
      paramLabel = "N",
      description = "Accesses of one run. Default: ${DEFAULT-VALUE}.")
  private long accesses = 50_000_000;

  @Spec private @Nullable CommandSpec spec;

  @Override
  public Integer call() {
    if (port < 0 || port > 65_535) {
      throw new ConfigError("--port is 0 to 65535, not " + port);
    }
    if (host.isBlank()) {
      throw new ConfigError("--host is an address such as 127.0.0.1");
    }
    if (runs < 1 || accesses < 1) {
      throw new ConfigError("--most-runs and --most-accesses are at least 1");
    }
    try (Server server = new Server(host, port, new Folders(folders), new Limits(runs, accesses))) {
      PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
      out.println("Open " + server.address() + " in a browser. Ctrl-C ends this.");
      out.flush();
      warmUp();
      server.awaitEnd();
    }
    return CommandLine.ExitCode.OK;
  }

  /** While the browser starts, so that the first slider meets compiled code. */
  private static void warmUp() {
    for (String preset : List.of("mixed", "mixed-vma")) {
      Streams.json(Jobs.run(new Choice(Presets.read(preset), "")).run(Streams::json));
    }
  }
}
