package io.faultline.app.sweeps;

import io.faultline.sweep.ClusterKey;
import io.faultline.sweep.KeyExpiry;
import io.faultline.sweep.NodeSettings;
import io.faultline.sweep.SweepSystem;
import io.faultline.sweep.run.JoinProbe;
import io.faultline.sweep.run.Protection;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Says once why a node does not get into its cluster, and once that it keeps a peer out. The node
 * keeps trying, because it may be the other side that has the wrong key. It also says daily that
 * its key is about to expire.
 */
final class LinkNotices {

  /** A node that has not joined by then says what could be wrong. */
  private static final long QUIET_SECONDS = 15;

  private final NodeSettings settings;
  private final Optional<KeyExpiry> expiry;
  private final InstantSource clock;
  private final Consumer<String> tell;
  private final Set<String> told = new HashSet<>();

  LinkNotices(NodeSettings settings, InstantSource clock, Consumer<String> tell) {
    this.expiry = Protection.expiry(settings);
    this.clock = clock;
    this.settings = settings;
    this.tell = tell;
  }

  /** What to run now and then during one attempt to be in the cluster. */
  Runnable about(SweepSystem system) {
    JoinProbe probe = JoinProbe.of(settings, system);
    long quietUntil = System.nanoTime() + TimeUnit.SECONDS.toNanos(QUIET_SECONDS);
    return new Runnable() {
      private boolean joined = settings.join().isEmpty();

      @Override
      public void run() {
        joined |= system.hasJoined();
        if (!joined) {
          probe
              .refusal()
              .or(
                  () ->
                      System.nanoTime() > quietUntil
                          ? Optional.of(settings.unanswered())
                          : Optional.empty())
              .ifPresent(why -> once("still trying, but " + why));
        }
        aboutKey();
      }
    };
  }

  void aboutKey() {
    settings
        .key()
        .filter(ClusterKey::hasRefusedPeer)
        .ifPresent(
            key ->
                once(
                    "refused a peer that did not show this node's key; if it is yours, give it a copy of %s; further ones are not reported"
                        .formatted(key.file())));
    expiry.flatMap(end -> end.warning(clock.instant())).ifPresent(this::once);
  }

  private void once(String sentence) {
    if (told.add(sentence)) {
      tell.accept(sentence);
    }
  }
}
