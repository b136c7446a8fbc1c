package io.faultline.sweep.results;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.faultline.sweep.Maker;
import io.faultline.sweep.PointRow;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Keeps the rows of a sweep in a temporary file. Only an index by point stays in memory. */
final class RowStore implements Closeable {

  /** The place of a row in the file. Rows with equal metric names share one array of them. */
  record Entry(int point, long offset, int length, String[] metrics, Maker maker) {}

  private final FileChannel file;
  private final SortedMap<Integer, Entry> index = new TreeMap<>();
  private final Map<List<String>, String[]> metricLists = new HashMap<>();
  private final Map<Maker, Maker> makers = new HashMap<>();
  private long end;

  RowStore(Path directory) throws IOException {
    file =
        FileChannel.open(
            directory.resolve(".results-" + ProcessHandle.current().pid() + ".rows"),
            StandardOpenOption.CREATE_NEW,
            StandardOpenOption.READ,
            StandardOpenOption.WRITE,
            StandardOpenOption.DELETE_ON_CLOSE);
  }

  /** Adds a row, unless its point already has one. */
  void add(PointRow row, Maker maker) throws IOException {
    if (index.containsKey(row.point())) {
      return;
    }
    List<byte[]> texts =
        Stream.of(row.kernel(), row.experiment(), row.eventHash(), row.error())
            .map(text -> text.getBytes(UTF_8))
            .toList();
    int length =
        texts.stream().mapToInt(text -> Integer.BYTES + text.length).sum()
            + Double.BYTES * row.figures().length;
    ByteBuffer bytes = ByteBuffer.allocate(length);
    texts.forEach(text -> bytes.putInt(text.length).put(text));
    bytes.asDoubleBuffer().put(row.figures());
    bytes.rewind();
    while (bytes.hasRemaining()) {
      file.write(bytes, end + bytes.position());
    }
    String[] metrics =
        metricLists.computeIfAbsent(Arrays.asList(row.metrics()), names -> row.metrics());
    index.put(
        row.point(),
        new Entry(
            row.point(), end, length, metrics, makers.computeIfAbsent(maker, first -> first)));
    end += length;
  }

  /** The entries, ordered by point. */
  Collection<Entry> entries() {
    return Collections.unmodifiableCollection(index.values());
  }

  PointRow read(Entry entry) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(entry.length());
    while (bytes.hasRemaining()) {
      if (file.read(bytes, entry.offset() + bytes.position()) < 0) {
        throw new EOFException("the temporary file of rows was truncated");
      }
    }
    bytes.rewind();
    String kernel = text(bytes);
    String experiment = text(bytes);
    String eventHash = text(bytes);
    String error = text(bytes);
    double[] figures = new double[bytes.remaining() / Double.BYTES];
    bytes.asDoubleBuffer().get(figures);
    return new PointRow(
        entry.point(), kernel, experiment, eventHash, error, entry.metrics(), figures);
  }

  private static String text(ByteBuffer bytes) {
    byte[] text = new byte[bytes.getInt()];
    bytes.get(text);
    return new String(text, UTF_8);
  }

  /** Deletes the file. */
  @Override
  public void close() throws IOException {
    file.close();
  }
}
