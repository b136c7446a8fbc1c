package io.faultline.testkit;

import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.readahead.ReadaheadHeuristic;
import io.faultline.actors.swap.SlotAllocator;
import io.faultline.actors.virtualtime.Delivery;
import io.faultline.actors.zswap.ShrinkerProtection;
import io.faultline.config.ExperimentReader;

/** A whole machine as a test states it; {@link RunAssert#assertThatRun} runs it. Immutable. */
public final class Scenario {

  private final ExperimentReader reader;
  private final boolean checkedAlways;
  private final Delivery delivery;

  private Scenario(ExperimentReader reader, boolean checkedAlways, Delivery delivery) {
    this.reader = reader;
    this.checkedAlways = checkedAlways;
    this.delivery = delivery;
  }

  /**
   * A preset, a question, or the file of an experiment or a trace, as {@code faultline run} takes
   * them.
   */
  public static Scenario of(String nameOrFile) {
    return new Scenario(ExperimentReader.of(nameOrFile), false, Delivery.AKKA);
  }

  /** An experiment in HOCON. */
  public static Scenario text(String hocon) {
    return new Scenario(ExperimentReader.text("scenario", hocon), false, Delivery.AKKA);
  }

  /** This with a key changed, as by {@code --set machine.page-cluster=0}. */
  public Scenario set(String assignment) {
    return new Scenario(reader.set(assignment), checkedAlways, delivery);
  }

  /**
   * This with windows decided by a public class that has a public constructor without parameters.
   */
  public Scenario decidedBy(Class<? extends ReadaheadHeuristic> heuristic) {
    return set("readahead.algorithm=\"" + heuristic.getName() + "\"");
  }

  /** This with the slots of all swap areas chosen by a class. */
  public Scenario slotsChosenBy(Class<? extends SlotAllocator> allocator) {
    return set("machine.slot-allocator=\"" + allocator.getName() + "\"");
  }

  /** This with a class as the protection from the zswap shrinker. It enables neither of the two. */
  public Scenario zswapProtectedBy(Class<? extends ShrinkerProtection> protection) {
    return set("zswap.shrinker-protection=\"" + protection.getName() + "\"");
  }

  /** This with the invariants checked at every instant, not only at the end: for small machines. */
  public Scenario checkedAlways() {
    return new Scenario(reader, true, delivery);
  }

  /**
   * This with the fast delivery of {@code faultline run} instead of Akka's own mailboxes. The
   * results are the same.
   */
  public Scenario withFastDelivery() {
    return new Scenario(reader, checkedAlways, Delivery.FAST);
  }

  MachineReport run() {
    Machine machine = new Machine(reader.read()).deliveredBy(delivery).withEventHash();
    return (checkedAlways ? machine.checkingAlways() : machine).run();
  }
}
