package io.faultline.sweep;

import akka.actor.Address;
import akka.actor.typed.javadsl.ActorContext;
import akka.cluster.ClusterEvent;
import akka.cluster.ClusterEvent.MemberEvent;
import akka.cluster.ClusterEvent.ReachabilityEvent;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Subscribe;
import io.faultline.sweep.SweepMessage.NodeNews;
import io.faultline.sweep.SweepMessage.NodeNews.Kind;
import java.util.Set;

/** Tells a coordinator what the end of a worker does not: whether its node left or was lost. */
final class ClusterNews {

  private static final Set<MemberStatus> JOINED =
      Set.of(MemberStatus.weaklyUp(), MemberStatus.up(), MemberStatus.leaving());

  private ClusterNews() {}

  /** Has an actor told {@link NodeNews} if it is in a cluster, and returns its node's address. */
  static String subscribe(ActorContext<SweepMessage> context) {
    if (!context.getSystem().address().hasGlobalScope()) {
      return SweepSystem.LOCAL;
    }
    Cluster cluster = Cluster.get(context.getSystem());
    cluster
        .subscriptions()
        .tell(
            Subscribe.create(
                context.messageAdapter(MemberEvent.class, ClusterNews::ofMember),
                MemberEvent.class));
    cluster
        .subscriptions()
        .tell(
            Subscribe.create(
                context.messageAdapter(ReachabilityEvent.class, ClusterNews::ofReachability),
                ReachabilityEvent.class));
    return addressOf(cluster.selfMember());
  }

  /** Whether the node at an address has finished joining, as far as the actor's node knows. */
  static boolean hasJoined(ActorContext<?> context, Address node) {
    if (node.hasLocalScope()) {
      return true;
    }
    for (Member member : Cluster.get(context.getSystem()).state().getMembers()) {
      if (member.address().equals(node) && JOINED.contains(member.status())) {
        return true;
      }
    }
    return false;
  }

  private static NodeNews ofMember(MemberEvent event) {
    Kind kind = Kind.OTHER;
    if (event instanceof ClusterEvent.MemberUp) {
      kind = Kind.UP;
    } else if (event instanceof ClusterEvent.MemberLeft
        || event instanceof ClusterEvent.MemberExited) {
      kind = Kind.LEAVING;
    } else if (event instanceof ClusterEvent.MemberRemoved) {
      kind = Kind.REMOVED;
    }
    return new NodeNews(addressOf(event.member()), kind);
  }

  private static NodeNews ofReachability(ReachabilityEvent event) {
    return new NodeNews(
        addressOf(event.member()),
        event instanceof ClusterEvent.UnreachableMember ? Kind.UNREACHABLE : Kind.REACHABLE);
  }

  private static String addressOf(Member member) {
    Address address = member.address();
    return address.getHost().orElse("?") + ":" + address.getPort().orElse(0);
  }
}
