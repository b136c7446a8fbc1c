package io.faultline.app.sweeps;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.faultline.app.console.Printing;
import io.faultline.app.console.ResultDirectory;
import io.faultline.app.console.TextTable;
import io.faultline.app.console.UnwritableOutput;
import io.faultline.config.ConfigError;
import io.faultline.sweep.SweepStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Says how far a sweep is. */
@Command(
    name = "sweep-status",
    description =
        "Says how far the sweep in a directory is, also while it is being run, or that of a cluster.",
    sortOptions = false,
    footer = {"", "Ends with 0, with 1 if something went wrong, with 2 if the input is wrong."})
public final class SweepStatusCommand implements Callable<Integer> {

  @Parameters(paramLabel = "DIR", arity = "0..1", description = "Directory of a sweep.")
  private @Nullable String directory;

  @Mixin private final NodeOptions node = new NodeOptions();

  @Mixin private final Printing printing = new Printing();

  @Override
  public Integer call() throws IOException, InterruptedException {
    String typed = directory;
    boolean remote = !node.joined().isEmpty();
    if ((typed == null) != remote) {
      throw new ConfigError("name either the directory of a sweep or, with --join, a cluster");
    }
    SweepStatus status;
    boolean inUse = true;
    if (typed == null) {
      status = asked();
    } else {
      Path path = ResultDirectory.path(typed);
      status = StatusFile.read(path);
      inUse = SweepDirectory.isTaken(path);
    }
    printing.print(inUse ? status : atRest(status), table(status, inUse));
    return CommandLine.ExitCode.OK;
  }

  /** What the directory says of a sweep that nobody runs is from when somebody did. */
  private static ObjectNode atRest(SweepStatus status) {
    ObjectNode result = new ObjectMapper().valueToTree(status);
    if (status.phase() != SweepStatus.Phase.COMPLETE) {
      result.put("phase", "STOPPED");
    }
    return result.put("running", 0).put("workers", 0);
  }

  private SweepStatus asked() throws InterruptedException {
    try (Interruption interruption = new Interruption();
        SweepConnection connection =
            SweepConnection.joined(node.settings(0, Optional.empty()), interruption)) {
      return connection.system().status().toCompletableFuture().join();
    } catch (CompletionException e) {
      throw new UnwritableOutput("the cluster has no coordinator that answers", e);
    }
  }

  private static String table(SweepStatus status, boolean inUse) {
    if (status.phase() == SweepStatus.Phase.IDLE) {
      return "no sweep\n";
    }
    if (status.phase() == SweepStatus.Phase.RECOVERING) {
      return "the coordinator reads its journal\n";
    }
    boolean complete = status.phase() == SweepStatus.Phase.COMPLETE;
    TextTable table = new TextTable().left("sweep").left(status.name());
    table.row(
        "state", complete ? "complete" : inUse ? "running" : "stopped; sweep goes on with it");
    table.row("done", status.done() + " of " + status.points());
    table.row("failed", status.failed());
    table.row("dropped, late", status.dropped());
    if (inUse) {
      table.row("running", status.running());
      table.row("workers", status.workers());
    }
    return table.render();
  }
}
