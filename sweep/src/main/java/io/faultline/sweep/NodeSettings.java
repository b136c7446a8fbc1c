package io.faultline.sweep;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a process is among the nodes of a cluster.
 *
 * @param listen where the others reach it
 * @param bind where it listens, which is elsewhere behind an address translation
 * @param join nodes of the cluster, most of which have to be there for it to begin; empty to begin
 *     one alone. On every node the same list is best: then also the one that began can come back
 * @param cores how many points it runs at the same time; 0 for none
 * @param journal of the coordinator, which may come to run here; empty if it must not
 * @param version of the program
 * @param schema what the program means by an experiment
 * @param more for Akka, over all else
 * @param key which every peer must have; empty if TLS is off or is set up by {@code more}
 */
public record NodeSettings(
    NodeAddress listen,
    NodeAddress bind,
    List<NodeAddress> join,
    int cores,
    Optional<SweepJournal> journal,
    String version,
    String schema,
    Config more,
    Optional<ClusterKey> key) {

  /** Of those among which the coordinator is. */
  static final String COORDINATOR = "coordinator";

  /** Of those that run points. */
  static final String WORKER = "worker";

  /** Of those that the cluster consists of, and not only submit. */
  static final String MEMBER = "member";

  /** Of the members that are in their own list of nodes to join, or have no such list. */
  static final String LISTED = "listed";

  /** The settings that all nodes start from. */
  static final String RESOURCE = "io/faultline/sweep/cluster.conf";

  /** Goes up when messages between nodes change. */
  private static final int MESSAGES = 10;

  /** Copies the list. */
  public NodeSettings {
    join = List.copyOf(join);
  }

  /** Settings without a key. */
  public NodeSettings(
      NodeAddress listen,
      NodeAddress bind,
      List<NodeAddress> join,
      int cores,
      Optional<SweepJournal> journal,
      String version,
      String schema,
      Config more) {
    this(listen, bind, join, cores, journal, version, schema, more, Optional.empty());
  }

  /** The same settings, protected by a key. */
  public NodeSettings with(ClusterKey shared) {
    return new NodeSettings(
        listen, bind, join, cores, journal, version, schema, more, Optional.of(shared));
  }

  /** One sentence for a process that cannot join, with what to check. */
  public String unanswered() {
    return "no cluster answers at %s; check that %s, that the hosts can reach each other's --listen addresses, and that they have the same key or matching TLS settings"
        .formatted(
            String.join(", ", join.stream().map(Object::toString).toList()),
            join.size() == 1
                ? "a node runs with exactly that --listen address"
                : "most of these nodes, including the first, run with exactly those --listen addresses");
  }

  /** Every setting that Akka will see. */
  public Config effective() {
    return SweepSystem.completed(config());
  }

  Config config() {
    Map<String, Object> settings = new LinkedHashMap<>();
    settings.put("akka.actor.provider", "cluster");
    settings.put("akka.remote.artery.canonical.hostname", listen.host());
    settings.put("akka.remote.artery.canonical.port", listen.port());
    settings.put("akka.remote.artery.bind.hostname", bind.host());
    settings.put("akka.remote.artery.bind.port", bind.port());
    if (key.isPresent()) {
      settings.put("akka.remote.artery.transport", "tls-tcp");
    }
    settings.put("akka.cluster.roles", roles());
    // A journal in a directory has only one coordinator, which needs no other node to be sure of
    // it.
    if (journal.map(SweepJournal::isShared).orElse(true)) {
      String counted = journal.isPresent() && isListed() ? LISTED : MEMBER;
      settings.put("akka.cluster.role." + counted + ".min-nr-of-members", majority());
    }
    settings.put(SameProgram.VERSION, version);
    settings.put(SameProgram.SCHEMA, schema);
    settings.put(SameProgram.MESSAGES, MESSAGES);
    Config config = SweepSystem.config(cores).withFallback(ConfigFactory.parseMap(settings));
    if (journal.isPresent()) {
      config = config.withFallback(journal.get().config());
    }
    return more.withFallback(config)
        .withFallback(ConfigFactory.parseResources(NodeSettings.class.getClassLoader(), RESOURCE));
  }

  /**
   * How many nodes a cluster needs to begin, so that those that are cut off from the others do not
   * begin a second one.
   */
  private int majority() {
    return Math.max(join.size(), 1) / 2 + 1;
  }

  private List<String> roles() {
    List<String> roles = new ArrayList<>();
    if (journal.isPresent()) {
      roles.add(COORDINATOR);
    }
    if (cores > 0) {
      roles.add(WORKER);
    }
    if (!roles.isEmpty()) {
      roles.add(MEMBER);
      if (isListed()) {
        roles.add(LISTED);
      }
    }
    return roles;
  }

  private boolean isListed() {
    return join.isEmpty() || join.contains(listen);
  }
}
