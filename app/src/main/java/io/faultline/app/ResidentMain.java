package io.faultline.app;

import io.faultline.app.resident.Resident;
import java.io.IOException;
import java.nio.file.Path;

/** The program as a resident JVM, which the launcher starts. */
public final class ResidentMain {

  private ResidentMain() {}

  /**
   * Runs commands until the JVM is no longer needed.
   *
   * @param arguments the directory of the slot, and the file that names a checkout's newest build
   */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    System.exit(new Resident(Path.of(arguments[0]), Main::dispatch).serve(Path.of(arguments[1])));
  }
}
