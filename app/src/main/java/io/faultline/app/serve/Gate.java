package io.faultline.app.serve;

import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.MediaTypes;
import io.faultline.config.hocon.InputLimits;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Keeps out other users, and other sites, which any page that the user has open could send here.
 *
 * @param host what the server was told to listen on
 */
record Gate(String host, Token token) {

  /** A foreign name may have been made to lead here; an address in digits cannot. */
  private static final Pattern ADDRESS = Pattern.compile("[0-9]+(\\.[0-9]+){3}|\\[[0-9a-f:.]+]");

  // Only these two paths take a request body.
  static final String POSTED = "/api/advise";
  static final String EDITED = "/api/edited";

  /** In bytes. The output of {@code sysctl -a} has about a tenth of it. */
  static final int LARGEST_BODY = 1 << 20;

  /** JSON may need two bytes for one of an edited text. */
  private static final int LARGEST_EDITED = 2 * InputLimits.MOST_BYTES;

  static boolean isForApi(HttpRequest request) {
    return request.getUri().path().startsWith("/api/");
  }

  /** Whether a request has a body that may be read. */
  boolean admitsBody(HttpRequest request) {
    try {
      check(request);
      return request.method().equals(HttpMethods.POST);
    } catch (Refusal refused) {
      return false;
    }
  }

  /** Looks only at the headers, so that a body is refused before it has been sent. */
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
    if (!token.admits(request)) {
      throw new Refusal(
          Refusal.NO_TOKEN,
          "The token is missing, or the server has a new one. Open the address that faultline serve"
              + " printed, or send its token in the header 'Authorization: Bearer TOKEN'.");
    }
    if (List.of(POSTED, EDITED).contains(request.getUri().path())) {
      checkPost(request);
    } else if (!request.method().equals(HttpMethods.GET)) {
      throw new Refusal(Refusal.WRONG, "only GET requests are supported at this path");
    }
  }

  private static void checkPost(HttpRequest request) {
    if (!request.method().equals(HttpMethods.POST)) {
      throw new Refusal(Refusal.WRONG, "only POST requests are supported at this path");
    }
    // no form can send this type, and a foreign script would need a preflight, which is refused
    if (!request.entity().getContentType().mediaType().equals(MediaTypes.APPLICATION_JSON)) {
      throw new Refusal(Refusal.WRONG_TYPE, "the Content-Type must be application/json");
    }
    long bytes =
        request
            .entity()
            .getContentLengthOption()
            .orElseThrow(() -> new Refusal(Refusal.NO_LENGTH, "a Content-Length is required"));
    if (request.getUri().path().equals(EDITED)) {
      if (bytes > LARGEST_EDITED) {
        throw EditedTexts.tooLarge();
      }
    } else if (bytes > LARGEST_BODY) {
      throw new Refusal(
          Refusal.TOO_LARGE,
          "a question with its pasted text may have at most 1 MiB; paste only a part");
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
