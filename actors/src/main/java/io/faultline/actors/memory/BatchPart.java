package io.faultline.actors.memory;

import io.faultline.actors.memory.ReclaimJob.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The frames of a batch of reclaim that one VMA maps.
 *
 * @param pages the page of the VMA in each frame
 * @param rest index in the batch of the first frame that belongs to no part yet
 */
record BatchPart(int vma, int[] frames, int[] pages, int rest) {

  /** Mapped frames of the batch with an outcome, by VMA, in the order of their first frames. */
  static List<BatchPart> all(Frames frames, ReclaimJob job, Outcome outcome) {
    int first = 0;
    while (first < job.batchSize
        && (job.outcomes[first] != outcome || frames.vma(job.batch[first]) == Frames.NONE)) {
      first++;
    }
    if (first == job.batchSize) {
      return List.of();
    }
    BatchPart part = part(frames, job, outcome, first, List.of());
    if (part.rest() == job.batchSize) {
      return List.of(part);
    }
    List<BatchPart> parts = new ArrayList<>();
    parts.add(part);
    while (part.rest() < job.batchSize) {
      part = part(frames, job, outcome, part.rest(), parts);
      parts.add(part);
    }
    return parts;
  }

  private static BatchPart part(
      Frames frames, ReclaimJob job, Outcome outcome, int first, List<BatchPart> before) {
    int vma = frames.vma(job.batch[first]);
    int[] mapped = new int[job.batchSize - first];
    int[] pages = new int[job.batchSize - first];
    int count = 0;
    int rest = job.batchSize;
    for (int i = first; i < job.batchSize; i++) {
      if (job.outcomes[i] != outcome) {
        continue;
      }
      int frame = job.batch[i];
      int owner = frames.vma(frame);
      if (owner == vma) {
        mapped[count] = frame;
        pages[count++] = frames.page(frame);
      } else if (rest == job.batchSize && owner != Frames.NONE && !belongsTo(before, owner)) {
        rest = i;
      }
    }
    return count == mapped.length
        ? new BatchPart(vma, mapped, pages, rest)
        : new BatchPart(vma, Arrays.copyOf(mapped, count), Arrays.copyOf(pages, count), rest);
  }

  private static boolean belongsTo(List<BatchPart> parts, int vma) {
    for (BatchPart part : parts) {
      if (part.vma() == vma) {
        return true;
      }
    }
    return false;
  }
}
