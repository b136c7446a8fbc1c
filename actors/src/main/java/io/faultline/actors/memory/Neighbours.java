package io.faultline.actors.memory;

import akka.actor.typed.ActorRef;
import io.faultline.protocol.BlockDeviceMessage;
import io.faultline.protocol.MachineActor;
import io.faultline.protocol.MemoryMessage.AddDrive;
import io.faultline.protocol.MemoryMessage.AddFile;
import io.faultline.protocol.MemoryMessage.AddOomKiller;
import io.faultline.protocol.MemoryMessage.AddSwapCache;
import io.faultline.protocol.MemoryMessage.AddVma;
import io.faultline.protocol.MemoryMessage.AddZswap;
import io.faultline.protocol.MemoryMessage.Wiring;
import io.faultline.protocol.OomMessage;
import io.faultline.protocol.SwapCacheMessage;
import io.faultline.protocol.VmaMessage;
import io.faultline.protocol.ZswapMessage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Who has made itself known to memory: the VMAs, the swap cache, zswap. */
public final class Neighbours {

  /** The group of a file: each page is of whoever brought it in. */
  public static final int ANY_GROUP = -1;

  private final List<AddVma> vmas = new ArrayList<>();
  private final Map<Integer, SortedMap<Integer, AddVma>> byGroup = new TreeMap<>();
  private @Nullable ActorRef<SwapCacheMessage> swapCache;
  private @Nullable ActorRef<? super ZswapMessage> zswap;
  private @Nullable ActorRef<OomMessage> oomKiller;
  private boolean shrinker;
  private final List<ActorRef<BlockDeviceMessage>> drives = new ArrayList<>();
  private final List<AddVma> files = new ArrayList<>();

  void handle(Wiring message) {
    if (message instanceof AddVma added) {
      add(added);
    } else if (message instanceof AddFile added) {
      add(added);
    } else if (message instanceof AddSwapCache added) {
      swapCache = added.replyTo();
    } else if (message instanceof AddDrive added) {
      drives.add(added.replyTo());
    } else if (message instanceof AddZswap added) {
      zswap = added.replyTo();
      shrinker = added.shrinker();
    } else if (message instanceof AddOomKiller added) {
      oomKiller = added.replyTo();
    } else {
      throw MachineActor.unhandled(message);
    }
  }

  void add(AddVma added) {
    while (vmas.size() <= added.vma()) {
      vmas.add(added);
    }
    vmas.set(added.vma(), added);
    byGroup.computeIfAbsent(added.group(), any -> new TreeMap<>()).put(added.vma(), added);
  }

  void add(AddFile added) {
    AddVma file = new AddVma(added.file(), ANY_GROUP, true, added.replyTo());
    add(file);
    files.add(file);
  }

  /** {@code blk_flush_plug} for one of the {@link io.faultline.protocol.Writers}. */
  void unplugDrives(int writer) {
    tellDrives(new BlockDeviceMessage.Unplug(writer, false));
  }

  /** {@code wakeup_flusher_threads}, which first flushes the plug of its caller. */
  void wakeFlushers(ReclaimJob job) {
    if (job.holdsPlug()) {
      unplugDrives(job.number);
    }
    tellFiles(new VmaMessage.Sync(false));
  }

  void tellDrives(BlockDeviceMessage message) {
    drives.forEach(drive -> drive.tell(message));
  }

  void tellZswap(ZswapMessage message) {
    if (zswap != null) {
      zswap.tell(message);
    }
  }

  void tellFiles(VmaMessage message) {
    files.forEach(file -> file.replyTo().tell(message));
  }

  AddVma vma(int vma) {
    return vmas.get(vma);
  }

  /** The VMAs of a cgroup, or the files for {@link #ANY_GROUP}, in the order of their numbers. */
  public Collection<AddVma> vmasOf(int group) {
    return byGroup.getOrDefault(group, Collections.emptySortedMap()).values();
  }

  ActorRef<SwapCacheMessage> swapCache() {
    return Objects.requireNonNull(swapCache);
  }

  @Nullable ActorRef<OomMessage> oomKiller() {
    return oomKiller;
  }

  /** Null in a machine without zswap. */
  @Nullable ActorRef<? super ZswapMessage> zswap() {
    return zswap;
  }

  /** Whether zswap has a shrinker that reclaim is to call. */
  boolean shrinker() {
    return shrinker;
  }

  boolean hasFiles() {
    return !files.isEmpty();
  }
}
