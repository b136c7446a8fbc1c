package io.faultline.testkit;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.ser.impl.UnsupportedTypeSerializer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;

/**
 * Writes a figure of an {@link Event} if the mapper supports {@link Optional}. Any other mapper
 * would throw, so it gets only the components.
 */
final class EventJson extends JsonSerializer<Object> {

  @Override
  public boolean isEmpty(SerializerProvider provider, Object figure) {
    try {
      JsonSerializer<?> forOptional = provider.findValueSerializer(Optional.class);
      return forOptional instanceof UnsupportedTypeSerializer;
    } catch (JsonMappingException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void serialize(Object figure, JsonGenerator json, SerializerProvider provider)
      throws IOException {
    provider.defaultSerializeValue(figure, json);
  }
}
