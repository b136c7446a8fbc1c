package io.faultline.app.serve;

import io.faultline.app.console.CacheOption;
import io.faultline.config.ConfigError;
import io.faultline.config.ExperimentReader;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Serves the web UI. */
@Command(
    name = "serve",
    description = {
      "Explore experiments in a web UI.",
      "Starts a local web server. Changing a setting reruns the experiment and redraws"
          + " the charts. Press Ctrl-C to stop the server."
    },
    sortOptions = false,
    footerHeading = "%nExamples:%n",
    footer = {"  faultline serve", "  faultline serve results traces --port 0"},
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "2:The input is invalid, or the port cannot be opened.",
      "130:The server was interrupted."
    })
public final class ServeCommand implements Callable<Integer> {

  @Parameters(
      paramLabel = "DIR",
      description =
          "Directories with experiments, traces and results that the web UI may open. No"
              + " other files are read.")
  private final List<Path> folders = new ArrayList<>();

  @Option(
      names = "--port",
      paramLabel = "N",
      description = "Port to listen on. 0 picks a free port. Default: ${DEFAULT-VALUE}.")
  private int port = 8642;

  @Option(
      names = "--host",
      paramLabel = "ADDRESS",
      description =
          "Address to listen on. There is no authentication, so anyone who can reach it"
              + " can use the server. Default: ${DEFAULT-VALUE}.")
  private String host = "127.0.0.1";

  @Option(
      names = {"--max-runs", "--most-runs"},
      paramLabel = "N",
      description =
          "Maximum number of concurrent runs across all clients. Default: ${DEFAULT-VALUE}.")
  private int runs = 4;

  @Option(
      names = {"--max-accesses", "--most-accesses"},
      paramLabel = "N",
      description = "Maximum number of memory accesses per run. Default: ${DEFAULT-VALUE}.")
  private long accesses = 50_000_000;

  @Mixin private final CacheOption caching = new CacheOption();

  @Spec private @Nullable CommandSpec spec;

  @Override
  public Integer call() {
    if (port < 0 || port > 65_535) {
      throw new ConfigError("--port must be from 0 to 65535, not " + port);
    }
    if (host.isBlank()) {
      throw new ConfigError("--host must be an address such as 127.0.0.1");
    }
    if (runs < 1 || accesses < 1) {
      throw new ConfigError("--max-runs and --max-accesses must be at least 1");
    }
    PrintWriter err = Objects.requireNonNull(spec).commandLine().getErr();
    caching.open(err).close(); // This identifies the build before an upgrade can replace it.
    try (Server server =
        new Server(
            host,
            port,
            new Folders(folders),
            new Limits(runs, accesses),
            () -> caching.open(err))) {
      PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
      out.println("Open " + server.address() + " in a browser. Press Ctrl-C to stop the server.");
      out.flush();
      warmUp();
      server.awaitEnd();
    }
    return CommandLine.ExitCode.OK;
  }

  /** While the browser starts, so that the first change meets compiled code. */
  private static void warmUp() {
    for (String preset : List.of("trap", "mixed", "mixed-vma")) {
      Streams.json(Jobs.run(new Choice(ExperimentReader.preset(preset), "")).run(Streams::json));
    }
  }
}
