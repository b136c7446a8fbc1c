package io.faultline.validation.record;

import io.faultline.config.ReadaheadSpec;
import io.faultline.config.ReadaheadSpec.Marking;
import io.faultline.config.ReadaheadSpec.Placement;
import io.faultline.config.ReadaheadSpec.Scope;
import java.util.List;

/** The choice of heuristics in a kernel with docs/findings/readahead-2012/heuristics.patch. */
final class ReadaheadSwitch {

  private static final List<ReadaheadSpec> CHOICES =
      List.of(
          bySlots(ReadaheadSpec.FIXED, Scope.GLOBAL, Marking.NONE),
          bySlots(ReadaheadSpec.DICKINS_2012_10, Scope.GLOBAL, Marking.ALL),
          bySlots(ReadaheadSpec.DICKINS_2012_10_NOPLUS, Scope.GLOBAL, Marking.ALL),
          bySlots(ReadaheadSpec.LI_2012, Scope.ANON_VMA, Marking.NONE));

  private ReadaheadSwitch() {}

  private static ReadaheadSpec bySlots(String algorithm, Scope scope, Marking marking) {
    return new ReadaheadSpec(algorithm, scope, Placement.SLOTS, marking);
  }

  static boolean offers(GuestKernel kernel, ReadaheadSpec readahead) {
    return isIn(kernel) && CHOICES.contains(readahead);
  }

  /** Every run sets the switch, because runs share a boot. */
  static List<String> script(GuestKernel kernel, ReadaheadSpec readahead) {
    return isIn(kernel)
        ? List.of("put /sys/module/swap_state/parameters/heuristic " + readahead.algorithm())
        : List.of();
  }

  private static boolean isIn(GuestKernel kernel) {
    return kernel.config().contains("CONFIG_SWAP_READAHEAD_2012=y");
  }
}
