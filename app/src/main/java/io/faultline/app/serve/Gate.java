package io.faultline.app.serve;

import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpRequest;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Keeps other sites out, which any page that the user has open could otherwise send here.
 *
 * @param host what the server was told to listen on
 */
record Gate(String host) {

  /** A foreign name may have been made to lead here; an address in digits cannot. */
  private static final Pattern ADDRESS = Pattern.compile("[0-9]+(\\.[0-9]+){3}|\\[[0-9a-f:.]+]");

  void check(HttpRequest request) {
    String called = header(request, "host").orElse("").toLowerCase(Locale.ROOT);
    if (!isOwn(called.replaceFirst(":[0-9]+$", ""))) {
      throw new Refusal(Refusal.FORBIDDEN, "the Host header must be " + host + " or localhost");
    }
    boolean otherOrigin =
        header(request, "origin")
            .filter(origin -> !origin.equalsIgnoreCase("http://" + called))
            .isPresent();
    boolean otherSite =
        header(request, "sec-fetch-site")
            .filter(site -> !List.of("same-origin", "none").contains(site))
            .isPresent();
    // a link that holds a state may stand anywhere
    boolean followsLink =
        request.getUri().path().equals("/")
            && header(request, "sec-fetch-dest").equals(Optional.of("document"));
    if (otherOrigin || (otherSite && !followsLink)) {
      throw new Refusal(Refusal.FORBIDDEN, "requests from another origin are not allowed");
    }
    if (!request.method().equals(HttpMethods.GET)) {
      throw new Refusal(Refusal.WRONG, "only GET requests are supported");
    }
  }

  private boolean isOwn(String name) {
    boolean everywhere = host.equals("0.0.0.0") || host.equals("::");
    return List.of("localhost", "127.0.0.1", "[::1]", host, "[" + host + "]").contains(name)
        || (everywhere && ADDRESS.matcher(name).matches());
  }

  private static Optional<String> header(HttpRequest request, String name) {
    return request.getHeader(name).map(HttpHeader::value);
  }
}
