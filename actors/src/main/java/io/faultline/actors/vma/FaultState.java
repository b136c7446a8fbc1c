package io.faultline.actors.vma;

import io.faultline.protocol.Charged;
import io.faultline.protocol.TaskMessage.Served;
import io.faultline.protocol.VmaMessage;

/**
 * What a fault waits for, with the data that it needs to continue. Each state names the message
 * that ends it. A component {@code askedAt} is the virtual time at which it asked for memory.
 */
sealed interface FaultState {

  // Every swap fault passes these two, so it shares them instead of allocating its own.
  Entering ENTERING = new Entering();
  SwappingIn SWAPPING_IN = new SwappingIn();

  /** What it waits for, for the report of a deadlock. */
  String awaited();

  /** The fault holds its pte, so other faults on the page wait for it. */
  sealed interface Holding extends FaultState {}

  /** The fault holds its pte and waits for memory, until {@link Charged}. */
  sealed interface Charging extends Holding {
    @Override
    default String awaited() {
      return "a frame from memory";
    }
  }

  /** The time of the access has not come yet, until {@link VmaMessage.FaultEntered}. */
  record Entering() implements FaultState {
    @Override
    public String awaited() {
      return "its entry into the fault handler";
    }
  }

  /** It has asked its {@link Mm} for a lock, until {@link VmaMessage.MmLocked}. */
  record Locking() implements FaultState {
    @Override
    public String awaited() {
      return "the lock of its VMA or address space";
    }
  }

  /** It sleeps behind another task's fault on the same page, until {@link VmaMessage.OnCpu}. */
  record Following() implements FaultState {
    @Override
    public String awaited() {
      return "the end of another fault on its page";
    }
  }

  /**
   * The swap cache looks its page up and may have to read it, until {@link VmaMessage.Found},
   * {@link VmaMessage.FoundRun} or {@link VmaMessage.PageReady}. Swapoff may get {@link
   * VmaMessage.NoMemory} instead.
   */
  record SwappingIn() implements Holding {
    @Override
    public String awaited() {
      return "the lookup or the read of its page";
    }
  }

  /**
   * Its task was held before it had locked a page, so it has given up its pte. {@link
   * VmaMessage.RetryFault} or {@link VmaMessage.CheckPte} claims an unchanged pte again. Otherwise
   * it reads in vain, until {@link VmaMessage.PageReady}.
   */
  record Overtakable() implements FaultState {
    @Override
    public String awaited() {
      return "its release, or the read of a page that it will not map";
    }
  }

  /** It needs the charge for a page that was swapped in, which may be refused to swapoff. */
  record ChargingSwappedIn(SwappedIn page, long askedAt) implements Charging {
    @Override
    public String awaited() {
      return "the charge of its page";
    }
  }

  /**
   * It has asked the swap cache for the rest of a large folio, until {@link
   * VmaMessage.FolioMapped}.
   *
   * @param others the other ptes that it holds, ascending
   */
  record MappingFolio(SwappedIn page, int[] others) implements Holding {
    @Override
    public String awaited() {
      return "the rest of its folio from the swap cache";
    }
  }

  /** It needs the frame for an untouched page. */
  record NewPage(long askedAt) implements Charging {}

  /**
   * It needs the frames for itself and the faults after it; see {@link NewPagesInARow}. {@link
   * VmaMessage.ChargedAhead} may bring all but the last.
   */
  record NewPagesAhead(long askedAt) implements Charging {}

  /** It needs the frames for neighbouring pages that the task stores to in one step. */
  record NewRun(long askedAt) implements Charging {}

  /**
   * It needs the frames of a large folio, which may be refused.
   *
   * @param others the other ptes that it holds, ascending
   */
  record NewFolio(int[] others, long askedAt) implements Charging {}

  /**
   * It needs the frame for the copy of a shared page.
   *
   * @param served how the shared page was obtained
   */
  record Copying(Served served, long askedAt) implements Charging {}

  /** It has asked for the slot of its page to be freed, until {@link VmaMessage.Reused}. */
  record Reusing() implements Holding {
    @Override
    public String awaited() {
      return "the swap cache to free its slot";
    }
  }

  /**
   * Its page is unreadable and it has raised SIGBUS, until {@link VmaMessage.Signaled}.
   *
   * @param served how it tried to get the page
   */
  record Signaling(Served served) implements FaultState {
    @Override
    public String awaited() {
      return "its SIGBUS";
    }
  }
}
