package io.faultline.sweep;

import akka.cluster.ConfigValidation;
import akka.cluster.Invalid;
import akka.cluster.JoinConfigCompatChecker;
import akka.cluster.Valid$;
import akka.japi.Util;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigValue;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.collection.immutable.Seq;

/**
 * Nodes of one cluster run the same program and mean the same by an experiment: otherwise a row
 * would depend on who made it. Both sides of a join ask this; Akka makes it by its name.
 *
 * <p>Who joins is told the values of all keys that it names, whole sections included. Passwords are
 * among the settings, so nobody is told anything who names others than those that are compared.
 */
public final class SameProgram extends JoinConfigCompatChecker {

  static final String VERSION = "faultline.sweep.version";
  static final String SCHEMA = "faultline.sweep.schema";

  /** What nodes say to each other, which may change while a version is being made. */
  static final String MESSAGES = "faultline.sweep.messages";

  /** How a cluster behaves, which has no secrets and which Akka compares. */
  private static final String CLUSTER = "akka.cluster.";

  private static final Set<String> COMPARED = Set.of("akka.version", VERSION, SCHEMA, MESSAGES);

  private static final Logger LOG = LoggerFactory.getLogger(SameProgram.class);

  @Override
  public Seq<String> requiredKeys() {
    return Util.immutableSeq(List.of(VERSION, SCHEMA, MESSAGES));
  }

  @Override
  public ConfigValidation check(Config theirs, Config own) {
    for (Map.Entry<String, ConfigValue> named : theirs.entrySet()) {
      if (!COMPARED.contains(named.getKey()) && !named.getKey().startsWith(CLUSTER)) {
        return invalid("rejected a joining node that requested the setting " + named.getKey());
      }
    }
    if (described(theirs).equals(described(own))) {
      return Valid$.MODULE$;
    }
    return invalid(
        "the joining node and the cluster are incompatible: the other side runs "
            + described(theirs)
            + ", and this side runs "
            + described(own));
  }

  private static ConfigValidation invalid(String reason) {
    LOG.warn(reason);
    return new Invalid(Util.immutableSeq(List.of(reason)));
  }

  private static String described(Config config) {
    return value(config, VERSION)
        + " with experiment schema "
        + value(config, SCHEMA)
        + " and message format "
        + value(config, MESSAGES);
  }

  private static String value(Config config, String key) {
    return config.hasPath(key) ? config.getString(key) : "none";
  }
}
