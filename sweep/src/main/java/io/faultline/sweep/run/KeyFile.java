package io.faultline.sweep.run;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;

import io.faultline.config.ConfigError;
import io.faultline.study.output.Failures;
import io.faultline.study.output.OwnerOnly;
import io.faultline.study.output.ShellWords;
import io.faultline.sweep.ClusterKey;
import io.faultline.sweep.KeyExpiry;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.Charset;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.UnrecoverableKeyException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * A PKCS12 store with one private key and its self-signed certificate. As with a key of SSH, the
 * file's permissions keep it secret.
 */
public final class KeyFile {

  /** No secret: keytool and the format need some password, so every file has this one. */
  private static final String PASSWORD = "faultline";

  private static final String ALIAS = "faultline";
  private static final String FORMAT = "PKCS12";
  private static final String PASSWORD_VARIABLE = "FAULTLINE_STORE_PASSWORD";

  /** A key has about 1 KiB. */
  private static final int MOST_BYTES = 64 * 1024;

  private static final String COPY = "copy the key from the cluster's first node, which creates it";

  private static final String REPLACE =
      "stop all nodes, delete it on every host, restart the first node, and copy its new key";

  private KeyFile() {}

  /**
   * Makes a new key, unless something has that name.
   *
   * @return whether it made one
   * @throws ConfigError if it cannot
   */
  public static boolean createIfAbsent(Path file) {
    if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      return false;
    }
    Path directory = file.toAbsolutePath().resolveSibling(".");
    if (!Files.isDirectory(directory)) {
      throw new ConfigError("cannot be created, because its directory does not exist");
    }
    try {
      // Only its owner can read this file. It gets its real name once it is complete.
      Path draft = Files.createTempFile(directory, ".faultline-key-", "");
      draft.toFile().deleteOnExit();
      try {
        generate(draft);
        publish(draft, file);
        return true;
      } finally {
        Files.deleteIfExists(draft);
      }
    } catch (FileAlreadyExistsException e) {
      return false; // another process was faster
    } catch (IOException e) {
      throw new ConfigError("cannot be created: " + why(e), e);
    } catch (GeneralSecurityException e) {
      throw new ConfigError("cannot be created: " + Failures.oneLine(e.getMessage()), e);
    }
  }

  /** The JDK has no public API that makes a certificate, but every Java runtime has keytool. */
  private static void generate(Path draft) throws IOException, GeneralSecurityException {
    // keytool would create a file that everyone can read, but keeps the mode of an existing store.
    KeyStore empty = KeyStore.getInstance(FORMAT);
    empty.load(null, null);
    try (OutputStream out = Files.newOutputStream(draft)) {
      empty.store(out, PASSWORD.toCharArray());
    }
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    command.addAll(List.of("-genkeypair", "-keyalg", "EC", "-groupname", "secp256r1"));
    command.addAll(List.of("-alias", ALIAS, "-dname", "CN=Faultline cluster"));
    command.addAll(List.of("-startdate", "-1d", "-validity", "3654"));
    command.addAll(List.of("-storetype", FORMAT, "-storepass:env", PASSWORD_VARIABLE));
    command.addAll(List.of("-keystore", draft.getFileName().toString()));
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(draft.resolveSibling(".").toFile())
            .redirectErrorStream(true);
    builder.environment().put(PASSWORD_VARIABLE, PASSWORD);
    Process keytool = builder.start();
    keytool.getOutputStream().close();
    String said = new String(keytool.getInputStream().readAllBytes(), Charset.defaultCharset());
    if (keytool.onExit().join().exitValue() != 0) {
      throw new GeneralSecurityException("keytool failed: " + said.strip());
    }
    try (FileChannel written = FileChannel.open(draft, StandardOpenOption.WRITE)) {
      written.force(true);
    }
  }

  /** Unlike a rename, a link fails if the name has been taken meanwhile. */
  private static void publish(Path draft, Path file) throws IOException {
    try {
      Files.createLink(file, draft);
    } catch (FileSystemException | UnsupportedOperationException e) {
      Files.move(draft, file); // for a file system without links; it refuses a taken name too
    }
  }

  /**
   * Reads a key.
   *
   * @throws ConfigError if it is unusable or not private; the message continues the file's name
   */
  public static ClusterKey read(Path file, Instant now) {
    if (Files.isDirectory(file)) {
      throw new ConfigError("is a directory; name a file, such as " + file.resolve("cluster.key"));
    }
    return read(file, now, COPY);
  }

  /** The remedy is for a file that is missing or is no key. */
  static ClusterKey read(Path file, Instant now, String remedy) {
    try {
      if (Files.exists(file) && !Files.isRegularFile(file)) {
        throw foreign(remedy);
      }
      KeyStore store = opened(file, remedy);
      if (store.size() != 1
          || !store.isKeyEntry(ALIAS)
          || !(store.getCertificate(ALIAS) instanceof X509Certificate certificate)) {
        throw foreign(remedy);
      }
      KeyExpiry expiry = new KeyExpiry("the key " + file, certificate, REPLACE);
      if (expiry.isOver(now)) {
        throw new ConfigError("expired on " + expiry.day() + "; " + REPLACE);
      }
      checkPrivate(file);
      return new ClusterKey(file, expiry, store, PASSWORD.toCharArray());
    } catch (NoSuchFileException e) {
      throw new ConfigError("does not exist; " + remedy, e);
    } catch (IOException e) {
      throw new ConfigError("cannot be read: " + why(e), e);
    } catch (GeneralSecurityException e) {
      throw new ConfigError("cannot be used for TLS: " + Failures.oneLine(e.getMessage()), e);
    }
  }

  /** Whether a file is a key that Faultline made, whatever its name, age and permissions. */
  static boolean isOne(Path file) {
    // Opening a store is slow on purpose, but the format has the alias in clear.
    String alias = new String(ALIAS.getBytes(UTF_16BE), ISO_8859_1);
    try {
      return Files.size(file) <= MOST_BYTES
          && Files.readString(file, ISO_8859_1).contains(alias)
          && opened(file, COPY).isKeyEntry(ALIAS);
    } catch (IOException | GeneralSecurityException | ConfigError another) {
      return false;
    }
  }

  private static KeyStore opened(Path file, String remedy)
      throws IOException, GeneralSecurityException {
    byte[] bytes;
    try (InputStream in = Files.newInputStream(file)) {
      bytes = in.readNBytes(MOST_BYTES);
    }
    KeyStore store = KeyStore.getInstance(FORMAT);
    try {
      store.load(new ByteArrayInputStream(bytes), PASSWORD.toCharArray());
      return store;
    } catch (IOException e) {
      // A damaged checksum looks like another password.
      throw new ConfigError(
          e.getCause() instanceof UnrecoverableKeyException
              ? "is damaged, or is a key store of your own, which needs --akka-config; " + remedy
              : "is incomplete, or is not a key that Faultline made; " + remedy,
          e);
    }
  }

  static String why(IOException failure) {
    return failure instanceof AccessDeniedException
        ? "permission denied"
        : Failures.describe(failure);
  }

  private static ConfigError foreign(String remedy) {
    return new ConfigError("is not a key that Faultline made; " + remedy);
  }

  private static void checkPrivate(Path file) throws IOException {
    if (!OwnerOnly.holdsFor(file)) {
      throw new ConfigError(
          "is open to other users; run: chmod 600 " + ShellWords.line(List.of(file.toString())));
    }
  }
}
