package io.faultline.admin.advise;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.config.Presets;
import io.faultline.study.runs.Runner;
import io.faultline.validation.record.TimedRecording;
import io.faultline.validation.record.TimedRun;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The advice for each bundled scenario about speed, against stored recordings of a real kernel. */
@Tag("advice")
class ScenariosCampaignTest {

  static List<String> scenarios() {
    return Presets.QUESTIONS.stream()
        .filter(name -> !GoalChoice.SCENARIOS.containsKey(name))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("scenarios")
  void theKernelAgreesInVerdictAndInTheDirectionOfEachProcess(String scenario)
      throws InterruptedException {
    ExperimentReader reader = ExperimentReader.of(scenario);
    Trials trials = new Trials(reader, new Runner(), Goal.FASTEST, Host.UNKNOWN);
    Verdict verdict =
        new Adviser(trials, List.of(MachineKnob.values()), ModelError.MEASURED, 8).verdict();
    String advice = new VerdictText(verdict).document().text();
    if (verdict.set().isEmpty()) {
      noRecordedSettingHelps(scenario, trials.stated, advice);
      return;
    }
    SystemdGuestTest.Case inGuest = SystemdGuestTest.raspberryPi();
    if (scenario.equals(inGuest.name())) {
      assertThat(verdict.commands())
          .as("what the guest test applies")
          .isEqualTo(inGuest.commands());
    }
    List<String> settings = verdict.settings();
    for (String setting : settings) {
      reader = reader.set(setting);
    }
    Experiment advised = reader.read();
    TimedRecording recording =
        Stream.of(VerificationTest.SCENARIOS, VerificationTest.SCENARIOS.resolveSibling("advice"))
            .map(directory -> directory.resolve(scenario))
            .filter(TimedRecording::isIn)
            .map(TimedRecording::read)
            .filter(each -> !runsOf(each, advised).isEmpty())
            .findFirst()
            .orElseThrow(
                () -> new AssertionError("record " + settings + " into timed/advice:\n" + advice));
    List<TimedRun> after = runsOf(recording, advised);

    Verification verified =
        Verification.of(verdict, runsOf(recording, trials.stated), after, name -> true);
    assertThat(verified.processes()).hasSameSizeAs(trials.stated.processes());
    assertThat(verified.agrees()).as("%s%n%s", advice, verified.document().text()).isTrue();
  }

  private static void noRecordedSettingHelps(String scenario, Experiment stated, String advice) {
    TimedRecording recording = TimedRecording.read(VerificationTest.SCENARIOS.resolve(scenario));
    double now = Verification.meanLog(runsOf(recording, stated), name -> true);
    assertThat(recording.bySetting().values()).hasSizeGreaterThan(1);
    recording
        .bySetting()
        .forEach(
            (setting, runs) ->
                assertThat(Math.expm1(Verification.meanLog(runs, name -> true) - now))
                    .as("%s%n%s", setting, advice)
                    .isGreaterThan(-ModelError.MEASURED.median()));
  }

  private static List<TimedRun> runsOf(TimedRecording recording, Experiment wanted) {
    return recording.runs().stream()
        .filter(run -> signature(recording.experiment(run)).equals(signature(wanted)))
        .toList();
  }

  /** What has to match; a recording may give its zram device another name. */
  private static List<Object> signature(Experiment experiment) {
    return List.of(
        Arrays.stream(MachineKnob.values()).map(knob -> knob.in(experiment)).toList(),
        Assumptions.of(experiment).workload(),
        experiment.processes().stream().map(process -> process.group()).toList());
  }
}
