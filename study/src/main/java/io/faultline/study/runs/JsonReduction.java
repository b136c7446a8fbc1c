package io.faultline.study.runs;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.function.Function;

/**
 * A reduction to a small record, which is stored as JSON.
 *
 * @param kind names all that the record depends on, apart from the run
 * @param <T> the record
 */
public record JsonReduction<T extends Record>(
    String kind, Class<T> type, Function<RunResult, T> keep) implements Reduction<T> {

  private static final ObjectMapper MAPPER = new ObjectMapper();

  @Override
  public T of(RunResult run) {
    return keep.apply(run);
  }

  @Override
  public byte[] entry(RunResult run) throws IOException {
    return MAPPER.writeValueAsBytes(of(run));
  }

  @Override
  public T read(byte[] entry) throws IOException {
    return MAPPER.readValue(entry, type);
  }
}
