package io.faultline.study.compare;

import io.faultline.study.report.HeuristicUse;
import io.faultline.study.runs.Ending;
import io.faultline.study.runs.Reduction;
import io.faultline.study.runs.RunResult;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Reduces a run to the wanted metrics. The cache stores all of them, so that a later command can
 * ask for others. A run has thousands, which is why an entry is binary.
 *
 * @param kind names all that the metrics depend on, apart from the run
 * @param measure reads a run, and may skip the metrics that are not wanted
 * @param <T> what the study makes of the metrics
 */
public record MetricsReduction<T>(
    String kind,
    BiFunction<RunResult, Predicate<String>, Reading> measure,
    Predicate<String> wanted,
    Function<MeasuredRun, T> keep)
    implements Reduction<T> {

  /** Reduces a run to some of the {@link Metrics}. */
  public MetricsReduction(Predicate<String> wanted, Function<MeasuredRun, T> keep) {
    this("metrics", (run, some) -> Metrics.reading(run, some, true), wanted, keep);
  }

  /** Reduces a run to the metrics that a study has defined for itself. */
  public MetricsReduction(
      String kind, Function<RunResult, Reading> measure, Function<MeasuredRun, T> keep) {
    this(kind, (run, some) -> measure.apply(run), metric -> true, keep);
  }

  /** Gives what {@link Metrics#reading(RunResult, Predicate, boolean)} gives. */
  public static Reduction<Reading> reading(Predicate<String> wanted, boolean acceptsKills) {
    return new MetricsReduction<>(wanted, run -> run.reading(acceptsKills));
  }

  <U> MetricsReduction<U> andThen(Function<T, U> next) {
    return new MetricsReduction<>(kind, measure, wanted, keep.andThen(next));
  }

  @Override
  public T of(RunResult run) {
    return keep.apply(
        new MeasuredRun(measure.apply(run, wanted), run.problem(), run.isValid() ? null : run));
  }

  @Override
  public byte[] entry(RunResult run) throws IOException {
    Reading all = measure.apply(run, metric -> true);
    LockLimit limit = all.limit();
    ByteArrayOutputStream entry = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(entry);
    out.writeLong(all.seed());
    out.writeUTF(all.interleaving());
    out.writeUTF(Objects.requireNonNullElse(all.failure(), run.problem()));
    out.writeBoolean(all.failure() != null);
    out.writeUTF(all.ending().name());
    out.writeBoolean(limit != null);
    if (limit != null) {
      out.writeUTF(Objects.requireNonNull(limit.lock()));
      out.writeDouble(limit.waitShare());
    }
    writeNames(all.leftInMemory(), out);
    HeuristicUse heuristic = all.heuristic();
    writeNames(heuristic == null ? List.of() : heuristic.cells().keySet(), out);
    out.writeBoolean(all.fingerprint() != null);
    out.writeLong(Objects.requireNonNullElse(all.fingerprint(), 0L));
    writeNames(all.figures().keySet(), out);
    ByteBuffer values = ByteBuffer.allocate(all.figures().size() * Double.BYTES);
    all.figures().values().forEach(values::putDouble);
    out.write(values.array());
    return entry.toByteArray();
  }

  @Override
  public T read(byte[] entry) throws IOException {
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(entry));
    long seed = in.readLong();
    String interleaving = in.readUTF();
    String problem = in.readUTF();
    String failure = in.readBoolean() ? problem : null;
    Ending ending = Ending.valueOf(in.readUTF());
    LockLimit limit = in.readBoolean() ? new LockLimit(in.readUTF(), in.readDouble()) : null;
    List<String> leftInMemory = readNames(in);
    Map<String, Double> cells = new LinkedHashMap<>();
    readNames(in).forEach(name -> cells.put(name, 1.0));
    boolean hasFingerprint = in.readBoolean();
    long fingerprint = in.readLong();
    List<String> names = readNames(in);
    byte[] values = new byte[names.size() * Double.BYTES];
    in.readFully(values);
    Map<String, Double> figures = new LinkedHashMap<>();
    for (int i = 0; i < names.size(); i++) {
      if (wanted.test(names.get(i))) {
        figures.put(names.get(i), ByteBuffer.wrap(values).getDouble(i * Double.BYTES));
      }
    }
    return keep.apply(
        new MeasuredRun(
            new Reading(
                seed,
                interleaving,
                figures,
                failure,
                ending,
                limit,
                leftInMemory,
                HeuristicUse.stored(cells),
                hasFingerprint ? fingerprint : null),
            problem,
            null));
  }

  private static void writeNames(Collection<String> names, DataOutputStream out)
      throws IOException {
    byte[] text = String.join("\n", names).getBytes(StandardCharsets.UTF_8);
    out.writeInt(names.size());
    out.writeInt(text.length);
    out.write(text);
  }

  private static List<String> readNames(DataInputStream in) throws IOException {
    int count = in.readInt();
    String text = new String(in.readNBytes(Math.max(0, in.readInt())), StandardCharsets.UTF_8);
    List<String> names = count == 0 ? List.of() : Arrays.asList(text.split("\n", -1));
    if (names.size() != count) {
      throw new IOException("a name contains a line break");
    }
    return names;
  }
}
