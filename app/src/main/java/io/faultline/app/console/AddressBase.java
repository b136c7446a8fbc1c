package io.faultline.app.console;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Tells whether the addresses of a text trace are decimal or hexadecimal. */
interface AddressBase {

  /** The base as it was typed; null if it is to be detected. */
  @Nullable String typed();

  /** The option {@code --base} of a command in which it has no other meaning. */
  final class Alone implements AddressBase {

    @Option(
        names = "--base",
        paramLabel = "10|16",
        description = "For a text trace: whether its addresses are decimal or hexadecimal.")
    private @Nullable String base;

    @Override
    public @Nullable String typed() {
      return base;
    }
  }
}
