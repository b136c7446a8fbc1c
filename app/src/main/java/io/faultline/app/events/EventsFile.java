package io.faultline.app.events;

import io.faultline.actors.observe.EventLog;
import io.faultline.app.console.ResultDirectory;
import io.faultline.app.console.ResultFiles;
import io.faultline.app.console.Stamp;
import io.faultline.app.console.UnwritableOutput;
import io.faultline.config.ConfigError;
import io.faultline.trace.TextFile;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.jspecify.annotations.Nullable;

/**
 * A file of events, as {@code run --events} writes it. It is written beside its place and moved
 * there when the run has ended well.
 */
public final class EventsFile {

  /** What it is called in a directory of results. */
  static final String NAME = "events.jsonl";

  private final Path file;
  private final Path incomplete;
  private @Nullable Lines out;
  private boolean kept;

  private EventsFile(Path file, Path incomplete) {
    this.file = file;
    this.incomplete = incomplete;
  }

  /**
   * A file that can be written to, as far as can be told without doing so.
   *
   * @throws UnwritableOutput if it cannot
   */
  public static EventsFile at(String name) {
    Path file = ResultDirectory.path(name);
    ResultDirectory.checkFile("--events", file, ResultFiles.EVENTS);
    boolean special = Files.exists(file) && !Files.isRegularFile(file);
    return new EventsFile(
        file,
        special
            ? file
            : file.resolveSibling("." + file.getFileName() + "." + ProcessHandle.current().pid()));
  }

  /** Begins it. */
  public EventLog begin() {
    try {
      Path parent = file.getParent();
      if (parent != null) {
        ResultDirectory.createDirectories(parent);
      }
      if (!incomplete.equals(file)) {
        incomplete.toFile().deleteOnExit(); // also of a run that is stopped
      }
      Lines writer = new Lines(Files.newBufferedWriter(incomplete));
      out = writer;
      return new EventLog(writer, Stamp.keys());
    } catch (IOException e) {
      throw new UnwritableOutput("cannot write to " + file + ": " + e.getMessage(), e);
    }
  }

  /** Nothing more comes. Unless it is kept afterwards, it was for nothing. */
  public void end() {
    if (out != null) {
      out.close();
    }
  }

  /**
   * The run has ended well: puts the file in its place.
   *
   * @throws UnwritableOutput if it could not be written wholly
   */
  public void keep() {
    try {
      if (out != null) {
        out.check();
      }
      if (!kept && !incomplete.equals(file)) {
        Files.move(incomplete, file, StandardCopyOption.REPLACE_EXISTING);
      }
      kept = true;
    } catch (IOException e) {
      if (!incomplete.equals(file)) { // a device or a pipe stays
        incomplete.toFile().delete();
      }
      throw ResultDirectory.unwritable(file, e);
    }
  }

  /** Takes all that comes; what a full disk refused is told at the end, and the run goes on. */
  private static final class Lines extends Writer {

    private final BufferedWriter out;
    private @Nullable IOException failure;

    Lines(BufferedWriter out) {
      this.out = out;
    }

    @Override
    public void write(char[] text, int from, int length) {
      if (failure == null) {
        try {
          out.write(text, from, length);
        } catch (IOException e) {
          failure = e;
        }
      }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {
      try {
        out.close();
      } catch (IOException e) {
        failure = failure == null ? e : failure;
      }
    }

    void check() throws IOException {
      if (failure != null) {
        throw failure;
      }
    }
  }

  /**
   * Opens one to be read.
   *
   * @param name a file, or a directory with one called {@link #NAME}
   * @throws ConfigError if there is none, or nothing in it
   */
  static BufferedReader open(String name) {
    Path path = ResultDirectory.path(name);
    if (Files.isDirectory(path)) {
      path = path.resolve(NAME);
      if (!Files.exists(path)) {
        throw new ConfigError(
            name
                + ": the directory contains no "
                + NAME
                + ". Create it with: faultline run ... --events "
                + name
                + "/"
                + NAME);
      }
    } else if (!Files.exists(path)) {
      throw new ConfigError(name + ": there is no such file or directory");
    }
    try {
      BufferedReader reader = TextFile.open(path);
      reader.mark(1);
      if (reader.read() < 0) {
        reader.close();
        throw new ConfigError(name + ": the event log is empty");
      }
      reader.reset();
      return reader;
    } catch (IOException e) {
      throw new ConfigError(name + ": cannot be read: " + e.getMessage(), e);
    }
  }

  /**
   * The next line that is not blank; null at the end.
   *
   * @param name for a failure's message
   */
  static @Nullable String line(BufferedReader reader, String name) {
    try {
      String line = reader.readLine();
      while (line != null && line.isBlank()) {
        line = reader.readLine();
      }
      return line;
    } catch (IOException | UncheckedIOException e) {
      throw new ConfigError(name + ": cannot be read: " + e.getMessage(), e);
    }
  }
}
