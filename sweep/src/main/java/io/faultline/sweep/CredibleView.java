package io.faultline.sweep;

import akka.cluster.Member;
import akka.cluster.Reachability;
import akka.cluster.UniqueAddress;
import akka.cluster.sbr.DowningStrategy;
import akka.cluster.sbr.KeepMajority;
import scala.jdk.javaapi.CollectionConverters;

/**
 * A resolver's view of its cluster, without what lost nodes have reported.
 *
 * <p>A worker that reports a lost peer, and then dies too, is both an observer and a subject of
 * unreachability. Akka 2.8.5 takes that for a partly broken network, and if the peer is not yet
 * down, it removes every node. But a node on such a network still gets the gossip through others,
 * and a dead one does not, which tells the two apart.
 */
final class CredibleView {

  private CredibleView() {}

  static DowningStrategy of(DowningStrategy view, UniqueAddress self) {
    Reachability reports =
        view.reachability().filterRecords(each -> !isLost(view, each.observer()));
    KeepMajority credible = new KeepMajority(view.selfDc(), view.role(), self);
    for (Member member : CollectionConverters.asJava(view.allMembersInDC())) {
      UniqueAddress node = member.uniqueAddress();
      if (isLost(view, node) || (view.unreachable(member) && !reports.isReachable(node))) {
        credible.addUnreachable(member);
      } else {
        credible.add(member);
      }
    }
    credible.setReachability(reports);
    credible.setSeenBy(view.seenBy());
    return credible;
  }

  private static boolean isLost(DowningStrategy view, UniqueAddress node) {
    return view.unreachable().contains(node) && !view.seenBy().contains(node.address());
  }
}
