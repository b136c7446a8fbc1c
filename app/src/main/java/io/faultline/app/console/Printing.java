package io.faultline.app.console;

import io.faultline.study.output.Block.Sentences;
import io.faultline.study.output.Document;
import io.faultline.study.output.Json;
import io.faultline.study.output.Terminal;
import java.io.PrintWriter;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Prints a command's result as tables or as JSON. */
public final class Printing {

  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      description = "Output format: ${COMPLETION-CANDIDATES}. Default: ${DEFAULT-VALUE}.")
  private Format format = Format.TABLE;

  @Spec(Spec.Target.MIXEE)
  private @Nullable CommandSpec command;

  /**
   * Prints a result.
   *
   * @param result what JSON is made of
   * @param table the same to read; its sentences are wrapped here
   */
  public void print(Object result, String table) {
    print(result, Document.of(Sentences.of(table)));
  }

  public boolean isJson() {
    return format == Format.JSON;
  }

  /** Prints a result, or the document that describes it. */
  public void print(Object result, Document document) {
    PrintWriter out = Objects.requireNonNull(command).commandLine().getOut();
    out.print(format == Format.JSON ? Json.text(result) : Terminal.here().render(document));
    out.flush();
  }
}
