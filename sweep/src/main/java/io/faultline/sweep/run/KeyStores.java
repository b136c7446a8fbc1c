package io.faultline.sweep.run;

import com.typesafe.config.Config;
import io.faultline.config.ConfigError;
import io.faultline.study.output.Failures;
import io.faultline.sweep.KeyExpiry;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.UnrecoverableKeyException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;

/**
 * Checks the settings of Akka's default TLS engine. Akka uses them only when the first connection
 * is made, so a node with a wrong password would start and then never be reached.
 */
final class KeyStores {

  private KeyStores() {}

  /**
   * Checks the section {@code config-ssl-engine}.
   *
   * @return when the certificate of this process ends
   * @throws ConfigError if no connection could be made with it
   */
  static KeyExpiry check(Config engine) {
    try {
      KeyExpiry expiry = checkKey(engine);
      if (opened(engine, "trust-store").size() == 0) {
        throw new ConfigError(
            "trust-store "
                + engine.getString("trust-store")
                + " has no certificate; import that of the authority");
      }
      checkCiphers(engine.getString("protocol"), engine.getStringList("enabled-algorithms"));
      return expiry;
    } catch (GeneralSecurityException e) {
      throw new ConfigError("TLS cannot be set up: " + Failures.oneLine(e.getMessage()), e);
    }
  }

  private static KeyStore opened(Config engine, String key) throws GeneralSecurityException {
    Path file = Path.of(engine.getString(key));
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    try (InputStream in = Files.newInputStream(file)) {
      store.load(in, engine.getString(key + "-password").toCharArray());
      return store;
    } catch (IOException e) {
      String why =
          !Files.isRegularFile(file) || !Files.isReadable(file)
              ? "is missing or cannot be read; set " + key + " to a file that keytool has made"
              : e.getCause() instanceof UnrecoverableKeyException
                  ? "cannot be opened; correct " + key + "-password"
                  : "is not in the format PKCS12 or JKS; make it with keytool";
      throw new ConfigError(key + " " + file + " " + why, e);
    }
  }

  private static KeyExpiry checkKey(Config engine) throws GeneralSecurityException {
    KeyStore store = opened(engine, "key-store");
    String subject = "key-store " + engine.getString("key-store");
    String problem = " has no private key; use the store of this node, not that of the authority";
    for (String alias : Collections.list(store.aliases())) {
      if (store.isKeyEntry(alias) && store.getCertificate(alias) instanceof X509Certificate own) {
        try {
          store.getKey(alias, engine.getString("key-password").toCharArray());
          own.checkValidity();
          return new KeyExpiry(
              "the certificate in " + subject, own, "renew it, and restart this process");
        } catch (UnrecoverableKeyException e) {
          problem = " has a key that cannot be opened; correct key-password";
        } catch (CertificateException e) {
          problem =
              " has a certificate that is valid only from %s to %s; renew it"
                  .formatted(own.getNotBefore().toInstant(), own.getNotAfter().toInstant());
        }
      }
    }
    throw new ConfigError(subject + problem);
  }

  private static void checkCiphers(String protocol, List<String> suites)
      throws GeneralSecurityException {
    SSLParameters java = SSLContext.getDefault().getDefaultSSLParameters();
    if (!List.of(java.getProtocols()).contains(protocol)) {
      throw new ConfigError(
          "protocol must be " + String.join(" or ", java.getProtocols()) + ", not " + protocol);
    }
    // Only the suites of TLS 1.3 leave out the key exchange, and with it the word WITH.
    List<String> usable =
        List.of(java.getCipherSuites()).stream()
            .filter(suite -> !suite.endsWith("_SCSV"))
            .filter(suite -> suite.contains("_WITH_") != protocol.equals("TLSv1.3"))
            .toList();
    if (Collections.disjoint(usable, suites)) {
      throw new ConfigError(
          "enabled-algorithms has no cipher suite that this Java allows for "
              + protocol
              + usable.stream().findFirst().map(suite -> "; add one, such as " + suite).orElse(""));
    }
  }
}
