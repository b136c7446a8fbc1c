package io.faultline.app;

import io.faultline.sweep.run.KeyFile;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;

/** Loads the classes for the {@link LibraryArchive}. It writes into the working directory. */
final class ArchiveTraining {

  private ArchiveTraining() {}

  /** A command that fails only makes the archive smaller, so its output is merely logged. */
  public static void main(String[] arguments) throws IOException {
    Files.writeString(
        Path.of("sweep.conf"), "experiment = shared-counter, axes.readahead = [vma], seeds = 1");
    type("run shared-counter --set kernel=6.12");
    type("compare shared-counter --vary readahead=cluster,vma --seeds 2");
    String address = freeAddress();
    KeyFile.createIfAbsent(Path.of("key"));
    Thread node =
        new Thread(() -> type("node --key key --cores 1 --dir journal --listen " + address));
    node.setDaemon(true);
    node.start();
    type("sweep sweep.conf --key key --out joined --join " + address);
    Runtime.getRuntime().halt(0);
  }

  private static String freeAddress() throws IOException {
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return "127.0.0.1:" + free.getLocalPort();
    }
  }

  private static void type(String command) {
    System.out.println(Typed.typed(command.split(" ", -1)));
  }
}
