package io.faultline.app.sweeps;

import static io.faultline.app.Typed.typed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.app.Program;
import io.faultline.app.Typed;
import io.faultline.config.ConfigError;
import io.faultline.sweep.NodeSettings;
import io.faultline.sweep.run.Protection;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** A node is as closed as its owner believes. */
@Tag("integration")
class NodeOptionsTest {

  private static final String TLS =
      """
      akka.remote.artery.transport = tls-tcp
      akka.remote.artery.ssl.config-ssl-engine {
        key-store = "DIR/node.p12", key-store-password = secret, key-password = secret
        trust-store = "DIR/authority.p12", trust-store-password = secret
        hostname-verification = on
      }
      """;

  @TempDir private static Path directory;

  @BeforeAll
  static void makeKeys() throws Exception {
    String keytool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
    for (String own :
        new String[] {"node.p12", "expired.p12 -startdate -2y", "old.p12 -startdate -80d"}) {
      String options =
          " -genkeypair -alias node -keyalg EC -dname CN=n -storepass secret -keystore ";
      ProcessBuilder command = new ProcessBuilder((options + own).split(" ", -1));
      command.command().set(0, keytool);
      assertThat(command.directory(directory.toFile()).start().waitFor()).isZero();
    }
    char[] password = "secret".toCharArray();
    KeyStore store = KeyStore.getInstance("PKCS12");
    try (InputStream in = Files.newInputStream(directory.resolve("node.p12"))) {
      store.load(in, password);
    }
    KeyStore trusted = KeyStore.getInstance("PKCS12");
    trusted.load(null, null);
    trusted.setCertificateEntry("authority", store.getCertificate("node"));
    try (OutputStream out = Files.newOutputStream(directory.resolve("authority.p12"))) {
      trusted.store(out, password);
    }
    file("tls.conf", TLS);
    file("empty.conf", "");
  }

  private static String file(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name), text.replace("DIR", directory.toString()))
        .toString();
  }

  private static NodeSettings settings(int cores, StringWriter err, String... arguments) {
    NodeOptions options = new NodeOptions(Map.of("HOME", directory.toString()));
    new CommandLine(options).setErr(new PrintWriter(err)).parseArgs(arguments);
    return options.settings(cores, Optional.empty());
  }

  private static String described(String text, String... further) throws IOException {
    List<String> arguments = new ArrayList<>(List.of("--akka-config", file("akka.conf", text)));
    arguments.addAll(List.of(further));
    return Protection.describe(settings(1, new StringWriter(), arguments.toArray(String[]::new)));
  }

  private static String said(int cores, String... arguments) {
    StringWriter err = new StringWriter();
    settings(cores, err, arguments);
    return err.toString();
  }

  private static String userKey() {
    return directory.resolve(".config/faultline/cluster.key").toString();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          transport | tranport | did you mean akka.remote.artery.transport?
          artery.transport | transport | did you mean akka.remote.artery.transport?
          akka.remote | akka.remoting | has no effect on TLS
          akka. | pekko. | has no effect on TLS
          tls-tcp | tls | must be tls-tcp or tcp, not tls
          tls-tcp | tcp | is set, but TLS is off
          akka.remote.artery.transport = tls-tcp | '' | is set, but TLS is off
          ssl.config-ssl-engine | ssl | ssl.hostname-verification has no effect on TLS
          artery.ssl.config-ssl-engine | classic.netty.ssl.security | has no effect on TLS
          hostname-verification | hostname-verfication | hostname-verification?
          trust-store = | truststore = | trust-store?
          hostname-verification = on | require-mutual-authentication = off | need no certificate
          hostname-verification = on | protocol = "TLSv1.3" | no cipher suite
          hostname-verification = on | protocol = SSLv3 | protocol must be
          key-store-password = secret | key-store-password = wrong | correct key-store-password
          key-password = secret | key-password = wrong | correct key-password
          key-password = secret | key-password = ${NO_SUCH_VARIABLE} | NO_SUCH_VARIABLE
          node.p12 | absent.p12 | absent.p12 is missing
          node.p12 | tls.conf | not in the format
          node.p12 | authority.p12 | has no private key
          node.p12 | expired.p12 | renew it
          """)
  void aMistakeInTheSettingsOfTlsIsRefused(String right, String wrong, String message) {
    assertThatThrownBy(() -> described(TLS.replace(right, wrong)))
        .isInstanceOf(ConfigError.class)
        .hasMessageContainingAll("--akka-config", message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          include "tsl.conf" | tsl.conf does not exist
          include file("DIR/tsl.conf") | tsl.conf does not exist
          transport = tls-tcp | has no effect on TLS
          akka.remote.artery.ssl = on | akka.remote.artery.ssl has no effect
          akka.remote.artery.tls.enabled = on | has no effect on TLS
          ssl-config.protocol = "TLSv1.2" | has no effect on TLS
          akka.remote.artery.transport = tls-tcp | key-store keystore is missing
          include "tls.conf", akka.remote.artery.ssl.rotating-keys-engine.key-file = a | selects the keys
          include "tls.conf", akka.remote.artery.hostname-verification = on | has no effect on TLS
          include "tls.conf", akka.remote.artery.ssl.ssl-engine-provider = a.B | not on the class path
          akka.remote.deployment.enable-allow-list = off | create actors
          akka.remote.deployment.allowed-actor-classes += a.B | create actors
          """)
  void otherSettingsThatWouldNotProtectAreRefused(String text, String message) {
    assertThatThrownBy(() -> described(text))
        .isInstanceOf(ConfigError.class)
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        TLS,
        "include \"tls.conf\", include \"optional.conf\"",
        "include file(\"DIR/tls.conf\")",
        TLS
            + "akka.remote.artery.transport = TLS-TCP, akka.remote.log-remote-lifecycle-events = off",
        TLS
            + "tls { protocol = \"TLSv1.3\", enabled-algorithms = [TLS_AES_128_GCM_SHA256] }\n"
            + "akka.remote.artery.ssl.config-ssl-engine = ${tls}",
        TLS
            + "akka.remote.artery.ssl.config-ssl-engine.enabled-algorithms += TLS_AES_128_GCM_SHA256",
        TLS
            + "store-password = secret\n"
            + "akka.remote.artery.ssl.config-ssl-engine.key-password = ${store-password}"
      })
  void validSettingsOfTlsAreAccepted(String text) throws IOException {
    assertThat(described(text))
        .startsWith("protected by TLS")
        .endsWith("must sign only this cluster");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "include \"empty.conf\"",
        "include \"empty\"",
        "akka.cluster.split-brain-resolver.stable-after = 17s",
        "akka.remote.artery.advanced.tcp.outbound-client-hostname = 127.0.0.1",
        "akka.remote.artery.bind.hostname = ${akka.remote.artery.canonical.hostname}",
        "akka.remote.artery.bind.port = ${?NO_SUCH_VARIABLE}",
        "akka-persistence-jdbc.shared-databases.sweeps.db.properties.ssl = true",
        "my-pool { type = Dispatcher, throughput = 1 }"
      })
  void settingsWithoutTlsGetTheUsersKeyUnlessTheNodeIsToBeOpen(String text) throws IOException {
    assertThat(described(text)).startsWith("protected by TLS").endsWith(userKey());
    assertThat(described(text, "--insecure"))
        .startsWith("not protected")
        .contains("every user of this host");
  }

  @ParameterizedTest
  @ValueSource(strings = {"tcp", "aeron-udp"})
  void onlyTheOptionOpensANode(String transport) throws IOException {
    String text = "akka.remote.artery.transport = " + transport;

    assertThatThrownBy(() -> described(text)).hasMessageContaining("add --insecure");
    assertThat(described(text, "--insecure")).startsWith("not protected");
  }

  @Test
  void anOpenNodeHasNeitherAKeyNorCertificates() {
    assertThatThrownBy(() -> described(TLS, "--insecure"))
        .hasMessageContaining("conflicts with --insecure");
    assertThatThrownBy(() -> described("", "--insecure", "--key", userKey()))
        .hasMessageContaining("either --insecure or --key");
  }

  @Test
  void anOpenNodeOnAnotherAddressIsOpenToTheNetwork() throws IOException {
    assertThat(described("akka.remote.artery.bind.hostname = 0.0.0.0", "--insecure"))
        .contains("anyone who", "leave out --insecure");
  }

  @Test
  void anOpenSubmitterSaysSo() {
    assertThat(said(0, "--insecure")).contains("not protected", "--insecure").hasLineCount(1);
  }

  @ParameterizedTest
  @CsvSource({"--listen, 192.0.2.1:2552", "--bind, 0.0.0.0:2552"})
  void aNodeBeyondLoopbackSaysWhichFileToCopy(String option, String address) {
    assertThat(said(1, option, address)).contains("copy the key " + userKey()).hasLineCount(1);
    assertThat(said(1, option, address, "--join", "127.0.0.1:2551"))
        .contains(userKey() + " must be a copy of the first node's");
    assertThat(said(1, option, "127.0.0.1:2552")).isEmpty();
    assertThat(said(0, option, address)).isEmpty();
  }

  @Test
  void aRunningNodeWarnsDailyInTheLastMonthsOfItsKey() {
    List<String> told = new ArrayList<>();
    AtomicReference<Instant> now = new AtomicReference<>();
    NodeSettings settings = settings(1, new StringWriter());
    Instant end = settings.key().orElseThrow().expiry().certificate().getNotAfter().toInstant();
    LinkNotices notices = new LinkNotices(settings, now::get, told::add);

    for (long hours : new long[] {3000 * 24, 181 * 24, 100 * 24 + 2, 100 * 24 + 1, 25, -49}) {
      now.set(end.minus(Duration.ofHours(hours)));
      notices.aboutKey();
    }

    assertThat(told)
        .allSatisfy(line -> assertThat(line).contains(userKey(), "delete it on every host"))
        .satisfiesExactly(
            line -> assertThat(line).contains("expires on", "in 100 days"),
            line -> assertThat(line).contains("in 1 day,"),
            line -> assertThat(line).contains("expired on", "2 days ago"));
  }

  @Test
  void aSubmitterWarnsOfACertificateOnlyNearItsEnd() throws IOException {
    String old = file("old.conf", TLS.replace("node.p12", "old.p12"));

    assertThat(said(0, "--akka-config", old)).contains("old.p12 expires on", "renew it");
    assertThat(said(0, "--akka-config", file("new.conf", TLS))).isEmpty();
  }

  /** A new JVM has yet to load the classes that open a port, so it always takes longer. */
  @Test
  void aPortThatOpensTooLateIsNamed() throws Exception {
    String impatient = file("impatient.conf", "akka.remote.artery.bind.bind-timeout = 1ms");
    try (Program node =
        Program.start(
            directory.resolve("late.log"),
            "node",
            "--roles",
            "worker",
            "--akka-config",
            impatient)) {
      assertThat(node.exitCode()).as(node.said()).isEqualTo(2);
      assertThat(node.said())
          .contains("cannot listen at 127.0.0.1:0", "bind-timeout")
          .hasLineCount(1);
    }
    assertThat(
            settings(1, new StringWriter())
                .effective()
                .getDuration("akka.remote.artery.bind.bind-timeout"))
        .isGreaterThanOrEqualTo(Duration.ofMinutes(1));
  }

  @ParameterizedTest
  @ValueSource(strings = {TLS, "include \"tls.conf\"", "akka.remote.artery.transport = tcp"})
  void aKeyIsNotCombinedWithOtherSettingsOfTls(String text) throws IOException {
    Path key = directory.resolve("conflict.key");
    NodeOptions options =
        CommandLine.populateCommand(
            new NodeOptions(), "--key", key.toString(), "--akka-config", file("akka.conf", text));

    assertThatThrownBy(() -> options.settings(1, Optional.empty()))
        .hasMessageContaining("conflicts with --key");
    assertThat(key).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(strings = {"node", "sweep-status", "sweep page-cluster-sweep --out DIR/out"})
  void onlyTheFirstNodeCreatesAKey(String command) {
    String line = command + " --join 127.0.0.1:26199 --key DIR/absent.key";
    Typed refused = typed(line.replace("DIR", directory.toString()).split(" ", -1));

    assertThat(refused.exitCode()).isEqualTo(2);
    assertThat(refused.err()).contains("absent.key does not exist; copy the key").hasLineCount(1);
    assertThat(directory.resolve("absent.key")).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"node --dir DIR/node", "sweep-status", "sweep page-cluster-sweep --out DIR/out"})
  void everyCommandThatJoinsRefusesTheMistake(String command) throws IOException {
    String typo = file("typo.conf", TLS.replace("transport", "tranport"));
    String line = command + " --join 127.0.0.1:26199 --akka-config " + typo;
    Typed refused = typed(line.replace("DIR", directory.toString()).split(" ", -1));

    assertThat(refused.exitCode()).isEqualTo(2);
    assertThat(refused.err()).contains(typo, "tranport has no effect").hasLineCount(1);
  }

  @Test
  void anUnsetVariableIsNamedWithWhereToSetIt() throws IOException {
    String unset = file("unset.conf", "akka.loglevel = ${FAULTLINE_TEST_UNSET}");
    Typed refused = typed("sweep-status", "--join", "127.0.0.1:26199", "--akka-config", unset);

    assertThat(refused.exitCode()).isEqualTo(2);
    assertThat(refused.err())
        .contains("FAULTLINE_TEST_UNSET", "set it in the environment")
        .hasLineCount(1);
  }
}
