package io.faultline.determinism;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.machine.LockReport;
import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.MachineReport;
import io.faultline.config.Experiment;
import io.faultline.config.Presets;
import io.faultline.config.SmallPresets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * With the CPU model guest, nobody waits for a lightly used lock. docs/reference/cpus-and-locks.md
 * states the bounds.
 */
class LightLocksTest {

  @Test
  void bookingEveryLockFindsWaitsThatAreUsuallyLeftOut() {
    Experiment experiment = SmallPresets.of("mixed").read();

    assertThat(spinning(new Machine(experiment).bookingEveryLock().run()))
        .isGreaterThan(spinning(new Machine(experiment).run()));
  }

  /** One wait can change which thread wins a race, so only the median of the times has a bound. */
  @Tag("long-checks")
  @Test
  void theOmittedWaitsAreSmallInEveryPreset() {
    List<Double> changes = new ArrayList<>();
    for (String preset : Presets.names()) {
      Experiment experiment = SmallPresets.of(preset).read();
      if (experiment.machine().cpus() > 1
          && experiment.machine().cpu().model().lineTransferNanos() == 0) {
        double usualNanos = 0;
        double fullNanos = 0;
        for (int seed = 1; seed <= 5; seed++) {
          Experiment seeded = SmallPresets.of(preset).seed(seed).read();
          MachineReport usual = new Machine(seeded).run();
          MachineReport full = new Machine(seeded).bookingEveryLock().run();
          assertThat(spinning(full) - spinning(usual)).as(preset).isLessThan(0.025);
          usualNanos += usual.virtualNanos();
          fullNanos += full.virtualNanos();
        }
        changes.add(Math.abs(usualNanos / fullNanos - 1));
      }
    }
    changes.sort(null);

    assertThat(changes.get(changes.size() / 2)).isLessThan(0.01);
  }

  private static double spinning(MachineReport run) {
    LockReport locks = run.locks();
    return locks.share(locks.waitNanos());
  }
}
