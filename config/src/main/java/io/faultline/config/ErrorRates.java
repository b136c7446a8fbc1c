package io.faultline.config;

import io.faultline.config.hocon.Node;
import io.faultline.config.hocon.Section;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/**
 * The probabilities that a request to a drive fails in the measured phase. A rate of 0 differs from
 * an empty one only in that the results count the errors.
 */
public record ErrorRates(OptionalDouble read, OptionalDouble write) {

  public static final ErrorRates NONE =
      new ErrorRates(OptionalDouble.empty(), OptionalDouble.empty());

  private static final String READ = "read-error-rate";
  private static final String WRITE = "write-error-rate";

  static final List<String> KEYS = List.of(READ, WRITE);

  static ErrorRates of(Section device) {
    return new ErrorRates(rate(device, READ), rate(device, WRITE));
  }

  private static OptionalDouble rate(Section device, String key) {
    return device.has(key)
        ? OptionalDouble.of(device.real(key, 0, false, 1))
        : OptionalDouble.empty();
  }

  /** The probability for a write or for a read. */
  public double chance(boolean ofWrite) {
    return (ofWrite ? write : read).orElse(0);
  }

  /** Whether any request can fail. */
  public boolean any() {
    return chance(false) > 0 || chance(true) > 0;
  }

  void print(Node node) {
    read.ifPresent(rate -> node.real(READ, rate));
    write.ifPresent(rate -> node.real(WRITE, rate));
  }

  /** Refuses the errors whose consequences are not modeled. */
  static void check(Section root, Experiment experiment) {
    for (DeviceSpec device : experiment.devices()) {
      for (boolean write : List.of(false, true)) {
        if (device.errors().chance(write) > 0) {
          Optional<String> reason = whyNotModeled(experiment, device.name(), write);
          if (reason.isPresent()) {
            throw Objects.requireNonNull(root.named("devices").get(device.name()))
                .error(write ? WRITE : READ, "must be 0, because " + reason.get());
          }
        }
      }
    }
  }

  /** Why a write or a read of a drive must not fail, as a clause; empty if it may. */
  public static Optional<String> whyNotModeled(Experiment experiment, String drive, boolean write) {
    Stream<FileSpec> traced =
        experiment.processes().stream().flatMap(each -> TracedFiles.of(experiment, each).stream());
    if (Stream.concat(experiment.files().stream(), traced)
        .anyMatch(file -> file.device().equals(drive))) {
      return Optional.of("errors are not modeled on a drive that holds files");
    }
    if (experiment.devices().stream()
        .flatMap(each -> each.postProcessing().backing().stream())
        .anyMatch(backing -> backing.device().equals(drive))) {
      return Optional.of("errors are not modeled on the backing device of zram");
    }
    boolean swapoff =
        experiment.swapAreas().stream()
            .filter(area -> area.device().equals(drive))
            .anyMatch(
                area ->
                    experiment.swapoffs().stream().anyMatch(off -> off.area().equals(area.name())));
    return swapoff && !write && !KernelRule.SWAPOFF_ERROR_POISONS.in(experiment.kernel())
        ? Optional.of(
            "read errors are not modeled for a swapoff before Linux 5.19, or with "
                + KernelRule.SWAPOFF_ERROR_POISONS.settingOf(false))
        : Optional.empty();
  }
}
