package io.faultline.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.app.Typed;
import io.faultline.config.hocon.BundledFiles;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KernelChangeTest {

  private static List<KernelChange> history() {
    return KernelChange.allBetween(Release.V3_6, Release.V7_4);
  }

  private static List<String[]> rows() {
    return BundledFiles.resource(KernelCommit.FILE)
        .lines()
        .filter(line -> !line.startsWith("#"))
        .map(line -> line.split("\t"))
        .toList();
  }

  private static KernelChange only(String from, String to, KernelRule<?> rule) {
    return KernelChange.between(
            KernelVersion.named(from).kernel(), KernelVersion.named(to).kernel())
        .stream()
        .filter(change -> change.sets(rule))
        .findFirst()
        .orElseThrow();
  }

  private static List<String> settings(Kernel from, Kernel to, KernelRule<?> rule) {
    return KernelChange.between(from, to).stream()
        .filter(change -> change.sets(rule))
        .flatMap(change -> change.settings().stream())
        .toList();
  }

  @Test
  void aPlugMergesIntoItsOldestRequestOnlyBetweenTwoCommits() {
    assertThat(
            List.of(
                "6.12.24", "6.12.25", "6.12.34", "6.12.35", "6.12", "6.13", "6.15.3", "6.15.4",
                "6.16"))
        .filteredOn(name -> KernelRule.PLUG_TRIES_OLDEST.in(KernelVersion.named(name).kernel()))
        .containsExactly("6.12.25", "6.12.34", "6.13", "6.15.3");
    assertThat(only("6.12.30", "6.12.40", KernelRule.PLUG_TRIES_OLDEST).settings())
        .containsExactly("rules.plug-tries-oldest=false");
  }

  @Test
  void linux54HasTheLookupOfSwapoffSince232() {
    assertThat(only("5.4.231", "5.4.232", KernelRule.SWAPOFF_VARIANT).settings())
        .containsExactly("rules.swapoff-variant=lookup-correct");
  }

  @Test
  void everyLineOfTheCommitsBelongsToAChange() {
    assertThat(
            history().stream()
                .flatMap(
                    change ->
                        change.edits().stream()
                            .map(edit -> edit.rule().name() + "\t" + change.release())))
        .containsAll(rows().stream().map(row -> row[0] + "\t" + row[1]).toList());
  }

  @Test
  void everyRuleChangesInTheMainlineReleaseOfItsCommit() {
    assertThat(rows())
        .filteredOn(row -> !row[3].equals("unknown"))
        .allSatisfy(row -> assertThat(row[3].replace("?", "")).as(row[0]).isEqualTo(row[1]));
  }

  @Test
  void allRulesOfACommitHaveItsBackportsToOlderSeries() {
    for (KernelChange change : history()) {
      List<String> stable = change.commit().stableVersions();
      assertThat(change.edits()).allMatch(edit -> edit.commit().stableVersions().equals(stable));
      assertThat(stable)
          .noneMatch(each -> Release.named(each).since(Objects.requireNonNull(change.release())));
    }
  }

  @Test
  void aBackportThatTheNewerKernelLacksIsNoRevert() {
    KernelChange change = only("6.12", "6.14", KernelRule.GENERATIONS_PASS_WRITEBACK_ON);

    assertThat(change.heading()).startsWith("Missing backport of 75d4c3f5fb98");
    assertThat(change.noteOnRelease()).contains("since 7.2", "6.12.114");
  }

  @Test
  void aBackportOfAPlainReleaseIsNoChange() {
    assertThat(KernelChange.between(Release.V6_12, Release.V7_3))
        .noneMatch(change -> change.sets(KernelRule.GENERATIONS_STOP_AT_GOAL));
    assertThat(only("6.12.48", "7.3", KernelRule.GENERATIONS_STOP_AT_GOAL).heading())
        .startsWith("19999e479c2a");
  }

  @Test
  void everyMainlineChangeSinceLinux54HasItsCommit() {
    assertThat(history())
        .filteredOn(change -> Objects.requireNonNull(change.release()).since(5, 4))
        .filteredOn(change -> !change.summary().contains("no mainline change"))
        .filteredOn(change -> !change.summary().startsWith("No commit is known"))
        .hasSizeGreaterThan(100)
        .allSatisfy(change -> assertThat(change.heading()).matches("[0-9a-f]{12} \\(\".+\"\\)"));
  }

  @ParameterizedTest
  @CsvSource({"V3_6, V7_3", "V7_3, V3_6", "V6_12, V7_1", "V6_15, V5_4"})
  void theChangesLeadFromOneKernelToTheOther(Release from, Release to) {
    Kernel kernel = from;
    for (KernelChange change : KernelChange.between(from, to)) {
      assertThat(change.reverts())
          .isEqualTo(from.since(to) || change.kind() == KernelChange.Kind.MISSING_BACKPORT);
      kernel = change.appliedTo(kernel);
    }

    assertThat(kernel.settingsOver(to)).isEmpty();
  }

  @Test
  void aCommitThatChangesSeveralRulesIsOneChange() {
    assertThat(settings(Release.V7_2, Release.V7_3, KernelRule.SYNCHRONOUS_READS_STALL))
        .containsExactlyInAnyOrder(
            "rules.last-read-misses-plug=true",
            "rules.swap-read-awaits-run=true",
            "rules.pswpin-counts-errors=false",
            "rules.synchronous-reads-stall=false",
            "rules.swap-write-takes-bio=false");
  }

  @Test
  void aChangeThatWasUndoneIsLeftOut() {
    assertThat(settings(Release.V6_12, Release.V7_3, KernelRule.SWAPPED_IN_STORE_KEEPS_SLOT))
        .isEmpty();
    assertThat(KernelChange.between(Release.V6_1, Release.V7_3))
        .filteredOn(change -> change.sets(KernelRule.GENERATIONS_PASS_WRITEBACK_ON))
        .extracting(KernelChange::release)
        .containsExactly(Release.V7_2);
  }

  @Test
  void anOverrideIsTheRevertOfItsCommitAndAPatchHasNoCommit() {
    Kernel changed =
        Release.V7_3
            .with(KernelRule.CLUSTERS_WITH_ROOM_FIRST, false)
            .with(KernelRule.KSWAPD_THREADS, 4);

    assertThat(KernelChange.between(Release.V7_3, changed))
        .extracting(KernelChange::heading)
        .containsExactly(
            "Revert of 9a42aed48421 (\"mm, swap: prefer nonfull over free clusters\")",
            "patches.kswapd-threads");
  }

  @Test
  void showListsTheChangesAndSaysWhatIsUncertain() {
    assertThat(Typed.typed("show", "kernel:6.17..6.18").out())
        .contains("Linux 6.18: 9a42aed48421", "rules.prefer-nonfull-clusters=true")
        .doesNotContain("Linux 6.17:", "af827e090489");
    assertThat(Typed.typed("show", "kernel:6.12.104..6.12.48").out())
        .contains("1 change between Linux 6.12.48 and 6.12.104", "1bc542c6a0d1");
    assertThat(Typed.typed("show", "kernel:4.3..4.2").out())
        .contains("commit unknown", "has not been verified");
  }
}
