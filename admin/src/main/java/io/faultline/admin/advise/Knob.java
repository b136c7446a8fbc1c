package io.faultline.admin.advise;

import io.faultline.config.Experiment;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A setting that an administrator can change: its values, and their keys in an experiment. */
sealed interface Knob
    permits CapacityKnob,
        CgroupKnob,
        FolioKnob,
        KubeletKnob,
        MachineKnob,
        OomdKnob,
        PodKnob,
        ShrinkerKnob,
        SwapSize {

  /** The order in which knobs are applied and listed. */
  Comparator<Knob> ORDER = Comparator.comparingInt(Knob::rank).thenComparing(Knob::word);

  /** The kernel comes first, and a pod last, because it must restart after the kubelet. */
  private static int rank(Knob knob) {
    int next = MachineKnob.values().length;
    if (knob instanceof MachineKnob machine) {
      return machine.ordinal();
    }
    return knob instanceof SwapSize ? next : knob instanceof PodKnob ? next + 2 : next + 1;
  }

  /** Its name in the JSON output, unique among the knobs of a search. */
  String word();

  Tuning.Kind kind();

  /** Its value in an experiment. */
  String in(Experiment experiment);

  /** The values that are tried, given the experiment as it was stated and as it has become. */
  List<String> values(Experiment stated, Experiment now);

  /** The arguments of {@code --set} that give an experiment a value. */
  List<String> settings(String value, Experiment before);

  /** The value that is most likely to prevent a kill, if it may do so only with other knobs. */
  default Optional<String> rescue(Experiment stated) {
    return Optional.empty();
  }

  /** The value that makes a daemon kill early, if it may do so only with other knobs. */
  default Optional<String> eager() {
    return Optional.empty();
  }

  /** Adds the commands that apply its value in {@code advised}. */
  void addTo(Steps steps, Experiment stated, Experiment advised, Host host);

  /** A setting without this knob. */
  default Map<Knob, String> removedFrom(Map<Knob, String> setting) {
    Map<Knob, String> without = copy(setting);
    without.remove(this);
    return without;
  }

  /** A setting that can be changed, in the order of the knobs. */
  static Map<Knob, String> copy(Map<Knob, String> setting) {
    Map<Knob, String> copy = new TreeMap<>(ORDER);
    copy.putAll(setting);
    return copy;
  }
}
