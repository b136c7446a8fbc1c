package io.faultline.app.resident;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;

/** A standard stream that leads to the current client. Libraries may keep a reference to it. */
final class Relay extends OutputStream {

  private final Runnable onFirstWrite;
  private OutputStream client = nullOutputStream();
  private boolean written;

  Relay(Runnable onFirstWrite) {
    this.onFirstWrite = onFirstWrite;
  }

  /** Prints in the encoding that the system property names, as the JVM's own stream does. */
  PrintStream printing(String property) {
    String encoding = System.getProperty(property, Charset.defaultCharset().name());
    return new PrintStream(this, true, Charset.forName(encoding));
  }

  synchronized void connect(OutputStream next) {
    client = next;
    written = false;
  }

  synchronized boolean isWritten() {
    return written;
  }

  @Override
  public void write(int value) {
    write(new byte[] {(byte) value}, 0, 1);
  }

  @Override
  public synchronized void write(byte[] bytes, int offset, int length) {
    if (!written && length > 0) {
      written = true;
      onFirstWrite.run();
    }
    try {
      client.write(bytes, offset, length);
    } catch (IOException e) {
      client = nullOutputStream(); // The client knows the cause, and reports it.
    }
  }
}
