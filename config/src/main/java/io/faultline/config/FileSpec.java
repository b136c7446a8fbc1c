package io.faultline.config;

import io.faultline.config.hocon.Node;
import io.faultline.config.hocon.Section;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A file that lies in one piece on a device, behind the swap areas there.
 *
 * @param pages its size, 1 to 2^30 - 1
 * @param readAheadPages largest window of its readahead ({@code queue/read_ahead_kb}); 0 for none
 */
public record FileSpec(String name, String device, int pages, int readAheadPages) {

  public static final int MOST_READ_AHEAD_PAGES = 4096;

  /** The files of an experiment, in the order of their names. */
  static List<FileSpec> read(
      Section root,
      Kernel kernel,
      MachineSpec machine,
      List<DeviceSpec> devices,
      List<SwapAreaSpec> areas) {
    if (!root.has("files")) {
      return List.of();
    }
    List<String> drives =
        devices.stream().filter(device -> device.model().queued()).map(DeviceSpec::name).toList();
    Map<String, Long> used = new TreeMap<>();
    areas.forEach(area -> used.merge(area.device(), area.pages(), Long::sum));
    devices.stream()
        .flatMap(device -> device.postProcessing().backing().stream())
        .forEach(backing -> used.merge(backing.device(), (long) backing.pages(), Long::sum));
    List<FileSpec> files = new ArrayList<>();
    for (Map.Entry<String, Section> named : root.named("files").entrySet()) {
      Section file = named.getValue().overTemplate("files");
      if (machine.lru() == Lru.EXACT) {
        throw file.error("needs machine.lru = classic or mglru, not exact");
      }
      String device = file.reference("device", "drive", drives);
      long pages = file.pages("size", 1, VmaSpec.MOST_PAGES);
      if (used.merge(device, pages, Long::sum) > Integer.MAX_VALUE && !root.hasDoubts()) {
        throw file.error(
            "size",
            "is too large: the files and swap areas on one device must total less than 8TiB");
      }
      Optional<DeviceSpec> drive =
          devices.stream().filter(each -> each.name().equals(device)).findFirst();
      int readAhead =
          file.has("read-ahead")
              ? (int) file.pages("read-ahead", 0, MOST_READ_AHEAD_PAGES)
              : drive.map(each -> defaultReadAhead(kernel, each)).orElse(0);
      files.add(new FileSpec(named.getKey(), device, (int) pages, readAhead));
    }
    return files;
  }

  /** {@code blk_apply_bdi_limits} for a device that reports no optimal I/O size, in pages. */
  static int defaultReadAhead(Kernel kernel, DeviceSpec drive) {
    boolean large =
        drive.rotational() && KernelRule.ROTATIONAL_READAHEAD_FOLLOWS_REQUESTS.in(kernel);
    return Math.max(
        32, large ? Math.min(MOST_READ_AHEAD_PAGES, 2 * drive.queue().maxSectorsIn(kernel)) : 0);
  }

  void print(Node node) {
    node.text("device", device);
    node.pages("size", pages);
    node.pages("read-ahead", readAheadPages);
  }
}
