package io.faultline.app.serve;

import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.headers.Cookie;
import akka.http.javadsl.model.headers.RawHeader;
import akka.http.scaladsl.model.IllegalUriException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import java.util.stream.StreamSupport;

/**
 * The secret that shows a request to come from the user who started the server.
 *
 * <p>A browser sends its cookies to every port of a host, and so to other users' servers too. The
 * cookie therefore has a secret of its own, which opens only the page's fixed files. Everything
 * below {@code /api/} needs the token in a header, and the page keeps it in {@code localStorage},
 * which belongs to one port.
 */
final class Token {

  private static final String PARAMETER = "token";
  private static final String SCHEME = "Bearer ";
  private static final int BYTES = 24;

  private final String token = secret();
  private final String cookie = secret();

  private static String secret() {
    byte[] bytes = new byte[BYTES];
    new SecureRandom().nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }

  /** What the address of a first visit ends with. */
  String query() {
    return "?" + PARAMETER + "=" + token;
  }

  boolean admits(HttpRequest request) {
    // The page stores the token of its address, so not even a cookie lets a wrong one pass.
    return inAddress(request)
        .map(given -> same(token, given))
        .orElseGet(() -> hasHeader(request) || (!Gate.isForApi(request) && hasCookie(request)));
  }

  /** The header that gives a first visit its cookie; empty for any other request. */
  Optional<HttpHeader> cookieFor(HttpRequest request) {
    // With SameSite=Strict, a link in the manual or in a mail would not open.
    return inAddress(request)
        .filter(given -> same(token, given))
        .map(
            given ->
                RawHeader.create(
                    "Set-Cookie",
                    cookieName(request) + "=" + cookie + "; Path=/; HttpOnly; SameSite=Lax"));
  }

  private static Optional<String> inAddress(HttpRequest request) {
    try {
      return request.getUri().path().equals("/")
          ? request.getUri().query().get(PARAMETER)
          : Optional.empty();
    } catch (IllegalUriException malformed) {
      return Optional.of("");
    }
  }

  private boolean hasHeader(HttpRequest request) {
    return request
        .getHeader("authorization")
        .map(HttpHeader::value)
        .filter(value -> value.regionMatches(true, 0, SCHEME, 0, SCHEME.length()))
        .filter(value -> same(token, value.substring(SCHEME.length())))
        .isPresent();
  }

  /** A server on another port can add a cookie of the same name, so each one is tried. */
  private boolean hasCookie(HttpRequest request) {
    return request.getHeader(Cookie.class).stream()
        .flatMap(header -> StreamSupport.stream(header.getCookies().spliterator(), false))
        .anyMatch(pair -> pair.name().equals(cookieName(request)) && same(cookie, pair.value()));
  }

  /** It has the port that the browser uses, which a tunnel can make differ from the server's. */
  private static String cookieName(HttpRequest request) {
    return "faultline-" + request.getUri().getPort();
  }

  /** Takes the same time wherever the two differ. */
  private static boolean same(String secret, String given) {
    return MessageDigest.isEqual(
        secret.getBytes(StandardCharsets.UTF_8), given.getBytes(StandardCharsets.UTF_8));
  }
}
