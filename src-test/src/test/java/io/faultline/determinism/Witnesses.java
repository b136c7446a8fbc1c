package io.faultline.determinism;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.faultline.app.Baseline;
import io.faultline.config.ConfigError;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.config.FormerDefaults;
import io.faultline.config.Interleaving;
import io.faultline.study.output.Json;
import io.faultline.study.report.Summary;
import io.faultline.study.runs.RunResult;
import io.faultline.study.runs.Runner;
import io.faultline.study.runs.WitnessCandidate;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * Picks a sample of a campaign's runs, and tells later whether they still give the same summaries.
 * {@code .ci/validate} calls it in the root of the checkout.
 */
public final class Witnesses {

  static final int MOST = 20;
  static final long BUDGET_NANOS = 10_000_000_000L;

  private static final ObjectMapper JSON =
      new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

  /** An experiment's canonical text, with the digest of its summary. */
  record Witness(String experiment, String digest) {}

  private record Candidate(String experiment, Set<String> traits, long wallNanos) {}

  private Witnesses() {}

  /** Takes {@code pick FILE CANDIDATES} or {@code replay FILE}. */
  public static void main(String[] arguments) throws Exception {
    Path file = Path.of(arguments[1]);
    if (arguments[0].equals("pick")) {
      List<Witness> picked = pick(candidates(Path.of(arguments[2])));
      System.out.printf("Picked %d witnesses.%n", picked.size());
      if (!picked.isEmpty()) {
        write(picked, file);
      }
      System.exit(0);
    }
    List<Witness> stored = read(file);
    List<Witness> changed = changed(stored);
    System.out.printf("%d of %d witnesses have changed.%n", changed.size(), stored.size());
    if (!changed.isEmpty()) {
      Path first = Path.of("target/validate", file.getFileName() + ".conf");
      Files.createDirectories(first.getParent());
      Files.writeString(first, changed.get(0).experiment());
      System.out.printf("The campaign must be repeated. The first of them is %s.%n", first);
    }
    System.exit(changed.isEmpty() ? 0 : 1);
  }

  /**
   * Takes the run with the most new traits until the budget is spent. No run gets more than a third
   * of what is left, so that there is room for others. If all are longer, it takes the shortest.
   */
  static List<Witness> pick(List<WitnessCandidate> offered) throws InterruptedException {
    List<Candidate> left = distinct(offered);
    List<String> picked = new ArrayList<>();
    Set<String> covered = new HashSet<>();
    long budget = BUDGET_NANOS;
    while (picked.size() < MOST) {
      long limit = budget / 3;
      Optional<Candidate> best =
          left.stream()
              .filter(each -> each.wallNanos() <= limit)
              .max(
                  Comparator.comparingLong(
                      each -> each.traits().stream().filter(t -> !covered.contains(t)).count()));
      if (best.isEmpty() && picked.isEmpty()) {
        best = left.stream().min(Comparator.comparingLong(Candidate::wallNanos));
      }
      if (best.isEmpty()) {
        break;
      }
      Candidate next = best.get();
      left.remove(next);
      if (isRepeatable(next.experiment())) {
        picked.add(next.experiment());
        covered.addAll(next.traits());
        budget -= next.wallNanos();
      }
    }
    List<String> digests = digests(picked);
    return IntStream.range(0, picked.size())
        .mapToObj(index -> new Witness(picked.get(index), digests.get(index)))
        .toList();
  }

  static List<Witness> changed(List<Witness> stored) throws InterruptedException {
    List<String> digests = digests(stored.stream().map(Witness::experiment).toList());
    return IntStream.range(0, stored.size())
        .filter(index -> !stored.get(index).digest().equals(digests.get(index)))
        .mapToObj(stored::get)
        .toList();
  }

  /** Orders the runs by a hash, so that ties are spread over the whole campaign. */
  private static List<Candidate> distinct(List<WitnessCandidate> offered) {
    Map<String, Candidate> byHash = new TreeMap<>();
    for (WitnessCandidate each : offered) {
      String text = each.experiment().replace(Path.of("").toAbsolutePath() + "/", "");
      byHash.merge(
          Baseline.digest(text),
          new Candidate(text, traits(text, each.counters()), each.wallNanos()),
          (one, other) -> one.wallNanos() <= other.wallNanos() ? one : other);
    }
    return new ArrayList<>(byHash.values());
  }

  /** The counters, the kernel, and each setting without its numbers, such as the LRU or a drive. */
  private static Set<String> traits(String experiment, List<String> counters) {
    Set<String> traits = new HashSet<>(counters);
    experiment
        .lines()
        .map(line -> line.startsWith("kernel") ? line : line.strip().replaceAll("[0-9.]+", ""))
        .forEach(traits::add);
    return traits;
  }

  /** A run that races, or that needs a class or a file outside the checkout, is no witness. */
  private static boolean isRepeatable(String text) {
    try {
      Experiment experiment = experiment(text);
      return !text.contains("\"/")
          && experiment.userClasses().isEmpty()
          && !(experiment.interleaving() instanceof Interleaving.Parallel);
    } catch (ConfigError e) {
      return false;
    }
  }

  private static Experiment experiment(String text) {
    return FormerDefaults.ofStored(ExperimentReader.text("witness", text)).read();
  }

  private static List<String> digests(List<String> experiments) throws InterruptedException {
    return Runner.reportingRefusals()
        .run(experiments.stream().map(Witnesses::experiment).toList(), Witnesses::digest);
  }

  private static String digest(RunResult run) {
    return run.report()
        .map(report -> digest(Json.text(Summary.of(report, 0))))
        .orElseGet(run::problem);
  }

  /** Neither the wording of a summary nor the number of messages is a result. */
  static String digest(String summary) {
    try {
      ObjectNode tree = (ObjectNode) JSON.readTree(summary);
      tree.remove(List.of("evidence", "messages"));
      return Baseline.digest(Baseline.rounded(figures(tree)));
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String figures(JsonNode node) {
    if (node.isValueNode()) {
      return node.isTextual() ? "" : node.asText();
    }
    return node.valueStream().map(Witnesses::figures).filter(s -> !s.isEmpty()).toList().toString();
  }

  static List<WitnessCandidate> candidates(Path directory) throws IOException {
    List<WitnessCandidate> candidates = new ArrayList<>();
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.toList()) {
        try {
          candidates.add(JSON.readValue(file.toFile(), WitnessCandidate.class));
        } catch (JsonProcessingException e) {
          System.out.printf("Skipped %s, whose process ended while it was written.%n", file);
        }
      }
    }
    return candidates;
  }

  static void write(List<Witness> witnesses, Path file) throws IOException {
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
      JSON.writerWithDefaultPrettyPrinter().writeValue(out, witnesses);
    }
  }

  static List<Witness> read(Path file) throws IOException {
    try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
      return List.of(JSON.readValue(in, Witness[].class));
    }
  }
}
