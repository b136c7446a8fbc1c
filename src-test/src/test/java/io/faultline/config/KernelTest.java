package io.faultline.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.config.ReadaheadSpec.Marking;
import io.faultline.config.ReadaheadSpec.Placement;
import io.faultline.config.ReadaheadSpec.Scope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Which rules hold in which kernel release. */
class KernelTest {

  @Test
  void eachReleaseSelectsItself() {
    assertThat(Release.releases()).isEqualTo("3.6 to 7.4");
    for (Release kernel : Release.values()) {
      assertThat(Release.of(kernel.release())).contains(kernel);
    }
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          3.6,  fixed, NONE, SLOTS,       false, 65536,  100
          3.14, hits,  ALL,  SLOTS,       false, 65536,  100
          4.14, hits,  NEW,  SLOTS,       true,  65536,  100
          5.6,  hits,  NEW,  PAGE_TABLES, true,  65536,  100
          5.8,  hits,  NEW,  PAGE_TABLES, true,  262144, 200
          6.1,  hits,  NEW,  PAGE_TABLES, true,  262144, 200
          6.8,  hits,  NEW,  PAGE_TABLES, true,  262144, 200
          6.12, hits,  NEW,  PAGE_TABLES, true,  262144, 200
          6.15, hits,  NEW,  PAGE_TABLES, false, 262144, 200
          7.3,  hits,  NEW,  PAGE_TABLES, false, 262144, 200
          """)
  void eachGenerationIsABundleOfRules(
      String release,
      String algorithm,
      Marking marking,
      SwapoffSpec.Order order,
      boolean slotCache,
      int minFreeCapKib,
      int largestSwappiness) {
    Release kernel = Release.of(release).orElseThrow();
    assertThat(KernelRule.READAHEAD_ALGORITHM.in(kernel)).isEqualTo(algorithm);
    assertThat(KernelRule.READAHEAD_MARKING.in(kernel)).isEqualTo(marking);
    assertThat(KernelRule.SWAPOFF_ORDER.in(kernel)).isEqualTo(order);
    assertThat(KernelRule.SLOT_CACHE_PER_CPU.in(kernel)).isEqualTo(slotCache);
    assertThat(KernelRule.MIN_FREE_CAP_KIB.in(kernel)).isEqualTo(minFreeCapKib);
    assertThat(KernelRule.LARGEST_SWAPPINESS.in(kernel)).isEqualTo(largestSwappiness);
  }

  @Test
  void aRuleOnceChangedStaysChanged() {
    changesOnceIn(
        Release.V3_14, kernel -> KernelRule.READAHEAD_ALGORITHM.in(kernel).equals("hits"));
    changesOnceIn(Release.V3_12, KernelRule.SSD_CLUSTERS_PER_CPU::in);
    changesOnceIn(Release.V3_14, KernelRule.FAULT_TAKES_RECLAIM_MARK::in);
    changesOnceIn(Release.V4_11, KernelRule.RECLAIM_ACTIVATES_WRITEBACK::in);
    changesOnceIn(Release.V4_14, KernelRule.VMA_READAHEAD::in);
    changesOnceIn(Release.V6_19, kernel -> !KernelRule.AUTOMATIC_PRIORITIES_DESCEND.in(kernel));
    changesOnceIn(Release.V7_0, KernelRule.SYNCHRONOUS_READS_ARE_ALONE::in);
    changesOnceIn(
        Release.V6_18,
        kernel -> KernelRule.SWAPOFF_VARIANT.in(kernel) == SwapoffSpec.Variant.LOOKUP_WITHOUT_HITS);
    changesOnceIn(Release.V5_8, KernelRule.HDD_SCAN_SINCE_5_8::in);
    changesOnceIn(Release.V5_8, KernelRule.CHARGES_WINDOW_WHEN_ALLOCATED::in);
    changesOnceIn(Release.V5_8, KernelRule.SCAN_SHARES_FOLLOW_COST::in);
    changesOnceIn(Release.V5_8, kernel -> !KernelRule.SWAPON_DRAWS_FIRST_SLOT.in(kernel));
    changesOnceIn(Release.V4_13, kernel -> KernelRule.SLOT_CLUSTER_PAGES.in(kernel) == 512);
    changesOnceIn(Release.V5_9, kernel -> !KernelRule.ANON_PAGES_START_ACTIVE.in(kernel));
    assertThat(Release.values())
        .filteredOn(KernelRule.FAULT_ACTIVATES::in)
        .containsExactlyElementsOf(EnumSet.range(Release.V4_8, Release.V5_8));
    changesOnceIn(Release.V5_9, kernel -> !KernelRule.REFERENCED_ANON_ACTIVATES_AT_ONCE.in(kernel));
    changesOnceIn(Release.V5_9, KernelRule.ANON_REFAULTS_ARE_TRACKED::in);
    changesOnceIn(Release.V5_18, KernelRule.WRITE_FAULT_FREES_SLOT_BEFORE_MAPPING::in);
    changesOnceIn(Release.V5_9, kernel -> KernelRule.LIMIT_RETRIES.in(kernel) == 16);
    changesOnceIn(Release.V5_16, kernel -> KernelRule.PLUG_REQUESTS.in(kernel) == 32);
    changesOnceIn(Release.V3_11, KernelRule.KSWAPD_RESTS_IN_WRITEBACK::in);
    changesOnceIn(Release.V6_1, KernelRule.MULTI_GENERATION_LRU::in);
    changesOnceIn(Release.V6_3, KernelRule.GROUP_RECLAIM_OF_GENERATIONS_GOES_ON::in);
    assertThat(Release.values())
        .filteredOn(kernel -> !KernelRule.GENERATIONS_PASS_WRITEBACK_ON.in(kernel))
        .containsExactly(Release.V6_12, Release.V7_2, Release.V7_3, Release.V7_4);
    changesOnceIn(Release.V6_12, KernelRule.CLUSTER_LISTS::in);
    changesOnceIn(Release.V6_14, KernelRule.ROTATIONAL_AREAS_HAVE_CLUSTER_LISTS::in);
    changesOnceIn(Release.V6_18, KernelRule.CLUSTERS_WITH_ROOM_FIRST::in);
  }

  @Test
  void freedSlotsWaitForOthersOnlyWhereSlotsAreCached() {
    assertThat(Arrays.stream(Release.values()).filter(KernelRule.FREED_SLOTS_GATHER_PER_CPU::in))
        .containsExactlyElementsOf(EnumSet.range(Release.V4_11, Release.V6_13));
  }

  @Test
  void oneRotationalAreaSwitchesVmaReadaheadOffForAll() {
    ReadaheadSpec byVma = new ReadaheadSpec("hits", Scope.VMA, Placement.ADDRESSES, Marking.NEW);
    ReadaheadSpec byCluster = new ReadaheadSpec("hits", Scope.GLOBAL, Placement.SLOTS, Marking.NEW);
    assertThat(Release.V5_6.readahead(true, 0)).isEqualTo(byVma);
    assertThat(Release.V5_6.readahead(true, 1)).isEqualTo(byCluster);
    assertThat(Release.V5_6.readahead(false, 0)).isEqualTo(byCluster);
  }

  @Test
  void beforeThereWasVmaReadaheadTheClusterDecides() {
    assertThat(Release.V3_14.readahead(true, 0))
        .isEqualTo(new ReadaheadSpec("hits", Scope.GLOBAL, Placement.SLOTS, Marking.ALL));
    assertThat(Release.V3_6.readahead(true, 0))
        .isEqualTo(new ReadaheadSpec("fixed", Scope.GLOBAL, Placement.SLOTS, Marking.NONE));
  }

  @ParameterizedTest
  @EnumSource(Release.class)
  void everyRuleHasANameAValueAndASourceThatSaysHowSureItIs(Release kernel) {
    assertThat(KernelRule.all()).extracting(KernelRule::name).doesNotHaveDuplicates();
    assertThat(KernelRule.all()).extracting(KernelRule::subject).doesNotHaveDuplicates();
    for (KernelRule<?> rule : KernelRule.released()) {
      assertThat(rule.words(kernel)).isNotBlank();
      assertThat(rule.source()).containsPattern("\\[[VMR]]");
    }
  }

  @Test
  void theRecordedReleasesAreThoseOfTheStoredRecordings() throws IOException {
    Set<Release> recorded = EnumSet.noneOf(Release.class);
    for (String directory : new String[] {"recordings/releases", "recordings-own"}) {
      try (Stream<Path> releases = Files.list(Path.of("src/test/resources", directory))) {
        releases.forEach(path -> Release.of(path.toFile().getName()).ifPresent(recorded::add));
      }
    }
    assertThat(Release.values())
        .filteredOn(Release::isRecorded)
        .containsExactlyElementsOf(recorded);
  }

  @ParameterizedTest
  @CsvSource({
    "2.6.32,",
    "3.2,",
    "3.10, 3.10",
    "4.19, 4.19",
    "5.0, 5.0",
    "5.4, 5.4",
    "5.7, 5.7",
    "5.10, 5.10",
    "5.15.0-91-generic, 5.15",
    "6.1.0-58-amd64, 6.1",
    "6.6, 6.6",
    "v6.12, 6.12",
    "6.12-rc3, 6.12",
    "6.14, 6.14",
    "6.17.13+deb13-amd64, 6.17",
    "6.18.15, 6.18",
    "6.19.2, 6.19",
    "7.0.9-amd64, 7.0",
    "7.2.12+deb14-amd64, 7.2",
    "8.1, 7.4",
    "6.20, 7.0",
    "3.99, 4.0",
    "5.40, 6.0",
    "6.1x, 6.1",
    "x,"
  })
  void aVersionSelectsItsRelease(String asked, String release) {
    assertThat(Release.of(asked).map(Release::release)).isEqualTo(Optional.ofNullable(release));
  }

  @Test
  void onlyAnUnknownReleaseGetsANote() {
    assertThat(Release.taken("6.11")).isEmpty();
    assertThat(Release.taken("5.15.0-91-generic")).isEmpty();
    assertThat(Release.taken("6.20")).contains("kernel 6.20 is emulated as 7.0");
    assertThat(Release.taken("7.5"))
        .contains("kernel 7.5 is emulated as 7.4, the newest version that Faultline knows");
  }

  @Test
  void aReleaseBeforeAllGenerationsNamesThem() {
    assertThatThrownBy(() -> Release.named("2.6"))
        .isInstanceOf(ConfigError.class)
        .hasMessage("unknown kernel version 2.6\n" + "the emulated kernel versions are 3.6 to 7.4");
  }

  @Test
  void noReleaseAtAllIsSaidToBeMissing() {
    assertThatThrownBy(() -> Release.named(""))
        .hasMessageStartingWith("the kernel version is missing");
  }

  private static void changesOnceIn(Release first, Function<Kernel, Boolean> rule) {
    assertThat(
            Arrays.stream(Release.values())
                .map(each -> KernelVersion.named(each + ".0").kernel())
                .map(rule))
        .containsExactlyElementsOf(
            IntStream.range(0, Release.values().length)
                .mapToObj(index -> index >= first.ordinal())
                .toList());
  }
}
