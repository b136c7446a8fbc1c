package io.faultline.validation.record;

import io.faultline.config.Experiment;
import io.faultline.config.SwapHistory;
import io.faultline.config.UsedSwapSpec;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/** The {@link SwapHistory} of a run, in the form that tools/record/timed/history.c reads. */
final class GuestHistory implements SwapHistory.Steps {
  /** Consecutive pages share a step, up to one batch of reclaim. */
  private static final int MOST_PAGES = 32;

  private static final int STEP_BYTES = 8;

  private record Step(int first, int pages, int cpu, boolean out) {}

  private final List<Step> steps = new ArrayList<>();

  private GuestHistory() {}

  /** The contents of the guest's file. */
  static byte[] of(Experiment experiment) {
    GuestHistory history = new GuestHistory();
    SwapHistory.play(experiment, history);
    ByteBuffer file =
        ByteBuffer.allocate(STEP_BYTES * history.steps.size()).order(ByteOrder.LITTLE_ENDIAN);
    for (Step step : history.steps) {
      file.putInt(step.first).putShort((short) step.pages);
      file.put((byte) (step.cpu % Enactable.MAX_CPUS)).put((byte) GuestWorkload.bit(step.out));
    }
    return file.array();
  }

  /** Where the guest has that file, relative to its root. */
  static String file(Experiment experiment) {
    UsedSwapSpec used = experiment.usedSwap().orElseThrow();
    return "runs/history-"
        + used.pages()
        + "-"
        + used.freedPages()
        + "-"
        + experiment.machine().cpus()
        + "-"
        + experiment.seed();
  }

  @Override
  public void swapOut(int cpu, int page) {
    add(cpu, page, true);
  }

  @Override
  public void free(int cpu, int page) {
    add(cpu, page, false);
  }

  private void add(int cpu, int page, boolean out) {
    Step last = steps.isEmpty() ? null : steps.get(steps.size() - 1);
    if (last != null
        && last.first + last.pages == page
        && last.pages < MOST_PAGES
        && last.cpu == cpu
        && last.out == out) {
      steps.set(steps.size() - 1, new Step(last.first, last.pages + 1, cpu, out));
    } else {
      steps.add(new Step(page, 1, cpu, out));
    }
  }
}
