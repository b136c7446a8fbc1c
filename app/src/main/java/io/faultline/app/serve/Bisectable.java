package io.faultline.app.serve;

import io.faultline.config.ConfigError;
import io.faultline.config.Kernel;
import io.faultline.study.bisect.KernelChoice;
import io.faultline.study.output.ShellWords;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The way from two runs on different kernels to {@code bisect}.
 *
 * @param command null if the kernels are equal, or neither workload runs on both
 * @param workload the run whose other settings the command uses; null if it repeats both runs
 */
record Bisectable(@Nullable String command, @Nullable String workload) {
  private static final Bisectable NONE = new Bisectable(null, null);

  static Bisectable of(Choice a, Choice b) {
    return a.experiment().kernel().equals(b.experiment().kernel())
        ? NONE
        : using(a, "A", a, b).or(() -> using(b, "B", a, b)).orElse(NONE);
  }

  /** The options of {@code bisect} override the kernel that the run's own command sets. */
  private static Optional<Bisectable> using(Choice run, String name, Choice a, Choice b) {
    String good = typed(a, run);
    String bad = typed(b, run);
    try {
      boolean repeatsA = repeats(good, run, a);
      boolean repeatsB = repeats(bad, run, b);
      String command =
          run.command().replaceFirst("^faultline run ", "faultline bisect ")
              + " "
              + ShellWords.line(List.of("--good", good, "--bad", bad));
      return Optional.of(new Bisectable(command, repeatsA && repeatsB ? null : name));
    } catch (ConfigError lacksFeature) {
      return Optional.empty();
    }
  }

  private static boolean repeats(String kernel, Choice run, Choice wanted) {
    return KernelChoice.parse("--good", kernel, run.reader())
        .experiment()
        .sha256()
        .equals(wanted.experiment().sha256());
  }

  /** The kernel of a side, which also resets the rules that the workload's run overrides. */
  private static String typed(Choice side, Choice run) {
    Kernel kernel = side.experiment().kernel();
    Set<String> parts = new LinkedHashSet<>(List.of(kernel.release()));
    parts.addAll(kernel.settings());
    run.experiment().kernel().overrides().keySet().forEach(rule -> parts.add(rule.setting(kernel)));
    return String.join(",", parts);
  }
}
