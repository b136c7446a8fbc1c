package io.faultline.app.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.app.Main;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class HomeDirectoryTest {

  private static String expanded(String typed) {
    String home =
        Objects.requireNonNullElse(System.getenv("HOME"), System.getProperty("user.home", "~"));
    return String.join(" ", HomeDirectory.expanded(Main.commandLine(), typed.split(" ", -1)))
        .replace(home, "HOME");
  }

  @Test
  @Tag("integration")
  void aTildeIsTheHomeDirectoryOnlyInFaultlinesOwnFileOptions() {
    assertThat(expanded("run mixed --out=~/x")).isEqualTo("run mixed --out=HOME/x");
    assertThat(expanded("sweep s --out ~/x")).isEqualTo("sweep s --out HOME/x");
    assertThat(expanded("run mixed --out=./~/x")).isEqualTo("run mixed --out=./~/x");
    assertThat(expanded("trace --out=~/t tool --out=~/x"))
        .isEqualTo("trace --out=HOME/t tool --out=~/x");
  }
}
