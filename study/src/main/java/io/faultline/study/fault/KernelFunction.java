package io.faultline.study.fault;

import io.faultline.config.Kernel;
import io.faultline.config.Release;

/**
 * The kernel functions that the steps of a fault mirror, with the versions that renamed them.
 *
 * <p>Source: the names in 6.1.195, 6.12.122 and 7.3 [V]; those of other versions [M].
 */
enum KernelFunction {
  FAULT("handle_mm_fault"),
  SWAP_PAGE("do_swap_page"),
  OBJECT_PAGE("shmem_getpage_gfp", "5.1", "shmem_swapin_page", "5.19", "shmem_swapin_folio"),
  LOOKUP("lookup_swap_cache", "6.1", "swap_cache_get_folio"),
  HIT("lookup_swap_cache", "6.1", "swap_cache_get_folio", "6.18", "swap_update_readahead"),
  WINDOW_SIZE("swapin_readahead", "3.14", "swapin_nr_pages"),
  SLOT_WINDOW("swapin_readahead", "4.17", "swap_cluster_readahead"),
  VMA_WINDOW_SIZE("swap_readahead_detect", "4.17", "swap_ra_info", "6.11", "swap_vma_ra_win"),
  VMA_WINDOW("do_swap_page_readahead", "4.17", "swap_vma_readahead"),
  ALLOCATE(
      "read_swap_cache_async", "4.3", "__read_swap_cache_async", "7.0", "swap_cache_alloc_folio"),
  ALLOCATE_PAST_CACHE("do_swap_page", "6.12", "alloc_swap_folio", "7.0", "swap_cache_alloc_folio"),
  ALLOCATE_FOLIO("alloc_swap_folio", "7.2", "swap_cache_alloc_folio"),
  CHARGE_MAPPED(
      "mem_cgroup_try_charge_swapin",
      "3.17",
      "mem_cgroup_try_charge",
      "4.19",
      "mem_cgroup_try_charge_delay"),
  RECLAIM("do_try_to_free_pages"),
  READ("swap_readpage", "6.8", "swap_read_folio"),
  SUBMIT("submit_bio"),
  ZRAM_READ("zram_bvec_read"),
  ZRAM_BACKING_READ("read_from_bdev"),
  UNPLUG("blk_finish_plug"),
  READ_END("end_swap_bio_read", "7.3", "swap_read_end"),
  UNLOCK("unlock_page", "5.16", "folio_unlock"),
  ZSWAP_LOAD("zswap_frontswap_load", "6.6", "zswap_load"),
  ZSWAP_INVALIDATE("zswap_frontswap_invalidate_page", "6.6", "zswap_invalidate"),
  /** Of the patch "mm: bypass swap readahead for zswap", which no version has. */
  ZSWAP_PRESENT("zswap_is_present"),
  WAIT("__lock_page_or_retry", "5.16", "__folio_lock_or_retry"),
  WAKE("try_to_wake_up"),
  STALL("psi_memstall_leave"),
  MAP("page_add_anon_rmap", "6.8", "folio_add_anon_rmap_ptes"),
  WRITE_FAULT("do_wp_page"),
  FREE_SLOT("swap_entry_free", "4.11", "swap_range_free");

  @SuppressWarnings("ImmutableEnumChecker") // never written
  private final String[] history;

  /** The first name, then each later one behind the version that introduced it. */
  KernelFunction(String... history) {
    this.history = history;
  }

  String in(Kernel kernel) {
    int name = 0;
    while (name + 1 < history.length && kernel.since(Release.named(history[name + 1]))) {
      name += 2;
    }
    return history[name];
  }
}
