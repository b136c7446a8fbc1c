package io.faultline.sweep.run;

import io.faultline.sweep.ClusterKey;
import io.faultline.sweep.NodeAddress;
import io.faultline.sweep.NodeSettings;
import io.faultline.sweep.SweepSystem;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * Finds out whether a key is why a process cannot join. To Akka, a node that refuses looks like one
 * that is not running, so this makes a TLS handshake of its own with each node of {@code --join}.
 * The result only chooses a message, and never decides whom to trust.
 */
public final class JoinProbe {

  /** Most processes have joined by then, and make no handshake. */
  private static final long FIRST_SECONDS = 2;

  private static final int PATIENCE_MILLIS = 5000;

  private final NodeSettings settings;
  private volatile Optional<String> refusal = Optional.empty();

  /** How a node answers a handshake. */
  enum Answer {
    NONE,
    SAME_KEY,
    OTHER_KEY,
    NO_TLS
  }

  private JoinProbe(NodeSettings settings) {
    this.settings = settings;
  }

  /** Asks in the background, until there is a result or the system has joined or ended. */
  public static JoinProbe of(NodeSettings settings, SweepSystem system) {
    JoinProbe probe = new JoinProbe(settings);
    // Which certificates the user's own settings accept is up to Akka.
    if (settings.key().isPresent() || !Protection.hasTls(settings.effective())) {
      Thread thread = new Thread(() -> probe.repeat(system), "join-probe");
      thread.setDaemon(true);
      thread.start();
    }
    return probe;
  }

  /** Why the process cannot join; empty as long as that is unknown. */
  public Optional<String> refusal() {
    return refusal;
  }

  private void repeat(SweepSystem system) {
    Answer fitting = settings.key().isPresent() ? Answer.SAME_KEY : Answer.NO_TLS;
    Map<NodeAddress, Answer> before = new HashMap<>();
    try {
      TimeUnit.SECONDS.sleep(FIRST_SECONDS);
      while (refusal.isEmpty() && !system.isEnding() && !system.hasJoined()) {
        Optional<String> found = Optional.empty();
        for (NodeAddress node : settings.join()) {
          Answer answer = node.equals(settings.listen()) ? Answer.NONE : ask(node, settings.key());
          if (answer == fitting) {
            return;
          }
          // A node that is just ending also closes a connection, but it does so only once.
          boolean again = before.put(node, answer) == answer;
          if (found.isEmpty()
              && (answer == Answer.OTHER_KEY || (answer == Answer.NO_TLS && again))) {
            found = Optional.of(sentence(node, answer));
          }
        }
        refusal = found;
        TimeUnit.SECONDS.sleep(1);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private String sentence(NodeAddress node, Answer answer) {
    if (answer == Answer.NO_TLS) {
      return node + " does not answer with TLS; if it is a node, restart it without --insecure";
    }
    return node
        + settings
            .key()
            .map(
                key ->
                    " has another key than %s; if that node is yours, copy the key file that it names at its start over this one, or pass it with --key, and start again"
                        .formatted(key.file()))
            .orElse(
                " is protected by TLS; if that node is yours, leave out --insecure, and use a copy of its key");
  }

  static Answer ask(NodeAddress node, Optional<ClusterKey> key) {
    SSLSocketFactory sockets = key.map(ClusterKey::sockets).orElseGet(JoinProbe::trustingNobody);
    try (Socket plain = new Socket()) {
      plain.connect(new InetSocketAddress(node.host(), node.port()), PATIENCE_MILLIS);
      plain.setSoTimeout(PATIENCE_MILLIS);
      try (SSLSocket tls =
          (SSLSocket) sockets.createSocket(plain, node.host(), node.port(), true)) {
        return handshake(tls);
      }
    } catch (IOException e) {
      return Answer.NONE;
    }
  }

  private static Answer handshake(SSLSocket tls) {
    try {
      tls.startHandshake();
      return Answer.SAME_KEY;
    } catch (IOException e) {
      for (Throwable cause = e; cause != null; cause = cause.getCause()) {
        if (cause instanceof CertificateException) {
          return Answer.OTHER_KEY;
        }
        if (cause instanceof SocketTimeoutException) {
          return Answer.NONE;
        }
      }
      return Answer.NO_TLS;
    }
  }

  private static SSLSocketFactory trustingNobody() {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, new TrustManager[] {new Distrust()}, null);
      return context.getSocketFactory();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java runtime has TLS", e);
    }
  }

  /** The JDK's trust manager cannot work without any certificate. */
  private static final class Distrust implements X509TrustManager {
    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      throw new CertificateException("no key");
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      throw new CertificateException("no key");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
