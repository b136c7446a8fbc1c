package io.faultline.app.console;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.regex.Pattern;

/**
 * Hides Akka's warning about each failed attempt to reach a node, unless {@code -v} is given. The
 * commands report that failure once. The same loggers also report lost nodes, so they stay on.
 */
public final class JoinRetryFilter extends Filter<ILoggingEvent> {

  private static final Pattern RETRY =
      Pattern.compile("Couldn't join seed nodes after|Restarting it\\..*HandshakeTimeoutException");

  @Override
  public FilterReply decide(ILoggingEvent event) {
    return Verbosity.quiet() && RETRY.matcher(String.valueOf(event.getFormattedMessage())).find()
        ? FilterReply.DENY
        : FilterReply.NEUTRAL;
  }
}
