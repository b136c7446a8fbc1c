package io.faultline.sweep;

import akka.actor.ActorSystem;
import akka.actor.Props;
import akka.cluster.Cluster;
import akka.cluster.ClusterEvent;
import akka.cluster.DowningProvider;
import akka.cluster.UniqueAddress;
import akka.cluster.sbr.DowningStrategy;
import akka.cluster.sbr.KeepMajority;
import akka.cluster.sbr.SplitBrainResolverBase;
import akka.cluster.sbr.SplitBrainResolverProvider;
import akka.cluster.sbr.SplitBrainResolverSettings;
import akka.remote.artery.ThisActorSystemQuarantinedEvent;
import com.typesafe.config.Config;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import scala.Option;
import scala.collection.immutable.Set;
import scala.concurrent.duration.Deadline;
import scala.concurrent.duration.FiniteDuration;
import scala.jdk.javaapi.CollectionConverters;
import scala.jdk.javaapi.DurationConverters;

/**
 * Akka's split brain resolver, which waits for the time of {@link StableAfter}, and decides on the
 * {@link CredibleView}. Akka has a setting for neither, so this extends its internal base class.
 * Akka makes this class by its name.
 */
public final class SizedDowning extends DowningProvider {

  private final ActorSystem system;
  private final DowningProvider fixed;

  public SizedDowning(ActorSystem system) {
    this.system = system;
    this.fixed = new SplitBrainResolverProvider(system);
  }

  @Override
  public FiniteDuration downRemovalMargin() {
    return fixed.downRemovalMargin();
  }

  @Override
  public Option<Props> downingActorProps() {
    Config config = system.settings().config();
    if (!StableAfter.keepsMajority(config)) {
      return fixed.downingActorProps();
    }
    return Option.apply(
        Props.create(Resolver.class, Cluster.get(system), new SplitBrainResolverSettings(config)));
  }

  /**
   * How long the resolver waits from now on.
   *
   * <p>After a coordinator's node is removed, the next one waits for a margin, so that the losing
   * side has stopped. That margin should equal the stable time, but the singleton reads it only at
   * its start. The winning side therefore waits for the difference before it removes that node.
   */
  static Duration waiting(Config config, DowningStrategy view, UniqueAddress self) {
    Duration stable = StableAfter.of(config, CollectionConverters.asJava(view.allMembersInDC()));
    boolean takesOver =
        StableAfter.followsSize(config)
            && config.getString("akka.cluster.down-removal-margin").equalsIgnoreCase("off")
            && view.unreachableMembersWithRole().nonEmpty()
            && survives(CredibleView.of(view, self), self);
    return takesOver ? stable.multipliedBy(2).minus(StableAfter.forNodes(1)) : stable;
  }

  private static boolean survives(DowningStrategy view, UniqueAddress self) {
    try {
      return !view.nodesToDown(view.decide()).contains(self);
    } catch (IllegalStateException undecidable) {
      return false; // Akka's resolver answers this exception by removing all nodes.
    }
  }

  /** Connects the base class to the cluster. */
  static final class Resolver extends SplitBrainResolverBase {

    private final Cluster cluster;

    /** Replaces the base class's view while it acts on a decision. */
    private @Nullable DowningStrategy deciding;

    Resolver(Cluster cluster, SplitBrainResolverSettings settings) {
      super(
          settings.DowningStableAfter(),
          new KeepMajority(
              cluster.selfDataCenter(), settings.keepMajorityRole(), cluster.selfUniqueAddress()));
      this.cluster = cluster;
    }

    /** The constructor of the base class calls this too, so it must not use the field. */
    @Override
    public Deadline newStableDeadline() {
      ActorSystem own = context().system();
      Duration time =
          waiting(own.settings().config(), strategy(), Cluster.get(own).selfUniqueAddress());
      return DurationConverters.toScala(time).fromNow();
    }

    @Override
    public DowningStrategy strategy() {
      return deciding == null ? super.strategy() : deciding;
    }

    @Override
    public Set<UniqueAddress> actOnDecision(DowningStrategy.Decision decision) {
      if (!decision.isIndirectlyConnected()) {
        return super.actOnDecision(decision);
      }
      deciding = CredibleView.of(strategy(), selfUniqueAddress());
      try {
        return super.actOnDecision(deciding.decide());
      } finally {
        deciding = null;
      }
    }

    @Override
    public UniqueAddress selfUniqueAddress() {
      return cluster.selfUniqueAddress();
    }

    @Override
    public String selfDc() {
      return cluster.selfDataCenter();
    }

    @Override
    public void down(UniqueAddress node, DowningStrategy.Decision decision) {
      cluster.down(node.address());
    }

    @Override
    public void preStart() {
      cluster.subscribe(
          self(), ClusterEvent.initialStateAsEvents(), ClusterEvent.ClusterDomainEvent.class);
      context().system().eventStream().subscribe(self(), ThisActorSystemQuarantinedEvent.class);
    }

    @Override
    public void postStop() {
      cluster.unsubscribe(self());
      super.postStop();
    }
  }
}
