package io.faultline.study.capture;

import io.faultline.config.Experiment;
import io.faultline.study.output.Evidence;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What further replays add to the summary of a capture. It has no metrics.
 *
 * @param advice null if the run has other settings than the captured ones
 */
public record CaptureAnswer(
    List<NamedThreads> groups, ReplayCheck check, @Nullable CaptureAdvice advice) {
  /** The advice rests on the seeds of the check, and a run with other settings on its own seed. */
  public Evidence evidenceOf(Experiment experiment) {
    return check.evidenceOf(experiment).withSeeds(advice == null ? 1 : check.seeds());
  }
}
