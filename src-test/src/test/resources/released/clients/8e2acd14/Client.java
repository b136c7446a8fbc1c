import static io.faultline.testkit.RunAssert.assertThatRun;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.config.ConfigError;
import io.faultline.lab.Lab;
import io.faultline.testkit.Event;
import io.faultline.testkit.Scenario;
import io.faultline.testkit.SteppedMachine;

/**
 * A program for the final 0.5.0. Its types are those of 744f832b, so it uses the names and texts
 * that programs pass to them. Do not edit it.
 */
public final class Client {

  /** The argument is an experiment whose task p.t reads the first pages of p.v from swap. */
  public static void main(String[] arguments) throws Exception {
    kernels(Scenario.of(arguments[0]));
    schedule(Scenario.of(arguments[0]));

    var study = new Lab(1).open(arguments[0]).vary("kernel", "6.12", "6.10").seeds(3);
    var rows = study.compare("slowest").rows("slowest");
    assertThat(rows.get(1).grade()).contains("not validated");
    assertThat(rows.get(1).gradeExplanation().orElseThrow()).isNotBlank();
  }

  static void kernels(Scenario scan) {
    for (String setting :
        new String[] {
          "kernel=\"6.12.30\"",
          "rules.prefer-nonfull-clusters=true",
          "rules.mglru-second-access-promotes=true",
          "patches.retry-under-vma-lock=true"
        }) {
      Scenario changed = scan.set("kernel=\"6.12\"").set(setting);
      assertThat(assertThatRun(changed).keepsInvariants().value("pswpin")).isPositive();
    }
    assertThatThrownBy(() -> assertThatRun(scan.set("rules.no-such-rule=true")))
        .isInstanceOf(ConfigError.class);
  }

  static void schedule(Scenario scan) {
    Scenario shared =
        scan.set("objects.o.pages=16")
            .set("processes.p.tasks.s={object=o, access=map, pattern=sequential}");
    try (SteppedMachine machine = shared.withSchedule("p.t/do_swap_page/1").start()) {
      machine.finish().keepsInvariants();
      assertThat(machine.events()).anyMatch(Event::held);
    }
  }
}
