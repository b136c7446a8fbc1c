import static io.faultline.testkit.RunAssert.assertThatRun;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.javadsl.Behaviors;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import io.faultline.actors.readahead.FaultAwareHeuristic;
import io.faultline.actors.readahead.FaultContext;
import io.faultline.actors.readahead.ReadaheadState;
import io.faultline.actors.readahead.StatisticsActor;
import io.faultline.device.DriveActor;
import io.faultline.lab.Bottlenecks;
import io.faultline.lab.Lab;
import io.faultline.lab.Result;
import io.faultline.testkit.Event;
import io.faultline.testkit.Scenario;
import io.faultline.testkit.SteppedMachine;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** A program for the second 0.3.0, which added actors, figures and bottlenecks. Do not edit it. */
public final class Client {

  public static final class ByBacking implements FaultAwareHeuristic {
    @Override
    public int window(ReadaheadState state, long position, int pageCluster, FaultContext fault) {
      return switch (fault.backing()) {
        case ZERO_MAP, ZSWAP, SYNCHRONOUS -> 1;
        case SOLID_STATE -> 2;
        case ROTATING -> 8;
      };
    }
  }

  /** The argument is an experiment whose task p.t reads the first pages of p.v from swap. */
  public static void main(String[] arguments) throws Exception {
    Scenario scan = Scenario.of(arguments[0]);
    assertThatRun(scan.decidedBy(ByBacking.class)).windows("p.t").containsOnlyKeys(2);

    DriveActor drive =
        clock ->
            Behaviors.<DriveActor.Request>receiveMessage(
                request -> {
                  clock.tellAfter(1000, request.replyTo(), request.done());
                  return Behaviors.same();
                });
    StatisticsActor statistics =
        (clock, state) ->
            Behaviors.<StatisticsActor.Message>receiveMessage(
                message -> {
                  if (message instanceof StatisticsActor.Miss miss) {
                    miss.replyTo().tell(miss.window(4));
                  }
                  return Behaviors.same();
                });
    assertThatRun(scan.withDrive("d", drive).withStatistics(statistics))
        .windows("p.t")
        .containsOnlyKeys(4);

    ObjectMapper mapper = new ObjectMapper().registerModule(new Jdk8Module());
    try (SteppedMachine machine = scan.start()) {
      machine.finish();
      Event event = machine.events().get(0);
      assertThat(event.vma()).contains("p.v");
      assertThat(event.page()).hasValue(0);
      assertThat(event).extracting("page", "hits").contains(OptionalInt.of(0), OptionalInt.empty());
      assertThat(event.slots()).hasSize(1);
    }
    Event made =
        new Event(
            1,
            "p.t",
            "atomic_set",
            true,
            "",
            Optional.of("p.v"),
            OptionalInt.of(2),
            List.of(new Event.Slot(0, 3)),
            OptionalInt.of(4),
            OptionalInt.empty());
    Event bare = new Event(1, "p.t", "atomic_set", true, "");
    assertThat(made).isEqualTo(bare);
    assertThat(bare.page()).isEmpty();
    String json = mapper.writeValueAsString(made);
    assertThat(json.replace('"', '\''))
        .isEqualTo(
            "{'nanos':1,'thread':'p.t','point':'atomic_set','held':true,'detail':'','vma':'p.v',"
                + "'page':2,'slots':[{'area':0,'offset':3}],'hits':4,'window':null}");
    assertThat(mapper.writeValueAsString(mapper.readValue(json, Event.class))).isEqualTo(json);

    FaultContext fault = new FaultContext(1, 2, 3, false, 4, 5, 6, 7, FaultContext.Backing.ZSWAP);
    for (Object value :
        List.of(
            fault,
            new StatisticsActor.Hit(fault, 8),
            new StatisticsActor.Window(1, 2),
            new DriveActor.Done(1),
            new Bottlenecks.Resource("drive", List.of("a=1"), 0.5, 0.4, 0.6, true))) {
      assertThat(mapper.readValue(mapper.writeValueAsString(value), value.getClass()))
          .isEqualTo(value);
    }

    Bottlenecks bottlenecks = new Lab(1).open(arguments[0]).seeds(2).bottlenecks();
    assertThat(bottlenecks.ranking()).isNotEmpty();
    List<Result> results = List.of(bottlenecks);
    assertThat(mapper.readTree(results.get(0).json()).has("bottlenecks")).isTrue();
    assertThat(((Bottlenecks) results.get(0)).limit()).isEqualTo(bottlenecks.limit());
  }
}
