package io.faultline.app.resident;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Ends this JVM if its client is killed, and stops it for as long as its client is stopped. */
final class ClientWatch implements AutoCloseable {

  private static final long PERIOD_MILLIS = 100;
  private static final int KILLED = 128 + 9;

  /** A stopped process cannot continue itself, so another one does both. */
  private static final String PAUSE =
      "kill -STOP $PPID; while grep -q ') T ' \"$0\"; do sleep 0.2; done; kill -CONT $PPID";

  private final Path stat;
  private final CountDownLatch closed = new CountDownLatch(1);

  ClientWatch(long client) {
    stat = Path.of("/proc/" + client + "/stat");
    Thread thread = new Thread(this::watch, "client-watch");
    thread.setDaemon(true);
    thread.start();
  }

  private void watch() {
    try {
      while (!closed.await(PERIOD_MILLIS, TimeUnit.MILLISECONDS)) {
        follow();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void follow() throws InterruptedException {
    try {
      String text = Files.exists(stat) ? Files.readString(stat, StandardCharsets.ISO_8859_1) : "";
      if (text.contains(") T ")) {
        new ProcessBuilder("sh", "-c", PAUSE, stat.toString()).start().waitFor();
      } else if ((text.isEmpty() || text.contains(") Z ")) && closed.getCount() > 0) {
        System.exit(KILLED);
      }
    } catch (IOException | OutOfMemoryError ignored) {
      // The command may have used up the files or the heap. The next period tries again.
    }
  }

  @Override
  public void close() {
    closed.countDown();
  }
}
