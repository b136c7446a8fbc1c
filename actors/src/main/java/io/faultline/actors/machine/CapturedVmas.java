package io.faultline.actors.machine;

import io.faultline.config.CaptureExperiment;
import io.faultline.config.Experiment;
import io.faultline.trace.Capture;
import io.faultline.trace.CapturedMapping;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The mappings of a capture by the numbers of the machine's VMAs; none without a capture. */
final class CapturedVmas {
  private final List<CapturedMapping> byVma;

  CapturedVmas(Experiment experiment) {
    byVma = CaptureExperiment.in(experiment).map(CapturedVmas::objectsLast).orElse(List.of());
  }

  private static List<CapturedMapping> objectsLast(Capture capture) {
    return IntStream.range(0, capture.capturedMappings().size())
        .boxed()
        .sorted(Comparator.comparing(mapping -> capture.mappings().get(mapping).shmem()))
        .map(capture.capturedMappings()::get)
        .toList();
  }

  boolean hasFolios() {
    return byVma.stream().anyMatch(mapping -> mapping.folioSizes() != 0);
  }

  Optional<CapturedMapping> of(int vma) {
    return vma < byVma.size() ? Optional.of(byVma.get(vma)) : Optional.empty();
  }

  /**
   * The forks of a capture use one row of the page table, so that its size does not grow with their
   * number. A second row stands for their parent, and keeps the slots shared.
   */
  int parents(int vma) {
    return of(vma).filter(CapturedMapping::forked).isPresent() ? 1 : 0;
  }
}
