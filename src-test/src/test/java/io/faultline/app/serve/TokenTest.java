package io.faultline.app.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.headers.RawHeader;
import io.faultline.study.runs.ResultCache;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Only the user who has the printed address is answered. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TokenTest {

  private static final String SERVED = "HTTP/1.1 200";
  private static final String REFUSED = "HTTP/1.1 401";

  private Server server;
  private String token;
  private String cookie;

  @BeforeAll
  void start() throws IOException {
    server =
        new Server(
            "127.0.0.1", 0, new Folders(List.of()), new Limits(1, 1000), () -> ResultCache.NONE);
    token = Owner.token(server.address());
    cookie = answer("GET /?token=" + token).replaceFirst("(?s).*Set-Cookie: ([^;]+);.*", "$1");
  }

  @AfterAll
  void stop() {
    server.close();
  }

  private String answer(String start, String... headers) throws IOException {
    return answerAt(Owner.port(server.address()), start, headers);
  }

  /** The port is the one that the client names, as at the near end of a tunnel. */
  private String answerAt(int port, String start, String... headers) throws IOException {
    try (Socket socket =
        new Socket(InetAddress.getLoopbackAddress(), Owner.port(server.address()))) {
      String request =
          "%s HTTP/1.1\r\nHost: localhost:%d\r\nConnection: close\r\n%s\r\n\r\n"
              .formatted(start, port, String.join("\r\n", headers));
      socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "GET /",
        "GET /page.js",
        "GET /uplot.css",
        "GET /missing",
        "GET /?a=b=%ff",
        "GET /api/catalogue",
        "GET /api/run?source=mixed",
        "GET /api/run",
        "GET /api/missing",
        "HEAD /",
        "OPTIONS /api/advise",
        "POST /api/advise",
        "DELETE /api/run"
      })
  void everyRouteNeedsTheToken(String start) throws IOException {
    assertThat(answer(start)).startsWith(REFUSED).doesNotContain(token, "Set-Cookie");
    assertThat(answer(start, "Authorization: Bearer " + token)).doesNotStartWith(REFUSED);
  }

  @ParameterizedTest
  @CsvSource({
    "127.0.0.1, 127.0.0.1",
    "0.0.0.0, 192.0.2.1",
    "::, [::1]",
    "lab.example, lab.example"
  })
  void everyHostNeedsTheToken(String host, String called) {
    Token own = new Token();
    Gate gate = new Gate(host, own);
    HttpRequest request = HttpRequest.GET("/").addHeader(RawHeader.create("Host", called));
    assertThatThrownBy(() -> gate.check(request)).hasMessageContaining("token is missing");
    gate.check(request.withUri("/" + own.query()));
  }

  @Test
  void aVisitorAndAScriptAreToldWhatToDo() throws IOException {
    assertThat(answer("GET /")).contains("text/html", "Open the whole address");
    assertThat(answer("GET /api/sweeps")).contains("text/plain", "Authorization: Bearer TOKEN");
  }

  @Test
  void aPartOfTheTokenOrThatOfAnotherServerIsRefused() throws IOException {
    String other = Owner.token(new Token().query());
    for (String wrong : List.of("", token.substring(0, 47), token + "0", other)) {
      assertThat(answer("GET /api/sweeps", "Authorization: Bearer " + wrong)).startsWith(REFUSED);
      assertThat(answer("GET /?token=" + wrong, "Cookie: " + cookie))
          .startsWith(REFUSED)
          .doesNotContain("Set-Cookie");
    }
  }

  @Test
  void theFirstVisitGetsACookieThatIsNotTheToken() throws IOException {
    assertThat(server.address()).matches("http://127\\.0\\.0\\.1:\\d+/\\?token=[0-9a-f]{48}");
    assertThat(answer("GET /?token=" + token))
        .startsWith(SERVED)
        .contains("HttpOnly; SameSite=Lax", "Referrer-Policy: same-origin", "no-store")
        .doesNotContain(token);
    assertThat(answer("GET /", "Cookie: " + cookie)).startsWith(SERVED);
    assertThat(answer("GET /page.js", "Cookie: " + cookie)).startsWith(SERVED);
  }

  @Test
  void theCookieWhichOtherPortsReceiveTooOpensNoData() throws IOException {
    String secret = cookie.substring(cookie.indexOf('=') + 1);
    assertThat(answer("GET /api/sweeps", "Cookie: " + cookie)).startsWith(REFUSED);
    assertThat(answer("GET /api/sweeps", "Authorization: Bearer " + secret)).startsWith(REFUSED);
    assertThat(answer("GET /?token=" + secret)).startsWith(REFUSED);
  }

  @Test
  void aScriptCannotPutTheTokenIntoTheAddress() throws IOException {
    assertThat(answer("GET /api/sweeps?token=" + token)).startsWith(REFUSED);
  }

  @Test
  void theCookiesOfOtherServersDoNotDisturb() throws IOException {
    String sameName = cookie.substring(0, cookie.indexOf('=')) + "=old";
    String others = "a={\"b\": [1, 2]}; " + sameName + "; large=" + "x".repeat(10_000);
    assertThat(answer("GET /", "Cookie: " + others + "; " + cookie)).startsWith(SERVED);
    assertThat(answer("GET /", "Cookie: " + others)).startsWith(REFUSED);
  }

  @Test
  void theCookieIsNamedAfterThePortThatTheBrowserUses() throws IOException {
    assertThat(cookie).startsWith("faultline-" + Owner.port(server.address()) + "=");
    assertThat(answerAt(9000, "GET /?token=" + token)).contains("Set-Cookie: faultline-9000=");
  }
}
