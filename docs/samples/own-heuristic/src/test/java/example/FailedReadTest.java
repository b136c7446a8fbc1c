package example;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.javadsl.Behaviors;
import io.faultline.device.DriveActor;
import io.faultline.protocol.observation.DriveEvent;
import io.faultline.protocol.observation.ProcessEvent;
import io.faultline.testkit.RunAssert;
import io.faultline.testkit.Scenario;
import io.faultline.testkit.SteppedMachine;
import org.junit.jupiter.api.Test;

class FailedReadTest {

  @Test
  void aFailedReadEndsOneProcessWithSigbus() {
    DriveActor drive =
        clock ->
            Behaviors.<DriveActor.Request>receiveMessage(
                request -> {
                  clock.tellAfter(
                      10_000,
                      request.replyTo(),
                      request.id() == 1 ? request.failed() : request.done());
                  return Behaviors.same();
                });
    Scenario scenario =
        Scenario.text(
            """
            push-out = true, devices.d.model = nvme, swap.s { device = d, size = 16MiB }
            processes.a { vmas.v.pages = 64, tasks.t { vma = v, pattern = sequential } }
            processes.b { vmas.v.pages = 64, tasks.t { vma = v, pattern = sequential, start = 1ms } }
            """);
    try (SteppedMachine machine = scenario.withDrive("d", drive).start()) {
      assertThat(machine.runUntil(DriveEvent.ReadFailed.class).concerns("a.v", 0)).isTrue();

      ProcessEvent.Killed killed = machine.runUntil(ProcessEvent.Killed.class);
      assertThat(killed.actor()).isEqualTo("process-a");
      assertThat(killed.signal()).isEqualTo("SIGBUS");

      RunAssert run = machine.finish().keepsInvariants();
      assertThat(run.value("kills")).isEqualTo(1);
      run.counter("oom_kill").isZero();
    }
  }
}
