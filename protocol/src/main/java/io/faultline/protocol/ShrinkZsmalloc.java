package io.faultline.protocol;

/**
 * Memory calls the shrinker of zsmalloc, the allocator that holds the compressed pages of zswap or
 * zram. Only reclaim of the whole machine sends this. There is no reply.
 *
 * @param priority the reclaim priority, from 12 (the gentlest pass) to 0
 * @param defersByPriority whether deferred work is scaled by the priority, as since Linux 5.13
 */
public record ShrinkZsmalloc(int priority, boolean defersByPriority)
    implements SwapCacheMessage.Accounting, ZswapMessage.OfPool {}
