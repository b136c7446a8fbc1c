package io.faultline.actors.machine;

import io.faultline.actors.observe.LedgerListener;
import io.faultline.actors.observe.LedgerRows;

/** Somebody who watches the measured phase of a machine with one carrier, on that carrier. */
public interface Spectator {

  /**
   * The measured phase begins.
   *
   * @param view may be asked during {@link #atRest}
   */
  void begins(long nanos, MachineView view);

  /** Who hears what goes through a hit counter. */
  LedgerListener counter(String name, LedgerRows rows);

  /**
   * An instant has nothing left to do.
   *
   * @param last whether the run ends with it
   * @return false to end the run here
   */
  boolean atRest(long nanos, boolean last);
}
