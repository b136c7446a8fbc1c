package io.faultline.study.capture;

import static io.faultline.app.Typed.typed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import io.faultline.study.output.CsvFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The answers to the captures of busy machines, against the control runs in {@code truth.csv}. */
@Tag("integration")
class SuppliedCapturesTest {
  private static final Path DIRECTORY = Path.of("src/test/resources/captures/busy");

  private static JsonNode answer(String name) {
    return typed("why", DIRECTORY.resolve(name + ".capture").toString(), "--format", "json")
        .json()
        .get("capture");
  }

  private static double recordedMillis(String name, String... controls) {
    List<Double> times = new ArrayList<>();
    new CsvFile(DIRECTORY.resolve("truth.csv"))
        .forEach(
            List.of("capture", "control", "ms"),
            row -> {
              // The row "neighbor" is a fifth run of the workload "virtio".
              if (row.text("capture").replace("neighbor", "virtio").equals(name)
                  && List.of(controls).contains(row.text("control"))) {
                times.add(Double.parseDouble(row.text("ms")));
              }
            });
    return times.stream().mapToDouble(each -> each).average().orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({
    "virtio, trapped, devices.drive0.rotational=false, norot",
    "grep-pc0, capped, vm.page-cluster=3, pc3",
    "zram-and-nvme, capped, vm.page-cluster=3, pc3",
    "grep-cloud, healthy, vm.page-cluster=5, pc5",
    "files, healthy, vm.page-cluster=5, pc5",
    "perl-swapfile, healthy, vm.page-cluster=5, pc5",
    "prefork4-sata, healthy, vm.page-cluster=5, pc5"
  })
  void theAdviceIsAChangeThatHelpedInTheGuest(
      String name, String verdict, String setting, String control) {
    JsonNode answer = answer(name);
    JsonNode best = answer.at("/advice/best");
    // The guest timed only one of the programs that ran side by side.
    JsonNode predicted =
        name.equals("virtio") ? best.at("/gainers/0/waitChange") : best.path("timeChange");

    assertThat(answer.at("/groups/0/verdict").asText()).isEqualTo(verdict);
    assertThat(best.path("setting").asText()).isEqualTo(setting);
    assertThat(predicted.asDouble())
        .isCloseTo(
            recordedMillis(name, control) / recordedMillis(name, "capture", "plain") - 1,
            within(0.1));
  }

  @ParameterizedTest
  @CsvSource({
    "many-files, healthy, change",
    "removed-area, healthy, change",
    "python-limit, random, keep",
    "zswap, healthy, keep",
    "perl-mthp-zram, healthy, keep",
    "huge-tmpfs, null, withheld",
    "three, random, keep",
    "removed, healthy, keep",
    "quiet, random, keep",
    "neighbor, random, keep"
  })
  void nobodyIsCalledTrappedWithoutCause(String name, String verdict, String outcome) {
    JsonNode answer = answer(name);

    assertThat(answer.at("/groups/0/verdict").asText()).isEqualTo(verdict);
    assertThat(answer.get("groups").findValuesAsText("verdict"))
        .doesNotContain("trapped", "scattered", "capped");
    assertThat(answer.at("/advice/outcome").asText())
        .as(answer.get("check").toString())
        .isEqualTo(outcome);
  }

  @Test
  void aForkForEachRequestIsAddedUp() {
    JsonNode answer = answer("requests");

    assertThat(answer.get("threads")).hasSize(61);
    assertThat(answer.get("groups")).hasSizeLessThanOrEqualTo(3);
    assertThat(answer.at("/groups/0/name").asText()).matches("perl \\(\\d+ threads\\)");
    assertThat(answer.at("/check/faithful").asBoolean()).isTrue();
  }
}
