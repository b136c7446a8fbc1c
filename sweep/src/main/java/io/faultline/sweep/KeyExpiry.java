package io.faultline.sweep;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Optional;

/**
 * When the certificate of a process ends. Running nodes keep their connections beyond that day, so
 * without a warning the user would learn of it only when a start fails.
 *
 * @param subject what a message calls the key
 * @param remedy how to replace it
 */
public record KeyExpiry(String subject, X509Certificate certificate, String remedy) {

  private static final Duration NOTICE = Duration.ofDays(180);

  /** The last day, in UTC. */
  public LocalDate day() {
    return LocalDate.ofInstant(end(), ZoneOffset.UTC);
  }

  /** Whether it has expired. */
  public boolean isOver(Instant now) {
    return now.isAfter(end());
  }

  /**
   * A sentence that changes each day, in the last half year, or in the last quarter of a short
   * certificate's life.
   */
  public Optional<String> warning(Instant now) {
    Duration left = Duration.between(now, end());
    Duration life = Duration.between(certificate.getNotBefore().toInstant(), end());
    if (left.compareTo(NOTICE) > 0 || left.compareTo(life.dividedBy(4)) > 0) {
      return Optional.empty();
    }
    long days = left.abs().toDays();
    String span = days == 0 ? "less than a day" : days + (days == 1 ? " day" : " days");
    String state =
        isOver(now)
            ? "expired on %s, %s ago, so no node or submitter can start with it"
            : "expires on %s, in %s, and no node or submitter can start with it after that";
    return Optional.of(subject + " " + state.formatted(day(), span) + "; " + remedy);
  }

  private Instant end() {
    return certificate.getNotAfter().toInstant();
  }
}
