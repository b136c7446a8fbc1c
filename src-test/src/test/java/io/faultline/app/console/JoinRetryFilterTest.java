package io.faultline.app.console;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.spi.FilterReply;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated
class JoinRetryFilterTest {
  private static final String RETRY =
      "Cluster Node [a] - Couldn't join seed nodes after [2] attempts, will try again.";

  @BeforeEach
  @AfterEach
  void quiet() {
    Verbosity.reset();
  }

  private static boolean isHidden(String message) {
    LoggingEvent event = new LoggingEvent();
    event.setMessage(message);
    return new JoinRetryFilter().decide(event) == FilterReply.DENY;
  }

  @Test
  void retriesAreHiddenAndALostNodeIsNot() {
    assertThat(isHidden(RETRY)).isTrue();
    assertThat(
            isHidden(
                "Outbound control stream to [b] failed. Restarting it. akka.remote.artery.OutboundHandshake$HandshakeTimeoutException"))
        .isTrue();
    assertThat(isHidden("Cluster Node [a] - Marking node as UNREACHABLE")).isFalse();
  }

  @Test
  void aVerboseCommandShowsTheRetries() {
    new Verbosity().log(new boolean[] {true});

    assertThat(isHidden(RETRY)).isFalse();
  }
}
