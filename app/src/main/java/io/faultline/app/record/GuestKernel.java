package io.faultline.app.record;

import io.faultline.config.ConfigError;
import io.faultline.config.DeviceSpec;
import io.faultline.config.Experiment;
import io.faultline.config.Kernel;
import io.faultline.device.Zram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/**
 * A kernel that is ready to boot.
 *
 * @param directory in the user's cache
 * @param release its {@code uname -r}
 * @param config the lines of its build configuration
 */
record GuestKernel(Path directory, String release, List<String> config) {

  /**
   * Downloads and builds whatever is not in the cache.
   *
   * @param named a version, a directory or an image
   */
  static GuestKernel prepare(GuestScripts scripts, String named)
      throws IOException, InterruptedException {
    if (named.isBlank()) {
      throw new ConfigError("--kernel is empty: name a version, a directory or an image");
    }
    if (named.matches("[0-9.]+") && !Kernel.named(named).since(6, 1)) {
      throw new ConfigError(
          "cannot record kernel " + named + ": choose 6.1 or later, for example --kernel 6.12");
    }
    Path directory = Path.of(scripts.run("prepare", List.of(named)).strip());
    return new GuestKernel(
        directory,
        Files.readString(directory.resolve("release")).strip(),
        Files.readAllLines(directory.resolve("config")));
  }

  /** The override that makes an experiment follow this kernel's version. */
  String assignment() {
    return "kernel=\"" + Kernel.named(release).release() + "\"";
  }

  /**
   * Refuses a compressor that this kernel's zram was built without.
   *
   * @throws ConfigError if the experiment uses one
   */
  void check(Experiment experiment) {
    for (DeviceSpec device : experiment.devices()) {
      if (device.figures() instanceof Zram zram
          && !Enactable.areasOn(experiment, device).isEmpty()) {
        String backend = zram.compressor().replace("-rle", "").toUpperCase(Locale.ROOT);
        if (config.contains("# CONFIG_ZRAM_BACKEND_" + backend + " is not set")) {
          throw Enactable.refusal(
              experiment,
              "the zram of kernel "
                  + release
                  + " was built without "
                  + zram.compressor()
                  + "; set another devices."
                  + device.name()
                  + ".compressor, or use another --kernel");
        }
      }
    }
  }
}
