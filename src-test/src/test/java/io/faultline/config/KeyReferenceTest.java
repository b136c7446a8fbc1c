package io.faultline.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.faultline.config.KeyReference.Chapter;
import io.faultline.device.DeviceModel;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * docs/reference/keys.md matches reference.conf, and both list exactly the keys that the reader
 * accepts.
 */
class KeyReferenceTest {

  private static final Path PAGE = Path.of("../docs/reference/keys.md");
  private static final KeyReference REFERENCE = new KeyReference(ExperimentReader.reference());

  /** An experiment that has every section. */
  private static final String EVERYTHING =
      """
      groups.NAME.file.size = 1MiB
      devices { NAME.model = nvme, drive.model = nvme }
      swap.NAME { device = drive, size = 1MiB }
      objects.NAME.pages = 8
      files.NAME { device = drive, size = 1MiB }
      processes.NAME { vmas.NAME.pages = 8, tasks.NAME { vma = NAME, pattern = sequential } }
      builds.NAME {
        sources { object = NAME, pages = 1 }
        headers { object = NAME, reads = 1, exponent = 1 }
        output { object = NAME, pages = 1 }
      }
      readahead.algorithm = hits
      memory-reclaim.NAME.amount = 1MiB
      senpai.NAME.group = NAME
      swapoff.NAME.area = NAME
      zswap.enabled = true
      hibernation.image = 1MiB
      used-swap.size = 4KiB
      push-out = false
      """;

  private static final String REQUEST = "devices.NAME.requests.NAME.";
  private static final String ZRAM = "devices.NAME.model = zram\n" + REQUEST + "idle = all";

  /** Separate, because the pod NAME is also a cgroup. */
  private static final String KUBELET =
      """
      processes.p.vmas.v { pages = 8, populate = true }
      kubelet { evictionHard.memory.available = 1Mi, pods.NAME.containers.NAME {} }
      kubelet { kubeReserved.memory = 0, systemReserved.memory = 0 }
      kubelet.memorySwap.swapBehavior = NoSwap
      kubelet.evictionSoft.memory.available = 2Mi
      kubelet.evictionSoftGracePeriod.memory.available = 1s
      kubelet.evictionMinimumReclaim.memory.available = 1Mi
      """;

  private static final String TRACE = "processes.NAME.trace = \"example:sort\"";

  @Test
  void thePageIsUpToDate() throws IOException {
    if (Boolean.getBoolean("faultline.test.update")) {
      Files.writeString(PAGE, REFERENCE.markdown());
    }
    assertThat(PAGE)
        .as(
            "docs/reference/keys.md; rewrite it by running this test with -Dfaultline.test.update=true")
        .usingCharset(StandardCharsets.UTF_8)
        .hasContent(REFERENCE.markdown());
  }

  @Test
  void everyKeyHasAMeaningAndAType() {
    assertThat(REFERENCE.chapters().stream().flatMap(chapter -> chapter.keys().stream()))
        .isNotEmpty()
        .allSatisfy(
            key -> {
              assertThat(key.description().meaning()).as(key.name()).endsWith(".");
              assertThat(key.description().type()).as(key.name()).isNotEmpty();
            });
  }

  @Test
  void theDocumentedKeysAreTheAcceptedKeys() {
    Set<String> documented = new TreeSet<>();
    Set<String> sections = new TreeSet<>();
    for (Chapter chapter : REFERENCE.chapters()) {
      for (KeyReference.Key key : chapter.keys()) {
        String path = chapter.pathOf(key);
        sections.add(path.substring(0, path.lastIndexOf('.') + 1));
        withParents(path)
            .skip(1)
            .filter(parent -> parent.startsWith("kubelet.eviction"))
            .forEach(parent -> sections.add(parent + "."));
        sections.add(chapter.path().isEmpty() ? "" : chapter.path() + ".");
        withParents(path).forEach(documented::add);
      }
    }
    Set<String> accepted = new TreeSet<>(acceptedKeys(TRACE, "processes.NAME."));
    sections.remove(REQUEST);
    accepted.addAll(acceptedKeys(EVERYTHING + ZRAM, REQUEST));
    sections.forEach(
        section ->
            accepted.addAll(
                acceptedKeys(section.startsWith("kubelet.") ? KUBELET : EVERYTHING, section)));
    for (DeviceModel model : DeviceModel.values()) {
      accepted.addAll(keysOf(model));
    }

    assertThat(documented).containsExactlyInAnyOrderElementsOf(accepted);
  }

  @Test
  void everyDeviceModelListsItsOwnKeys() {
    for (DeviceModel model : DeviceModel.values()) {
      // The chapter on null-blk says that its keys of the block layer exist in every drive.
      Stream<String> shared =
          keysInChapters("Device model null-blk")
              .filter(key -> model.queued() && !key.endsWith(".latency"));
      Stream<String> own = keysInChapters("Devices|Device model " + model.word());

      assertThat(Stream.concat(own, shared).distinct())
          .as(model.word())
          .containsExactlyInAnyOrderElementsOf(keysOf(model));
    }
  }

  private static Stream<String> keysInChapters(String titles) {
    return REFERENCE.chapters().stream()
        .filter(chapter -> chapter.title().matches(titles))
        .flatMap(chapter -> chapter.keys().stream().map(chapter::pathOf));
  }

  private static Stream<String> withParents(String path) {
    return Stream.iterate(
            path, each -> !each.isEmpty(), each -> each.replaceFirst("\\.?[^.]*$", ""))
        .filter(each -> !each.endsWith("NAME"));
  }

  private static List<String> keysOf(DeviceModel model) {
    return acceptedKeys(EVERYTHING + "devices.NAME.model = " + model.word(), "devices.NAME.");
  }

  /** The error for an unknown key lists the keys that its section accepts. */
  private static List<String> acceptedKeys(String experiment, String section) {
    ExperimentReader reader =
        ExperimentReader.text("keys", experiment + "\n" + section + "qqqqqqqqqqqq = 1");
    String message =
        String.valueOf(catchThrowableOfType(ConfigError.class, reader::read).getMessage());
    String[] parts = message.split("the valid keys here are ", -1);
    if (parts.length == 1) { // a section with a single key
      parts = message.split("the nearest known key is " + Pattern.quote(section), -1);
    }
    assertThat(parts).as(message).hasSize(2);
    return Arrays.stream(parts[1].split(", ", -1)).map(key -> section + key).toList();
  }
}
