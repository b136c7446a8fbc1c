package io.faultline.sweep.parts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.zip.CRC32C;

/**
 * The checksum of a line of a part. It covers the keys and values, and not their spelling, so a
 * program may save the JSON in its own style.
 */
final class LineChecksum {

  static final String KEY = "checksum";

  private final CRC32C crc = new CRC32C();
  private final ByteBuffer number = ByteBuffer.allocate(Double.BYTES);

  private LineChecksum() {}

  /**
   * Computes it.
   *
   * @param line without the key {@link #KEY}
   * @param sweep the ID of the sweep, so that a line of another sweep is refused
   */
  static String of(ObjectNode line, String sweep) {
    LineChecksum sum = new LineChecksum();
    sum.add(sweep);
    sum.add(line);
    return HexFormat.of().toHexDigits((int) sum.crc.getValue());
  }

  private void add(JsonNode node) {
    if (node.isObject()) {
      crc.update('{');
      node.properties().stream()
          .sorted(Map.Entry.comparingByKey())
          .forEach(
              field -> {
                add(field.getKey());
                add(field.getValue());
              });
      crc.update('}');
    } else if (node.isArray()) {
      crc.update('[');
      node.forEach(this::add);
      crc.update(']');
    } else if (node.isNumber()) {
      crc.update(number.putDouble(0, node.doubleValue()).array());
    } else {
      add(node.asText());
    }
  }

  private void add(String text) {
    crc.update(text.getBytes(StandardCharsets.UTF_8));
    crc.update(0);
  }
}
