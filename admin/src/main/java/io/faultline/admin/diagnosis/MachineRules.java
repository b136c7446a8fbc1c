package io.faultline.admin.diagnosis;

import static io.faultline.config.Gauge.CACHE;
import static io.faultline.config.Gauge.MAJOR_FAULTS;
import static io.faultline.config.Gauge.READS;
import static io.faultline.config.Gauge.RECLAIMED;
import static io.faultline.config.Gauge.REFAULTS;
import static io.faultline.config.Gauge.SWAP_IN;
import static io.faultline.config.Gauge.SWAP_OUT;
import static io.faultline.config.Gauge.SWAP_USED;
import static io.faultline.config.Gauge.TOTAL;
import static io.faultline.config.Gauge.ZSWAP;

import io.faultline.config.Gauge;
import io.faultline.config.Occupant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the state of a whole machine from its figures, without a kill. */
record MachineRules(Figures machine, List<Occupant> occupants) {
  /** Reads that replace the whole page cache within so many seconds may be thrashing. */
  private static final double TURNOVER_SECONDS = 10;

  private static final double MUCH_IO_WAIT = 0.25;

  /** Less swap than this share of the available memory raises no doubt. */
  private static final double NOTABLE_SWAP = 0.01;

  private static final String OTHER_LOGS =
      "If a process was killed, add the output of 'sudo journalctl --since -7d'. Unlike dmesg, it has earlier boots and the kills of systemd-oomd and earlyoom.";

  Finding finding() {
    Finding finding =
        trouble()
            .or(this::doubt)
            .orElseGet(this::healthy)
            .say(
                Wording.memory(machine),
                Wording.swap(machine),
                Wording.rates(machine),
                Wording.pressure(machine));
    Account account = new Account(machine);
    finding.say(account.holderInWords());
    if (finding.state == State.UNDECIDED && machine.hidesSwapIns()) {
      finding.say(
          "zswap takes "
              + Wording.size(machine.get(ZSWAP))
              + ". Neither vmstat nor sar counts the swap-ins from it.");
    }
    if (!finding.state.isTrouble()
        && !finding.isCertain()
        && isShort()
        && machine.hasNoSwap()
        && account.holder().isEmpty()) {
      finding.remedy(Remedy.WITHOUT_SWAP);
    }
    boolean byProcesses =
        Set.of(State.EXHAUSTED, State.SWAPPING, State.CACHE_THRASHING).contains(finding.state);
    return byProcesses && !machine.hasMuchFree() ? finding.blame(occupants, machine) : finding;
  }

  private Optional<Finding> trouble() {
    Account account = new Account(machine);
    Optional<Part> holder = account.holder().filter(this::causesTrouble);
    if (holder.isPresent()) {
      return Optional.of(account.finding(holder.get(), machine));
    } else if (isExhausted()) {
      return Optional.of(
          new Finding(State.EXHAUSTED, machine, "Memory and swap are full.")
              .remedy(Remedy.exhausted(machine)));
    } else if (isThrashing() && (!isSwapping() || isMostlyRefaults())) {
      return Optional.of(
          new Finding(
                  State.CACHE_THRASHING,
                  machine,
                  "The page cache is thrashing: file pages are evicted and then read again.")
              .remedy(Remedy.thrashing(machine)));
    }
    return isSwapping() ? Optional.of(swapping()) : Optional.empty();
  }

  /** Readahead inflates refaults, so they must exceed the swap-ins by far. */
  private boolean isMostlyRefaults() {
    return machine.get(REFAULTS) > 10 * machine.get(SWAP_IN);
  }

  private boolean causesTrouble(Part holder) {
    if (holder.state == State.HELD_BY_DIRTY_PAGES) {
      return machine.isStalled();
    } else if (holder == Part.TMPFS && machine.hasFreeSwap()) {
      return false;
    }
    boolean suffers = machine.isStalled() || isSwapping() || isThrashing() || isExhausted();
    return suffers ? isShort() : machine.availableShare() < Figures.FULL;
  }

  private boolean isShort() {
    return machine.availableShare() < Figures.SHORT;
  }

  private boolean isExhausted() {
    return machine.isSwapFull()
        && machine.availableShare() < (machine.isCalm() ? Figures.FULL : Figures.NEARLY_FULL);
  }

  private boolean swapsOut() {
    return machine.get(SWAP_OUT) >= Figures.SWAP_RATE;
  }

  private boolean isSwapping() {
    // pages that return into free memory displace nothing
    return machine.swapsIn()
        ? swapsOut() || machine.isStalled() || !(machine.hasMuchFree() || machine.isCalm())
        : swapsOut() && machine.isStalled() && isShort();
  }

  private boolean isThrashing() {
    if (machine.hasMuchFree() || machine.isCalm()) {
      return false;
    } else if (machine.has(REFAULTS)) {
      return machine.refaults() && (machine.isStalled() || isShort());
    }
    boolean notSwap =
        machine.hasNoSwap()
            || machine.get(SWAP_USED) == 0
            || machine.get(SWAP_IN) < Figures.SWAP_RATE;
    boolean mayRead = !machine.has(READS) || machine.get(READS) >= Figures.SWAP_RATE;
    boolean roomy = machine.availableShare() >= Figures.SHORT;
    return notSwap
        && mayRead
        && ((machine.isStalled() && (isShort() || (!roomy && replacesCache(machine))))
            || (faultsUnderReclaim() && (machine.isStalled() || !roomy))
            || (replacesCache(machine) && machine.availableShare() < Figures.FULL));
  }

  /** A streaming read also causes reclaim, but hardly any major faults. */
  private boolean faultsUnderReclaim() {
    return machine.get(MAJOR_FAULTS) >= Figures.MANY_FAULTS
        && machine.get(RECLAIMED) >= Figures.SWAP_RATE;
  }

  static boolean replacesCache(Figures machine) {
    return machine.get(READS) * TURNOVER_SECONDS > machine.get(CACHE) && !machine.hasMuchFree();
  }

  private Finding swapping() {
    Finding finding = new Finding(State.SWAPPING, machine, "The machine is actively swapping.");
    return machine.hasMuchFree()
        ? finding
            .say("Much memory is free, so the limit of a cgroup is the likely cause.")
            .remedy("Find that cgroup, and raise its limit.")
            .ask(DecidingCommand.OF_CGROUPS)
        : finding.remedy(Remedy.SWAPPING);
  }

  private Optional<Finding> doubt() {
    boolean roomy = machine.availableShare() >= Figures.SHORT;
    boolean hasPressure = !Double.isNaN(machine.pressure());
    if (machine.isStalled()) {
      return machine.hasMuchFree()
          ? undecided(
              "Tasks waited for memory although much is free. Either the shortage has just ended, or a cgroup is at its limit.",
              DecidingCommand.OF_CGROUPS)
          : undecided(
              "Tasks wait for memory, but these figures do not show why.",
              DecidingCommand.OF_ACTIVITY);
    } else if (hasPressure) {
      return isShort() && (faultsUnderReclaim() || machine.swapsIn())
          ? undecided(
              "Many pages are read back. The pressure is low, but it may be from another moment.",
              DecidingCommand.OF_ACTIVITY)
          : Optional.empty();
    } else if (faultsUnderReclaim() || machine.refaults() || (!roomy && replacesCache(machine))) {
      return undecided(
          "Much is read from the drives. These figures do not tell page cache thrashing from a harmless large read.",
          DecidingCommand.OF_ACTIVITY);
    } else if (roomy) {
      return Optional.empty();
    } else if (swapsOut()) {
      return undecided(
          "Pages move to swap, but these figures do not show whether tasks wait for them.",
          DecidingCommand.OF_ACTIVITY);
    } else if (ratesWouldShowTrouble()) {
      return Optional.empty();
    } else if (!isShort()) {
      return undecided(
              "The evidence shows no kill, and has too few figures to tell whether memory is short.",
              DecidingCommand.OF_ACTIVITY)
          .map(finding -> finding.say(machine.has(Gauge.FREE) ? "" : OTHER_LOGS));
    }
    return doubtWithoutRates();
  }

  /** Memory is short, and neither pressure nor swap-ins are known, as with free or top. */
  private Optional<Finding> doubtWithoutRates() {
    String reason;
    if (machine.get(Gauge.IO_WAIT) >= MUCH_IO_WAIT) {
      reason =
          "Little memory is available, and the CPUs wait for drives "
              + Wording.percent(machine.get(Gauge.IO_WAIT))
              + " of the time. This fits thrashing, but does not prove it.";
    } else if (machine.get(SWAP_USED) > NOTABLE_SWAP * machine.available()) {
      reason =
          (machine.availableShare() < Figures.FULL
                  ? "Memory is full"
                  : "Little memory is available")
              + " and swap is in use, but these figures do not show whether the swapped pages are needed.";
    } else if (machine.availableShare() < Figures.FULL) {
      reason = "Memory is full, but these figures do not show whether tasks wait for it.";
    } else {
      return Optional.empty();
    }
    return undecided(reason, DecidingCommand.OF_ACTIVITY);
  }

  /**
   * A machine that does not swap shows its trouble only in reads and faults. One that has little
   * memory left and much in swap may be using zswap, which vmstat alone does not show.
   */
  private boolean ratesWouldShowTrouble() {
    boolean showsReads =
        machine.has(REFAULTS)
            || machine.has(MAJOR_FAULTS)
            || (machine.has(READS) && machine.has(CACHE));
    boolean mayUseZswap = !machine.has(TOTAL) && machine.get(SWAP_USED) > machine.available();
    return machine.has(SWAP_IN)
        && !mayUseZswap
        && (showsReads || (isShort() && machine.get(SWAP_USED) > 0 && machine.hasFreeSwap()));
  }

  private Optional<Finding> undecided(String reason, String command) {
    return Optional.of(new Finding(State.UNDECIDED, machine, reason).ask(command));
  }

  private Finding healthy() {
    if (machine.get(Gauge.PRESSURE_EARLIER) >= Figures.STALLED) {
      return new Finding(
              State.HEALTHY,
              machine,
              "These figures show no memory problem now, but one has just ended.")
          .say(
              "In the last minutes, tasks waited for memory %s of the time."
                  .formatted(Wording.percent(machine.get(Gauge.PRESSURE_EARLIER))))
          .ask(DecidingCommand.OF_ACTIVITY);
    }
    boolean observed = ratesWouldShowTrouble() || !Double.isNaN(machine.pressure());
    Finding finding =
        new Finding(
            State.HEALTHY,
            machine,
            isShort()
                ? "These figures "
                    + (observed ? "show no" : "do not prove a")
                    + " memory problem, but the headroom is small."
                : "These figures show no memory problem.");
    if (!machine.has(TOTAL)) {
      finding.say("They do not show how much memory is available.");
    }
    if (machine.get(SWAP_USED) > 0 && !machine.swapsIn()) {
      finding.say(
          "Nothing shows that tasks wait for the pages in swap. Idle pages in swap are harmless.");
    }
    return (isShort() && !observed) || !machine.has(TOTAL)
        ? finding.ask(DecidingCommand.OF_ACTIVITY)
        : finding;
  }
}
