package io.faultline.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class KernelVersionTest {

  private static Kernel kernel(String typed) {
    return KernelVersion.named(typed).kernel();
  }

  @ParameterizedTest
  @CsvSource({
    "6.12, 6.12, false",
    "6.12.y, 6.12, false",
    "6.12.0, 6.12.0, false",
    "v6.12.122, 6.12.122, false",
    "6.12-rc5, 6.12-rc5, false",
    "7.0.0-rc5-00012-g0ca0c24e3211-dirty, 7.0-rc5, false",
    "6.12.0+, 6.12.0, false",
    "7.9.3, 7.4, false",
    "6.12.122+deb12-amd64, 6.12.122, true",
    "5.14.0-503.el9, 5.14, true",
    "6.12.0-55.9.1.el10_0.x86_64, 6.12, true",
    "5.15.0-122-generic, 5.15, true",
    "6.1.0-58-amd64, 6.1, true",
    "5.10.120-tegra, 5.10.120, true",
    "6.8.0-1015-azure, 6.8, true",
    "6.1.112-122.189.amzn2023.x86_64, 6.1.112, true",
    "5.15.0-300.163.18.el9uek.x86_64, 5.15, true",
    "5.15.167.4-microsoft-standard-WSL2, 5.15.167, true",
    "6.12.9-arch1-1, 6.12.9, true"
  })
  void aVersionNamesItsKernelAndAVendorGetsANote(String typed, String name, boolean vendor) {
    KernelVersion version = KernelVersion.named(typed);

    assertThat(version.kernel()).hasToString(name).isEqualTo(kernel(name));
    assertThat(version.kernel().overrides()).isEmpty();
    assertThat(version.caveats().toString().contains(typed + " is a vendor's")).isEqualTo(vendor);
  }

  @ParameterizedTest
  @CsvSource({
    "6.1.0, false",
    "6.1.192, false",
    "6.1.193, true",
    "6.1, true",
    "6.2, false",
    "6.12-rc5, false",
    "6.12.103, false",
    "6.12.104, true",
    "6.12, true",
    "6.13.0, true"
  })
  void aBackportHoldsFromItsUpdateAndOnlyInItsSeries(String typed, boolean has) {
    assertThat(KernelRule.GENERATIONS_WAKE_FLUSHER.in(kernel(typed))).isEqualTo(has);
    assertThat(KernelVersion.named(typed).has("6.13", List.of("6.1.193", "6.12.104")))
        .isEqualTo(has);
  }

  @Test
  void anOlderUpdateIsNeededOnlyIfTheNewestHasOtherRules() {
    assertThat(KernelVersion.named("7.3.8").olderUpdate()).contains("7.3.8");
    for (String version : List.of("7.3", "7.3.11", "7.3.12", "7.3.0", "6.12", "6.1")) {
      assertThat(KernelVersion.named(version).olderUpdate()).as(version).isEmpty();
    }
  }

  @Test
  void aPlainReleaseSaysHowAnOlderUpdateDiffers() {
    KernelVersion plain = KernelVersion.named("7.3");
    assertThat(plain.differenceFrom(KernelVersion.named("7.3.8+deb13-amd64"), "it").orElseThrow())
        .startsWith("it is 7.3.8, which has rules.")
        .contains("rules.drives-take-free-clusters=false")
        .endsWith("set kernel=7.3.8");
    assertThat(plain.differenceFrom(KernelVersion.named("7.3.11+deb13-amd64"), "it")).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(Release.class)
  void aPlainReleaseIsItsNewestKnownUpdateWithAllBackports(Release plain) {
    assertThat(kernel(plain.version().whole()).settingsOver(plain)).isEmpty();
    assertThat(kernel(plain + ".999").settingsOver(plain)).isEmpty();
  }

  @Test
  void aPlainReleaseNamesItsUpdate() {
    assertThat(Release.V6_12.version().notes())
        .containsExactly(
            "6.12 stands for the stable kernel 6.12.123; write 6.12.0 for the mainline release");
    assertThat(Release.V6_6.version().whole()).isEqualTo("6.6.44");
  }

  @Test
  void unknownBackportsAreAdmitted() {
    assertThat(KernelVersion.named("6.6.90").caveats().toString()).contains("6.6.y after 6.6.15");
    assertThat(KernelVersion.named("4.19.7").caveats().toString())
        .contains("4.19.y are largely unknown");
    assertThat(KernelVersion.named("6.12.48").caveats()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"6.12.48", "6.10.0", "6.12-rc5", "6.12.122+deb12-amd64", "6.8.0-45-generic"})
  void theTextOfAnExperimentReadsBack(String typed) {
    Experiment experiment =
        ExperimentReader.of("mixed")
            .set("kernel=" + typed)
            .set("rules.mglru-wakes-flusher=true")
            .read();
    Experiment again = ExperimentReader.text("mixed", experiment.render()).read();

    assertThat(again.kernel())
        .isEqualTo(kernel(typed).with(KernelRule.GENERATIONS_WAKE_FLUSHER, true));
    assertThat(again.sha256()).isEqualTo(experiment.sha256());
  }
}
