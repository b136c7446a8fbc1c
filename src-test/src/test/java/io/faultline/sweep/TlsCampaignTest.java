package io.faultline.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.app.Program;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The example of {@code docs/clusters.md}: nodes that show each other certificates. */
@Tag("clusters")
@Isolated
class TlsCampaignTest {

  private static final String FENCE = "```";

  private static final String AUTHORITY =
      """
      alias store='keytool -storepass:env KEY_STORE_PASSWORD -noprompt'
      store -genkeypair -keystore authority-key.p12 -alias authority -keyalg RSA -dname CN=sweeps -ext bc:c -validity 3650
      store -exportcert -keystore authority-key.p12 -alias authority -rfc > authority.pem
      store -importcert -keystore authority.p12 -alias authority -file authority.pem
      store -genkeypair -keystore node.p12 -alias node -keyalg RSA -dname CN=127.0.0.1 -validity 3650
      store -certreq -keystore node.p12 -alias node > request.pem
      store -gencert -keystore authority-key.p12 -alias authority -ext san=ip:127.0.0.1 -validity 3650 -rfc < request.pem > node.pem
      store -importcert -keystore node.p12 -alias authority -file authority.pem
      store -importcert -keystore node.p12 -alias node -file node.pem
      """;

  @TempDir private Path directory;

  /** The settings that the manual shows. */
  private static String documented() throws IOException {
    String page = Files.readString(Path.of("..", "docs", "clusters.md"));
    String block = page.substring(page.indexOf("## Use your own certificates")).split(FENCE, -1)[1];
    return block.substring(block.indexOf('\n') + 1);
  }

  /** An authority, and a node's keys that it has signed. */
  private Path settings(String name) throws IOException, InterruptedException {
    Path place = Files.createDirectory(directory.resolve(name));
    Path script = Files.writeString(place.resolve("keys.sh"), AUTHORITY);
    ProcessBuilder shell =
        new ProcessBuilder("sh", "-e", script.toString())
            .directory(place.toFile())
            .redirectErrorStream(true)
            .redirectOutput(place.resolve("keys.log").toFile());
    shell.environment().put(Program.KEY_STORE_PASSWORD, Program.PASSWORD);
    shell
        .environment()
        .merge(
            "PATH",
            Path.of(System.getProperty("java.home"), "bin").toString(),
            (path, java) -> java + ":" + path);
    Process keys = shell.start();
    assertThat(keys.waitFor(1, TimeUnit.MINUTES)).isTrue();
    assertThat(keys.exitValue()).as(Files.readString(place.resolve("keys.log"))).isZero();
    return Files.writeString(
        place.resolve("tls.conf"), documented().replace("/etc/faultline", place.toString()));
  }

  @Test
  void nodesWithCertificatesOfOneAuthorityRunASweepAndNobodyElseJoinsThem() throws Exception {
    SmallSweep small = SmallSweep.BRIEF;
    Path file = small.file(directory);
    Path out = directory.resolve("out");
    String tls = settings("authority").toString();
    String foreign = settings("foreign").toString();
    try (Nodes nodes = Nodes.onFreePorts(directory, 3)) {
      nodes.begin(0, "--dir", directory.resolve("journal").toString(), "--akka-config", tls);
      assertThat(nodes.node(1, "--akka-config", tls).said())
          .contains("protected by TLS", "must sign only this cluster");
      nodes.add("127.0.0.1:" + Nodes.freePort(InetAddress.getLoopbackAddress()));
      Program plain = nodes.begin(2, "--insecure");
      Program stranger = nodes.begin(3, "--akka-config", foreign);
      Program refused = nodes.submit(file, directory.resolve("refused"), "--akka-config", foreign);

      Program sweep = nodes.submit(file, out, "--akka-config", tls);

      assertThat(sweep.exitCode()).as(sweep.said()).isZero();
      small.assertUndisturbedResults(out); // while the refused one waits for its minute to end
      assertThat(refused.exitCode()).as(refused.said()).isEqualTo(2);
      assertThat(refused.said()).contains("no cluster answers at 127.0.0.1:");
      plain.until(() -> plain.said().contains("is protected by TLS"));
      assertThat(plain.said()).doesNotContain("joined").containsOnlyOnce("is protected by TLS");
      assertThat(plain.said()).contains("not protected");
      assertThat(stranger.said()).doesNotContain("joined");
    }
  }
}
