package io.faultline.readahead;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/**
 * Collects what a user's class has seen. Each run has its own copy of that class's static fields,
 * so the values travel through a logger of the JDK, which the copies share with the test.
 */
public final class Sightings<T> extends Handler implements AutoCloseable {

  private final List<T> all = new CopyOnWriteArrayList<>();
  private final Class<T> type;
  private final Logger channel;

  /** Listens for the values of a type, until it is closed. */
  public Sightings(Class<T> type) {
    this.type = type;
    channel = channel(type);
    channel.setUseParentHandlers(false);
    channel.addHandler(this);
  }

  private static Logger channel(Class<?> type) {
    return Logger.getLogger("sightings." + type.getName());
  }

  public static void note(Object value) {
    channel(value.getClass()).log(Level.INFO, "{0}", value);
  }

  public List<T> all() {
    return all;
  }

  @Override
  public void publish(LogRecord record) {
    all.add(type.cast(record.getParameters()[0]));
  }

  @Override
  public void flush() {}

  @Override
  public void close() {
    channel.removeHandler(this);
  }
}
