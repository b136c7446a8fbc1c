package io.faultline.lab.advise;

import io.faultline.lab.output.Block.Notes;
import io.faultline.lab.output.Block.Section;
import io.faultline.lab.output.Block.Sentences;
import io.faultline.lab.output.Document;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The answer for a machine whose workload is not known. It has ranges instead of times. The
 * components are keys of the JSON output.
 *
 * @param findings what the recommendation does, or what else helps
 * @param basis what was assumed
 * @param workloads those that were emulated; empty if the diagnosis alone gave the answer
 */
record RangeAnswer(
    String headline, List<String> findings, List<String> basis, List<Emulated> workloads) {

  /**
   * One assumed workload.
   *
   * @param change of the time that the goal counts; null without a recommendation, or with a kill
   * @param waitChange the same for the wait time
   */
  record Emulated(
      String description,
      List<String> killedNow,
      List<String> killedThen,
      @Nullable Double change,
      @Nullable Double waitChange) {}

  static RangeAnswer withoutEmulation(String headline, List<String> findings) {
    return new RangeAnswer(headline, findings, List.of(), List.of());
  }

  Document document() {
    return Document.of(
        Section.of(Sentences.of(headline), new Sentences(findings)), new Notes(basis));
  }
}
