import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.faultline.config.ConfigError;
import io.faultline.lab.Comparison;
import io.faultline.lab.Lab;
import io.faultline.lab.Run;
import io.faultline.lab.Study;
import io.faultline.testkit.Event;
import io.faultline.testkit.Exploration;
import io.faultline.testkit.PageState;
import io.faultline.testkit.Scenario;
import io.faultline.testkit.SteppedMachine;

/** A program for the first 0.3.0, which added the lab and the stepped machine. Do not edit it. */
public final class Client {

  static boolean isInMemory(PageState state) {
    return switch (state) {
      case MAPPED, LOCKED, WRITEBACK, SWAP_CACHE -> true;
      case UNTOUCHED, ZSWAP, SWAP -> false;
    };
  }

  /** The argument is an experiment whose task p.t reads the first pages of p.v from swap. */
  public static void main(String[] arguments) throws Exception {
    Scenario scan = Scenario.of(arguments[0]);
    try (SteppedMachine machine = scan.start()) {
      machine.runUntil("p.t", "swapin_readahead").hold("p.t").runOthers();
      assertThat(isInMemory(machine.page("p.v", 0))).isFalse();
      machine.release("p.t").finish().keepsInvariants();

      Event event = machine.events().get(0);
      Event expected = new Event(event.nanos(), "p.t", "do_swap_page", false, event.detail());
      assertThat(event).isEqualTo(expected).hasSameHashCodeAs(expected);
      assertThat(event).usingRecursiveComparison().isEqualTo(expected);

      ObjectMapper mapper = new ObjectMapper();
      String json = mapper.writeValueAsString(event);
      assertThat(json)
          .isEqualTo(
              "{\"nanos\":%d,\"thread\":\"p.t\",\"point\":\"do_swap_page\",\"held\":false,\"detail\":\"%s\"}",
              event.nanos(), event.detail());
      assertThat(mapper.readValue(json, Event.class)).isEqualTo(event);
    }
    Exploration exploration = scan.explore(1, 2);
    assertThat(exploration.failure()).isEmpty();
    assertThat(exploration.outcomes().get(0).majorFaults("p.t")).isPositive();

    Study study = new Lab(1).open(arguments[0]);
    Run run = study.run();
    assertThat(new ObjectMapper().readTree(run.json()).at("/vmstat/pswpin").asDouble())
        .isEqualTo(run.value("pswpin"))
        .isPositive();
    assertThatThrownBy(() -> run.value("nothing")).isInstanceOf(ConfigError.class);
    Comparison comparison = study.vary("vm.page-cluster", 0, 3).seeds(2).compare("pgmajfault");
    assertThat(comparison.rows("pgmajfault").get(1).change()).isNegative();
    assertThat(comparison.failures()).isEmpty();
  }
}
