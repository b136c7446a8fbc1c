package io.faultline.sweep;

import akka.cluster.Member;
import com.typesafe.config.Config;
import java.time.Duration;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.StreamSupport;

/**
 * How long a cluster's view of its members must stay the same before it removes unreachable ones.
 * News takes longer to reach everyone in a larger cluster.
 */
final class StableAfter {

  private static final String RESOLVER = "akka.cluster.split-brain-resolver";
  private static final String SETTING = RESOLVER + ".stable-after";

  /** The minimum seconds for each number of nodes, from the manual of Akka 2.8. */
  private static final NavigableMap<Integer, Integer> SECONDS =
      new TreeMap<>(Map.of(5, 7, 10, 10, 20, 13, 50, 17, 100, 20, 1000, 30));

  private StableAfter() {}

  /**
   * Whether the size decides. It does not if the user has set the time, or something whose own
   * timing Akka derives from it.
   */
  static boolean followsSize(Config config) {
    return NodeSettings.RESOURCE.equals(config.getValue(SETTING).origin().resource())
        && keepsMajority(config)
        && config.getString(RESOLVER + ".down-all-when-unstable").equalsIgnoreCase("off")
        && config
            .getString("akka.cluster.downing-provider-class")
            .equals(SizedDowning.class.getName());
  }

  static boolean keepsMajority(Config config) {
    return config.getString(RESOLVER + ".active-strategy").equals("keep-majority");
  }

  /** The time for a cluster with these members, of which submitters do not count. */
  static Duration of(Config config, Iterable<Member> members) {
    if (!followsSize(config)) {
      return config.getDuration(SETTING);
    }
    return forNodes(
        (int)
            StreamSupport.stream(members.spliterator(), false)
                .filter(member -> member.hasRole(NodeSettings.MEMBER))
                .count());
  }

  /** Interpolates, so that two sides that disagree about one node wait almost equally long. */
  static Duration forNodes(int count) {
    int nodes = Math.max(SECONDS.firstKey(), Math.min(count, SECONDS.lastKey()));
    Map.Entry<Integer, Integer> below = SECONDS.floorEntry(nodes);
    Map.Entry<Integer, Integer> above = SECONDS.ceilingEntry(nodes);
    return Duration.ofSeconds(above.getValue() - below.getValue())
        .multipliedBy(nodes - below.getKey())
        .dividedBy(Math.max(1, above.getKey() - below.getKey()))
        .plusSeconds(below.getValue());
  }
}
