package io.faultline.app.advise;

import io.faultline.config.DeviceSpec;
import io.faultline.config.Experiment;
import io.faultline.config.SwapAreaSpec;
import io.faultline.device.Zram;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The size of all swap areas on drives. The commands never resize an area: they add a swap file,
 * and for less swap they also turn off the other areas.
 */
record SwapSize() implements Knob {

  static final String FILE = "/var/faultline.swapfile";

  /** A swap unit is named after its path (systemd.swap(5)). */
  private static final String UNIT = "var-faultline.swapfile.swap";

  private static final String REMOVED = Tunable.SAVED + "/swap-removed";
  private static final String MASKED = "/var/faultline.masked";

  @Override
  public String word() {
    return "swap on drives";
  }

  @Override
  public String in(Experiment experiment) {
    return Share.of(pages(experiment), experiment);
  }

  @Override
  public List<String> values(Experiment stated, Experiment now) {
    long pages = pages(stated);
    if (pages == 0) {
      return drive(stated).isEmpty() ? List.of() : List.of("25%", "100%");
    }
    return Stream.of(pages / 4, pages, 2 * pages).map(each -> Share.of(each, stated)).toList();
  }

  @Override
  public Optional<String> rescue(Experiment stated) {
    return values(stated, stated).stream().reduce((smaller, larger) -> larger);
  }

  @Override
  public List<String> settings(String value, Experiment before) {
    if (pages(before) == 0) {
      return List.of(
          "swap.advised-file={ device = %s, size = %s }"
              .formatted(drive(before).orElseThrow().name(), Share.size(value, before)));
    }
    double factor = (double) Share.pages(value, before) / pages(before);
    return areas(before).stream()
        .map(
            area ->
                "swap.%s.size=%sKiB".formatted(area.name(), 4 * Math.round(factor * area.pages())))
        .toList();
  }

  @Override
  public Steps steps(Experiment stated, Experiment advised) {
    boolean less = pages(advised) < pages(stated);
    double added = less ? pages(advised) : pages(advised) - pages(stated);
    String create =
        """
        # chattr is for Btrfs, and may fail on other file systems.
        [ -e %s ] || {
          (umask 077 && : > %1$s) && { chattr +C %1$s || true; } &&
            fallocate --length "%s" %1$s && mkswap %1$s || rm -f %1$s
        }"""
            .formatted(FILE, ZramChange.ofMemory(added / advised.machine().memoryPages()));
    Steps steps = new Steps();
    steps.warnings.add(
        "The commands create the swap file "
            + FILE
            + ". The advice applies only if /var is on the same kind of drive as the emulated swap.");
    steps.tryNow.addAll(List.of(create, "swapon " + FILE));
    steps.files.put(
        "/etc/systemd/system/" + UNIT,
        List.of("[Swap]", "What=" + FILE, "[Install]", "WantedBy=swap.target"));
    steps.persist.addAll(List.of(create, "systemctl enable " + UNIT));
    if (less) {
      replaceOthers(steps);
    }
    steps.undo.add("rm -f /etc/systemd/system/swap.target.wants/" + UNIT);
    steps.undo.add(ZramChange.FITS);
    steps.undo.add(
        """
        if ! grep -q '^%s ' /proc/swaps || { fits %1$s && swapoff %1$s; }; then
          rm -f %1$s
        else
          echo '%1$s holds too many pages to empty it safely. Reboot, then delete it.' >&2
        fi"""
            .formatted(FILE));
    return steps;
  }

  private static void replaceOthers(Steps steps) {
    steps.warnings.add(
        "This turns off your other swap areas on drives. Hibernation needs them, so do not apply it"
            + " to a machine that hibernates.");
    steps.tryNow.add(ZramChange.FITS);
    steps.tryNow.add(
        """
        # Warning: swapoff moves every page of an area back into memory. This can stall the
        # machine, so it is done only if the pages fit into half of the available memory.
        grep '^/' /proc/swaps | grep -v -e zram -e faultline | while read -r area _ _ _ priority; do
          if grep -q '^%s ' /proc/swaps && fits "$area" && swapoff "$area"; then
            echo "$area $priority" >> %s
          else
            echo "$area stays on. Make the change persistent and reboot instead." >&2
          fi
        done"""
            .formatted(FILE, REMOVED));
    steps.persist.add(
        """
        systemctl list-unit-files --type=swap --state=generated,enabled --no-legend |
          grep -v -e zram -e faultline | while read -r unit _; do
          [ -e %s ] && systemctl mask "$unit" && printf '%%s\\n' "$unit" >> %s
        done"""
            .formatted(FILE, MASKED));
    steps.undo.add(
        """
        if [ -s %s ]; then
          while read -r unit; do systemctl unmask "$unit"; done < %1$s
          rm %1$s
        fi
        if [ -s %s ]; then
          while read -r area priority; do
            [ "$priority" -ge 0 ] || priority=-1
            swapon --priority "$priority" "$area"
          done < %2$s
          rm %2$s
        fi"""
            .formatted(MASKED, REMOVED));
  }

  private static List<SwapAreaSpec> areas(Experiment experiment) {
    List<SwapAreaSpec> areas = new ArrayList<>(experiment.swapAreas());
    areas.removeAll(MachineKnob.onZram(experiment));
    return areas;
  }

  static long pages(Experiment experiment) {
    return areas(experiment).stream().mapToLong(SwapAreaSpec::pages).sum();
  }

  private static Optional<DeviceSpec> drive(Experiment experiment) {
    return experiment.devices().stream()
        .filter(device -> !(device.figures() instanceof Zram))
        .findFirst();
  }
}
