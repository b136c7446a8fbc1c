package io.faultline.sweep;

import akka.actor.setup.Setup;
import akka.remote.artery.tcp.SSLEngineProvider;
import akka.remote.artery.tcp.SSLEngineProviderSetup;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import scala.Option;

/**
 * Mutual TLS in which both sides show the same certificate, and trust no other. The key is only in
 * this object, so it is in none of Akka's settings, which a joining node can ask for.
 */
public final class ClusterKey {

  private static final String PROTOCOL = "TLSv1.3";

  private final Path file;
  private final KeyExpiry expiry;
  private final SSLContext context;
  private volatile boolean refused;

  /** Uses the one private key of a store, which was read from that file. */
  public ClusterKey(Path file, KeyExpiry expiry, KeyStore store, char[] password)
      throws GeneralSecurityException {
    this.file = file;
    this.expiry = expiry;
    KeyManagerFactory own = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    own.init(store, password);
    TrustManagerFactory trusted =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trusted.init(store);
    context = SSLContext.getInstance(PROTOCOL);
    context.init(own.getKeyManagers(), trusted.getTrustManagers(), null);
  }

  /** The file that every peer needs a copy of. */
  public Path file() {
    return file;
  }

  public KeyExpiry expiry() {
    return expiry;
  }

  /** Whether a peer has connected to this process and failed the handshake. */
  public boolean hasRefusedPeer() {
    return refused;
  }

  /** Makes Akka's transport {@code tls-tcp} use this key. */
  Setup setup() {
    return SSLEngineProviderSetup.create(system -> new Engines());
  }

  /** Makes connections outside Akka. */
  public SSLSocketFactory sockets() {
    return context.getSocketFactory();
  }

  /** Host names are not verified, because all hosts have the same certificate. */
  private final class Engines implements SSLEngineProvider {

    @Override
    public SSLEngine createServerSSLEngine(String host, int port) {
      SSLEngine engine = engine(host, port, false);
      engine.setNeedClientAuth(true);
      return new WatchedEngine(engine, () -> refused = true);
    }

    @Override
    public SSLEngine createClientSSLEngine(String host, int port) {
      return engine(host, port, true);
    }

    private SSLEngine engine(String host, int port, boolean client) {
      SSLEngine engine = context.createSSLEngine(host, port);
      engine.setUseClientMode(client);
      engine.setEnabledProtocols(new String[] {PROTOCOL});
      return engine;
    }

    @Override
    public Option<Throwable> verifyClientSession(String host, SSLSession session) {
      return Option.empty();
    }

    @Override
    public Option<Throwable> verifyServerSession(String host, SSLSession session) {
      return Option.empty();
    }
  }
}
