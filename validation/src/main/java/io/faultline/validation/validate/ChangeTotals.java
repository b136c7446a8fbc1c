package io.faultline.validation.validate;

import io.faultline.study.grade.Grade;
import io.faultline.study.grade.Grade.Claim;
import io.faultline.study.grade.Grade.Level;
import io.faultline.study.grade.Grade.Subject;
import io.faultline.study.grade.TrackRecord;
import io.faultline.validation.validate.RecordedChange.Means;
import io.faultline.validation.validate.RecordedChange.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * How often the kernel confirmed each kind of verdict: {@code summary.changes} in the JSON. All but
 * the first two components are about times.
 *
 * @param large the recorded changes by {@link Grading#LARGE_FACTOR} or more
 * @param largeFirm those that got a firm verdict with the right direction
 * @param largeHidden those that got the verdict unchanged
 * @param largeFirmOnKernel those that the kernel's own runs would grade as firm
 * @param medianSizeError of the ratio of the two times, among the firm verdicts; null without one
 */
record ChangeTotals(
    long pairs,
    List<TrackRecord> byGrade,
    long large,
    long largeFirm,
    long largeHidden,
    long largeFirmOnKernel,
    @Nullable Double medianSizeError) {

  static ChangeTotals of(List<RecordedChange> changes) {
    List<RecordedChange> times =
        changes.stream().filter(each -> each.subject() == Subject.TIME).toList();
    List<RecordedChange> large =
        times.stream()
            .filter(each -> each.recorded() != null && each.recorded().isLarge())
            .toList();
    return new ChangeTotals(
        changes.stream()
            .map(each -> List.of(each.machine(), each.setting(), each.kernel()))
            .distinct()
            .count(),
        byGrade(changes),
        large.size(),
        count(large, each -> each.hasLevel(Level.FIRM) && each.outcome() == Outcome.CONFIRMED),
        count(large, each -> each.claims(Claim.UNCHANGED)),
        count(large, RecordedChange::firmOnKernel),
        Errors.median(
            times.stream()
                .filter(each -> each.hasLevel(Level.FIRM))
                .mapToDouble(ChangeTotals::sizeError)
                .filter(Double::isFinite)));
  }

  private static List<TrackRecord> byGrade(List<RecordedChange> changes) {
    Map<Grade, List<RecordedChange>> kinds =
        new TreeMap<>(
            Comparator.comparing(Grade::subject)
                .thenComparing(Grade::level)
                .thenComparing(Grade::claim));
    for (RecordedChange change : changes) {
      if (change.grade() != null) {
        kinds.computeIfAbsent(change.grade(), first -> new ArrayList<>()).add(change);
      }
    }
    List<TrackRecord> records = new ArrayList<>();
    kinds.forEach(
        (kind, verdicts) ->
            records.add(
                new TrackRecord(
                    kind.subject(),
                    kind.claim(),
                    kind.level(),
                    verdicts.size(),
                    count(verdicts, each -> each.outcome() == Outcome.CONFIRMED),
                    count(verdicts, each -> each.outcome() == Outcome.CONTRADICTED))));
    return records;
  }

  private static double sizeError(RecordedChange change) {
    Means real = change.recorded();
    Means ours = change.emulated();
    return real == null || ours == null
        ? Double.NaN
        : Math.abs((1 + ours.change()) / (1 + real.change()) - 1);
  }

  private static long count(List<RecordedChange> changes, Predicate<RecordedChange> which) {
    return changes.stream().filter(which).count();
  }
}
