package io.faultline.app.serve;

import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Something that a visitor can change. It is a choice among values, so that no text of theirs
 * becomes part of an experiment.
 *
 * @param key its name in a request and in a link
 * @param stated its value unless the visitor changes it
 * @param values those that may be offered; {@code stated} is added to them
 * @param words gives the label of a value
 * @param assignments gives the arguments of {@code --set} for a value other than {@code stated}
 * @param doubt which values the rest of the experiment may rule out
 */
record Setting(
    String key,
    Caption caption,
    Control control,
    String stated,
    List<String> values,
    UnaryOperator<String> words,
    Function<String, List<String>> assignments,
    Doubt doubt) {

  /** The value of an experiment whose own setting is none of the usual ones. */
  static final String OWN = "as stated";

  /** The value of a limit that is not set. */
  static final String MAX = "max";

  enum Control {
    MENU,
    SWITCH,
    /** Its values are {@link #OWN}, {@link #MAX} or numbers that have the same unit. */
    SLIDER
  }

  /** A doubtful value is tried before it is offered, which takes a few milliseconds. */
  enum Doubt {
    NONE,
    /** The valid values are a range, so only the ends of the list are tried. */
    ENDS,
    EACH
  }

  /** The groups of the panel, in its order. */
  enum Group {
    MACHINE("Machine"),
    SWAP("Swap"),
    READAHEAD("Readahead"),
    WORKLOAD("Workload"),
    RECLAIM("Reclaim"),
    OOMD("systemd-oomd"),
    KUBELET("Kubelet"),
    CGROUP("Cgroup"),
    PATCHES("Kernel patches"),
    RULES("Kernel rules");

    private final String title;

    Group(String title) {
      this.title = title;
    }

    Caption caption(String label, String meaning) {
      return new Caption(this, title, label, meaning);
    }
  }

  /** Where a setting stands in the panel, and what the panel says about it. */
  record Caption(Group group, String heading, String label, String meaning) {

    /** The same for one cgroup. */
    Caption of(String cgroup) {
      return new Caption(Group.CGROUP, Group.CGROUP.title + " " + cgroup, label, meaning);
    }
  }

  Setting {
    Stream<String> all = Stream.concat(values.stream(), Stream.of(stated)).distinct();
    values =
        (control == Control.SLIDER ? all.sorted(Comparator.comparing(Setting::amount)) : all)
            .toList();
  }

  /** A setting whose values suit every experiment. */
  Setting(
      String key,
      Caption caption,
      Control control,
      String stated,
      List<String> values,
      UnaryOperator<String> words,
      Function<String, List<String>> assignments) {
    this(key, caption, control, stated, values, words, assignments, Doubt.NONE);
  }

  Setting doubting(Doubt which) {
    return new Setting(key, caption, control, stated, values, words, assignments, which);
  }

  private static double amount(String value) {
    return switch (value) {
      case OWN -> Double.NEGATIVE_INFINITY;
      case MAX -> Double.POSITIVE_INFINITY;
      default -> Double.parseDouble(value.replaceFirst("[%a-z]+$", ""));
    };
  }
}
