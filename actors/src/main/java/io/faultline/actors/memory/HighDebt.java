package io.faultline.actors.memory;

import io.faultline.protocol.MemoryMessage.Charge;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * {@code memcg_nr_pages_over_high} of a task that takes many faults in one system call. The task
 * pays when it returns to user space, or in a charge that may block. The charge of a large folio
 * usually may not, so such a call can fill the cgroup up to {@code memory.max}.
 *
 * <p>Source: {@code try_charge_memcg} in mm/memcontrol.c, 6.12 and 7.3 [V].
 */
final class HighDebt {

  private int pages;
  private @Nullable Charge lastCharge;

  /** Books a charge that has its frames. */
  void add(PendingCharge charge, MemoryHigh high, int batch) {
    int owed = high.refill(charge.request.cpu(), 0, batch);
    pages += owed == 0 ? 0 : Math.max(owed, charge.allocated());
    lastCharge = charge.request;
  }

  int pages() {
    return pages;
  }

  /** Returns the debt in pages, and clears it. */
  int take() {
    int owed = pages;
    pages = 0;
    return owed;
  }

  Charge lastCharge() {
    return Objects.requireNonNull(lastCharge);
  }
}
