package io.faultline.sweep.run;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigResolver;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueType;
import io.faultline.config.ConfigError;
import io.faultline.config.UserClasses;
import io.faultline.config.hocon.NearestName;
import io.faultline.sweep.ClusterKey;
import io.faultline.sweep.KeyExpiry;
import io.faultline.sweep.NoDeployment;
import io.faultline.sweep.NodeAddress;
import io.faultline.sweep.NodeSettings;
import io.faultline.sweep.plan.SweepClasses;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Who can use a node. Akka ignores a key that it does not know, so a mistake in the settings of TLS
 * would leave the node open, and nothing would fail if all hosts share the mistake.
 */
public final class Protection {

  /** What protects an open cluster. */
  public static final String REMEDY = "leave out --insecure on every node and submitter";

  private static final String TRANSPORT = "akka.remote.artery.transport";
  private static final String TLS = "tls-tcp";
  private static final String SSL = "akka.remote.artery.ssl";
  private static final String PROVIDER = SSL + ".ssl-engine-provider";
  private static final String STORES = SSL + ".config-ssl-engine";
  private static final String ROTATING = SSL + ".rotating-keys-engine";
  private static final String MUTUAL = STORES + ".require-mutual-authentication";
  private static final String DEPLOYMENT = "akka.remote.deployment";

  /** The section that each of Akka's own providers reads. */
  private static final Map<String, String> SECTIONS =
      Map.of(
          "akka.remote.artery.tcp.ConfigSSLEngineProvider", STORES,
          "akka.remote.artery.tcp.ssl.RotatingKeysSSLEngineProvider", ROTATING);

  private static final Pattern TLS_WORD =
      Pattern.compile("(?i)(?<![a-z])(ssl|tls)(v1|(?![a-z]))|(key|trust)[-_]?store");

  /** The journal's database has TLS settings of its own. */
  private static final Pattern DATABASE = Pattern.compile("(akka-persistence-jdbc|jdbc-|slick).*");

  private static final Pattern SUBSTITUTION = Pattern.compile("\\$\\{\\??([^}]+)}");

  private final Config effective;
  private final Config reference = ConfigFactory.defaultReferenceUnresolved().resolve();

  /** Finds the values of substitutions that the user's file does not define itself. */
  private record Lookup(Config values) implements ConfigResolver {
    @Override
    public @Nullable ConfigValue lookup(String path) {
      return values.hasPath(path) ? values.getValue(path) : null;
    }

    @Override
    public ConfigResolver withFallback(ConfigResolver fallback) {
      return this;
    }
  }

  private Protection(Config effective) {
    this.effective = effective;
  }

  /**
   * Checks the settings of a process that is about to join a cluster.
   *
   * @param file what the user has added to them
   * @throws ConfigError if they ask for TLS in a way that would not take effect, or let a peer
   *     create actors
   * @throws com.typesafe.config.ConfigException if a value is undefined or has a wrong type
   */
  public static void check(NodeSettings settings, AkkaFile file) {
    Protection protection = new Protection(settings.effective());
    protection.checkKeys(file);
    protection.checkEngine();
    protection.checkDeployment();
  }

  /**
   * Checks the settings of a process that is about to get a key, and then to join a cluster.
   *
   * @param file what the user has added to them
   * @throws ConfigError if they set up TLS too, or let a peer create actors
   * @throws com.typesafe.config.ConfigException if a value is undefined or has a wrong type
   */
  public static void checkForKey(NodeSettings settings, AkkaFile file) {
    Protection protection = new Protection(settings.effective());
    for (String key : protection.stated(file)) {
      if (isBelow(key, SSL) || (key.equals(TRANSPORT) && !hasTls(protection.effective))) {
        throw new ConfigError(key + " conflicts with --key, which sets up TLS; remove one of them");
      }
    }
    protection.checkDeployment();
  }

  /**
   * Checks the settings of a process that has no {@code --key} and has passed {@link #check}.
   *
   * @param open whether the user has asked for a process without protection
   * @return whether it needs the user's key
   * @throws ConfigError if the file says otherwise
   */
  public static boolean needsKey(NodeSettings settings, AkkaFile file, boolean open) {
    Protection protection = new Protection(settings.effective());
    boolean own = hasTls(protection.effective);
    if (own && open) {
      throw new ConfigError(TRANSPORT + " conflicts with --insecure; remove one of them");
    }
    if (!own && !open && protection.stated(file).contains(TRANSPORT)) {
      throw new ConfigError(
          TRANSPORT + " turns TLS off; remove it, or add --insecure to let everyone in");
    }
    return !own && !open;
  }

  /** When the key or certificate of a process that is about to start ends, if that is known. */
  public static Optional<KeyExpiry> expiry(NodeSettings settings) {
    Config config = settings.effective();
    if (settings.key().isEmpty()
        && hasTls(config)
        && STORES.equals(SECTIONS.get(config.getString(PROVIDER)))) {
      return Optional.of(KeyStores.check(config.getConfig(STORES)));
    }
    return settings.key().map(ClusterKey::expiry);
  }

  /** Whether TLS is known to keep out every peer without a trusted certificate. */
  public static boolean isMutualTls(NodeSettings settings) {
    if (settings.key().isPresent()) {
      return true;
    }
    Config config = settings.effective();
    String section = SECTIONS.getOrDefault(config.getString(PROVIDER), "");
    return hasTls(config)
        && (section.equals(ROTATING) || (section.equals(STORES) && config.getBoolean(MUTUAL)));
  }

  /** Whether other hosts can reach a process. */
  public static boolean isBeyondLoopback(NodeSettings settings) {
    Config config = settings.effective();
    return !Stream.of("canonical", "bind")
        .map(side -> config.getString("akka.remote.artery." + side + ".hostname"))
        .allMatch(host -> new NodeAddress(host, 0).isLoopback());
  }

  /** One sentence that says who can use a node whose settings have been checked. */
  public static String describe(NodeSettings settings) {
    if (settings.key().isPresent()) {
      return "protected by TLS: this node accepts only peers that have its key, "
          + settings.key().get().file();
    }
    Config config = settings.effective();
    if (!hasTls(config)) {
      return isBeyondLoopback(settings)
          ? "not protected: anyone who can reach its port can run experiments on this node and read its files as traces; "
              + REMEDY
          : "not protected: TLS is off, so every user of this host can run and discard sweeps on this node; "
              + REMEDY;
    }
    return isMutualTls(settings)
        ? "protected by TLS: this node accepts every certificate of the authority that it trusts, so that authority must sign only this cluster"
        : "TLS is on, but " + config.getString(PROVIDER) + " decides which peers this node accepts";
  }

  static boolean hasTls(Config config) {
    return config.getString(TRANSPORT).equalsIgnoreCase(TLS);
  }

  private SortedSet<String> stated(AkkaFile file) {
    SortedSet<String> stated = new TreeSet<>();
    file.settings()
        .resolve(ConfigResolveOptions.defaults().appendResolver(new Lookup(effective)))
        .entrySet()
        .forEach(entry -> stated.add(entry.getKey()));
    return stated;
  }

  private void checkKeys(AkkaFile file) {
    Config own = file.settings();
    SortedSet<String> stated = stated(file);
    // A section that is only there to be substituted is checked where it ends up.
    List<String> variables =
        SUBSTITUTION
            .matcher(own.root().render(ConfigRenderOptions.concise()))
            .results()
            .map(match -> match.group(1))
            .toList();
    for (String key : stated) {
      if (variables.stream().noneMatch(variable -> isBelow(key, variable)) && isStray(key)) {
        throw new ConfigError(key + " has no effect on TLS" + meant(key));
      }
    }
    String transport = effective.getString(TRANSPORT);
    if (!transport.matches("(?i)tcp|tls-tcp|aeron-udp")) {
      throw new ConfigError(TRANSPORT + " must be " + TLS + " or tcp, not " + transport);
    }
    Config properties = ConfigFactory.systemProperties().withOnlyPath("akka.remote.artery");
    properties.entrySet().forEach(entry -> stated.add(entry.getKey()));
    if (hasTls(effective)) {
      stated.forEach(this::checkSection);
      return;
    }
    String remedy =
        ", but TLS is off in these settings; set " + TRANSPORT + " = " + TLS + " in --akka-config";
    for (String key : stated) {
      if (isBelow(key, SSL)) {
        throw new ConfigError(key + " is set" + remedy);
      }
    }
    if (properties.hasPath(TRANSPORT) && hasTls(properties)) {
      throw new ConfigError("a Java option sets the transport" + remedy);
    }
    if (!file.missing().isEmpty()) {
      throw new ConfigError(
          "the included file "
              + file.missing().get(0)
              + " does not exist, and these settings have no TLS without it; correct or remove the include");
    }
  }

  private static boolean isBelow(String key, String section) {
    return key.equals(section) || key.startsWith(section + ".");
  }

  /** Whether a key is meant for TLS, but is not one that Akka's remoting reads. */
  private boolean isStray(String key) {
    String provider = effective.hasPath(PROVIDER) ? effective.getString(PROVIDER) : "";
    boolean known =
        reference.hasPath(key) && reference.getValue(key).valueType() != ConfigValueType.OBJECT;
    if (known) {
      return key.matches("(akka\\.)?ssl-config\\..*") && !hasTls(effective);
    }
    if (DATABASE.matcher(key).matches() || (hasTls(effective) && !SECTIONS.containsKey(provider))) {
      return false; // The user's own provider may read any key.
    }
    String value = String.valueOf(effective.getAnyRef(key));
    return TLS_WORD.matcher(key).find()
        || TLS_WORD.matcher(value).lookingAt()
        || tlsKeys().stream()
            .anyMatch(real -> unlikeness(key, real) <= 2 && last(key).length() > 7);
  }

  private List<String> tlsKeys() {
    List<String> keys = new ArrayList<>(List.of(TRANSPORT));
    reference.withOnlyPath(SSL).entrySet().stream()
        .map(Map.Entry::getKey)
        .sorted()
        .forEach(keys::add);
    return keys;
  }

  private String meant(String key) {
    return tlsKeys().stream()
        .min(Comparator.comparingInt(real -> unlikeness(key, real)))
        .filter(real -> unlikeness(key, real) <= 3 && last(key).length() > 3)
        .map(real -> "; did you mean " + real + "?")
        .orElse("; its keys are " + TRANSPORT + " and those in " + STORES);
  }

  /** A name that only begins like the other is a different key, such as key-store-password. */
  private static int unlikeness(String key, String real) {
    String typed = last(key);
    String name = last(real);
    return Math.max(NearestName.unlikeness(typed, name), Math.abs(typed.length() - name.length()));
  }

  private static String last(String key) {
    List<String> path = ConfigUtil.splitPath(key);
    return path.get(path.size() - 1);
  }

  private void checkSection(String key) {
    String read = SECTIONS.get(effective.getString(PROVIDER));
    if (read != null && (isBelow(key, STORES) || isBelow(key, ROTATING)) && !isBelow(key, read)) {
      throw new ConfigError(
          key + " has no effect, because " + PROVIDER + " selects the keys in " + read);
    }
  }

  private void checkEngine() {
    if (!hasTls(effective)) {
      return;
    }
    String provider = effective.getString(PROVIDER);
    String section = SECTIONS.getOrDefault(provider, "");
    if (section.equals(STORES)) {
      if (!effective.getBoolean(MUTUAL)) {
        throw new ConfigError(
            MUTUAL + " is off, so a peer would need no certificate; remove that setting");
      }
      KeyStores.check(effective.getConfig(STORES));
    } else if (section.equals(ROTATING)) {
      for (String key : List.of("key-file", "cert-file", "ca-cert-file")) {
        Path file = Path.of(effective.getConfig(ROTATING).getString(key));
        if (!Files.isReadable(file)) {
          throw new ConfigError(key + " " + file + " is missing or cannot be read");
        }
      }
    } else if (!UserClasses.exists(provider)) {
      throw new ConfigError(PROVIDER + ": " + SweepClasses.absent(provider));
    }
  }

  private void checkDeployment() {
    Config deployment = effective.getConfig(DEPLOYMENT);
    if (!deployment.getBoolean("enable-allow-list")
        || !deployment.getList("allowed-actor-classes").isEmpty()
        || !effective
            .getString("akka.actor.serializers.daemon-create")
            .equals(NoDeployment.class.getName())) {
      throw new ConfigError(
          "these settings let a peer create actors, which no sweep needs; remove those of "
              + DEPLOYMENT
              + " and of the serializer daemon-create");
    }
  }
}
