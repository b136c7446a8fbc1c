package io.faultline.config;

import io.faultline.config.KernelRule.Step;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One commit or patch by which two kernels differ.
 *
 * @param release the commit's mainline release, or the series of the kernel that has it as a
 *     backport; null for a patch
 * @param reverts whether the change takes the commit or patch away
 * @param edits one for each rule that it sets
 */
public record KernelChange(
    @Nullable Release release, boolean reverts, List<Edit<?>> edits, Kind kind) {

  /** Why the kernels differ. */
  public enum Kind {
    /** A commit or patch is added or taken away. */
    ORDINARY,
    /** The first kernel has a backport that the second never got. */
    MISSING_BACKPORT
  }

  /** A rule gets a value. */
  public record Edit<V>(KernelRule<V> rule, V value, KernelCommit commit) {

    Kernel appliedTo(Kernel kernel) {
      return kernel.with(rule, value);
    }

    String setting() {
      return rule.settingOf(value);
    }
  }

  /**
   * The changes that lead from one kernel to another, in the order of the releases on the way. A
   * change that a later one undoes is left out.
   */
  public static List<KernelChange> between(Kernel from, Kernel to) {
    return changes(from, to, false);
  }

  /** The same with the changes that cancel each other. */
  public static List<KernelChange> allBetween(Kernel from, Kernel to) {
    return changes(from, to, true);
  }

  private static List<KernelChange> changes(Kernel from, Kernel to, boolean keepsUndone) {
    Map<String, KernelChange> byCommit = new LinkedHashMap<>();
    for (KernelRule<?> rule : KernelRule.all()) {
      if (!rule.in(from).equals(rule.in(to)) || (keepsUndone && !rule.isPatch())) {
        for (KernelChange change :
            rule.isPatch() ? List.of(patch(rule, from, to)) : steps(rule, from, to, keepsUndone)) {
          String commit = Objects.requireNonNullElse(change.commit().hash(), rule.name());
          byCommit.merge(change.rank() + " " + commit, change, KernelChange::and);
        }
      }
    }
    return byCommit.values().stream().sorted(Comparator.comparingInt(KernelChange::rank)).toList();
  }

  private static <V> KernelChange patch(KernelRule<V> rule, Kernel from, Kernel to) {
    boolean reverts = !to.overrides().containsKey(rule);
    KernelCommit none = KernelCommit.unknown(sentence(rule, rule.words(reverts ? from : to)));
    return new KernelChange(
        null, reverts, List.of(new Edit<>(rule, rule.in(to), none)), Kind.ORDINARY);
  }

  private static <V> List<KernelChange> steps(
      KernelRule<V> rule, Kernel from, Kernel to, boolean keepsUndone) {
    List<Step<V>> history = rule.history();
    int first = position(rule, from);
    int last = position(rule, to);
    int direction = Integer.signum(last - first);
    List<V> passed = new ArrayList<>(List.of(rule.in(from)));
    List<KernelChange> changes = new ArrayList<>();
    for (int at = first; at != last; at += direction) {
      V value = history.get(at + direction).value();
      int earlier = passed.indexOf(value);
      if (earlier >= 0 && !keepsUndone) {
        passed.subList(earlier + 1, passed.size()).clear();
        changes.subList(earlier, changes.size()).clear();
      } else {
        Step<V> step = history.get(Math.max(at, at + direction));
        passed.add(value);
        changes.add(
            direction < 0
                ? change(rule, value, step, true, from, to)
                : change(rule, value, step, false, to, from));
      }
    }
    return changes;
  }

  private static <V> KernelChange change(
      KernelRule<V> rule, V value, Step<V> step, boolean reverts, Kernel with, Kernel without) {
    KernelCommit commit =
        KernelCommit.of(rule, step.since())
            .orElseGet(() -> KernelCommit.unknown(sentence(rule, step.words())));
    boolean backported = hasBackport(with, commit);
    boolean overridden =
        with.overrides().containsKey(rule) || without.overrides().containsKey(rule);
    Kind kind = reverts && backported && !overridden ? Kind.MISSING_BACKPORT : Kind.ORDINARY;
    return new KernelChange(
        backported ? with.base() : step.since(),
        reverts,
        List.of(new Edit<>(rule, value, commit)),
        kind);
  }

  private static boolean hasBackport(Kernel kernel, KernelCommit commit) {
    int update =
        kernel.unchanged() instanceof ExactKernel exact
            ? exact.update()
            : StableSeries.newestUpdate(kernel.base());
    return StableSeries.reaches(kernel.base(), update, commit.stableVersions());
  }

  private static String backport(Release series, KernelCommit commit) {
    return series + "." + StableSeries.update(series, commit.stableVersions()).orElseThrow();
  }

  /**
   * The step of a rule's history that a kernel has. For an override, it is the nearest with that
   * value.
   */
  private static <V> int position(KernelRule<V> rule, Kernel kernel) {
    List<Step<V>> history = rule.history();
    int own = history.indexOf(rule.stepOf(kernel));
    return IntStream.range(0, history.size())
        .filter(i -> history.get(i).value().equals(rule.in(kernel)))
        .reduce((older, newer) -> Math.abs(older - own) < Math.abs(newer - own) ? older : newer)
        .orElseThrow();
  }

  private static String sentence(KernelRule<?> rule, String words) {
    return "It sets the rule \"%s\" to \"%s\".".formatted(rule.subject(), words);
  }

  private int rank() {
    return (reverts ? -1 : 1) * (release == null ? Integer.MAX_VALUE : release.ordinal());
  }

  private KernelChange and(KernelChange other) {
    return new KernelChange(
        release, reverts, Stream.concat(edits.stream(), other.edits.stream()).toList(), kind);
  }

  public Kernel appliedTo(Kernel kernel) {
    Kernel changed = kernel;
    for (Edit<?> edit : edits) {
      changed = edit.appliedTo(changed);
    }
    return changed;
  }

  public boolean sets(KernelRule<?> rule) {
    return edits.stream().anyMatch(edit -> edit.rule().equals(rule));
  }

  /** The settings that make this change, each as {@code KEY=VALUE}. */
  public List<String> settings() {
    return edits.stream().map(Edit::setting).toList();
  }

  public KernelCommit commit() {
    return edits.get(0).commit();
  }

  /** The commit with its title, or the name of the patch. */
  public String heading() {
    return switch (kind) {
      case ORDINARY ->
          (reverts ? "Revert of " : "")
              + (release == null ? edits.get(0).rule().key() : commit().cited());
      case MISSING_BACKPORT -> "Missing backport of " + commit().cited();
    };
  }

  /** What the commit does, in one sentence for each rule. */
  public String summary() {
    return edits.stream()
        .map(edit -> edit.commit().summary())
        .distinct()
        .collect(Collectors.joining(" "));
  }

  /** A sentence if the commit is a backport, or its release is not verified; otherwise empty. */
  public String noteOnRelease() {
    String first = commit().firstRelease();
    if (release == null || first == null) {
      return "";
    } else if (first.equals(release.release())) {
      return commit().releaseVerified() ? "" : "Its first release has not been verified.";
    }
    return "Mainline Linux has it only since %s, but it was backported to %s."
        .formatted(first, backport(release, commit()));
  }
}
