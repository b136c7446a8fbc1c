package io.faultline.actors.swap;

import akka.actor.typed.ActorRef;
import io.faultline.actors.work.WorkAccount;
import io.faultline.actors.zswap.PageCompression;
import io.faultline.config.Kernel;
import io.faultline.config.PostProcessingSpec;
import io.faultline.protocol.BlockDeviceMessage;
import io.faultline.protocol.VirtualClock;

/**
 * A zram device with writeback or recompression, and its neighbours.
 *
 * @param thread the number of the thread that makes its requests, which also identifies the device
 *     in messages
 * @param secondary the algorithm of recompression
 * @param drive the drive of its backing device; without one, the zram device itself
 * @param firstBlock where the backing device begins on that drive, in pages
 * @param repetitions a clock whose timers do not hide a deadlock
 */
public record ZramDevice(
    int thread,
    ZramPool pool,
    PostProcessingSpec spec,
    PageCompression secondary,
    ActorRef<BlockDeviceMessage> device,
    ActorRef<BlockDeviceMessage> drive,
    int firstBlock,
    Kernel kernel,
    WorkAccount work,
    VirtualClock repetitions) {

  /** The CPU time that the driver needs to get a page back from zsmalloc. */
  long unpackNanos(int page) {
    int content = pool.content(page);
    return pool.has(page, ZramPool.RECOMPRESSED)
        ? secondary.loadNanos(content, true)
        : pool.readNanos(content);
  }
}
