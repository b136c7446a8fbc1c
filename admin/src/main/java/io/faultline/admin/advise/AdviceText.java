package io.faultline.admin.advise;

import io.faultline.admin.diagnosis.Diagnosis;
import io.faultline.admin.diagnosis.Note;
import io.faultline.study.output.Block;
import io.faultline.study.output.Block.Section;
import io.faultline.study.output.Block.Sentences;
import io.faultline.study.output.Document;
import io.faultline.study.output.Screen;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Lays out {@link Advice} in full, or for one screen. */
final class AdviceText {
  private final Advice advice;
  private final Grounds grounds;
  private final @Nullable Commands commands;

  AdviceText(Advice advice) {
    this.advice = advice;
    this.grounds = advice.grounds();
    this.commands = advice.commands();
  }

  Document document(boolean saved) {
    return commands == null || saved ? explanation() : explanation().and(commands.steps());
  }

  /** Everything but the commands. */
  Document explanation() {
    List<String> diagnosed = grounds.diagnosis().map(Diagnosis::sentences).orElse(List.of());
    Document premises =
        Document.of(new Sentences(grounds.premises()))
            .and(grounds.selfCheck().map(SelfCheck::document).orElse(Document.of()));
    Document body;
    if (advice instanceof Advice.Ranged ranged) {
      // The cause and the recommendation come before the figures behind them.
      body =
          Document.of(
                  new Sentences(diagnosed.stream().limit(1).toList()),
                  ranged.ranges().block(),
                  new Sentences(diagnosed.stream().skip(1).toList()))
              .and(premises)
              .and(new Block.Notes(ranged.ranges().basis()));
    } else {
      body = Document.of(new Sentences(diagnosed), opening()).and(premises).and(answer());
    }
    return body.and(new Sentences(otherRemedies()), ofDiagnosis(DiagnosisText::request))
        .and(grounds.verification().map(Verification::document).orElse(Document.of()))
        .and(
            grounds.evidence().block(),
            Sentences.of(commands == null ? "" : commands.introduction()));
  }

  private Document answer() {
    if (advice instanceof Advice.Calm calm) {
      return Document.of(calm.headroom().block());
    } else if (advice instanceof Advice.Timed timed) {
      return timed.words().document();
    }
    return Document.of();
  }

  /** What else helps, if the emulation has found no setting that does. */
  List<String> otherRemedies() {
    Verdict verdict = advice.verdict();
    return advice instanceof Advice.Ranged || (verdict != null && !verdict.set().isEmpty())
        ? List.of()
        : grounds.diagnosis().map(Diagnosis::remedy).orElse(List.of());
  }

  Document screen(boolean saved) {
    Screen screen = new Screen();
    grounds.diagnosis().ifPresent(found -> addNotes(screen, found.notes()));
    screen.gap().always(opening()).gap().always(Sentences.of(advice.headline()));
    addAnswer(screen);
    screen.always(new Sentences(otherRemedies())).gap().always(ofDiagnosis(DiagnosisText::request));
    grounds
        .verification()
        .ifPresent(real -> screen.gap().always(real.heading()).always(real.findings()));
    String rest = "Use --all to see the whole answer.";
    screen.gap();
    if (commands != null && commands.tryNow().isEmpty()) {
      screen.always(Sentences.of(commands.audience()));
    } else if (commands != null) {
      addNotes(
          screen,
          commands.warnings().stream()
              .map(each -> each.reworded("Warning: " + each.text()))
              .toList());
      rest =
          saved
              ? rest + " Each script begins with all warnings."
              : "Use --all to see the whole answer with its commands. --out DIR saves them as scripts.";
    }
    grounds.premises().forEach(premise -> screen.ifRoom(Sentences.of(premise)));
    grounds
        .selfCheck()
        .filter(SelfCheck::agrees)
        .ifPresent(check -> screen.ifRoom(Sentences.of(check.sentence())));
    if (advice instanceof Advice.Timed timed) {
      screen.ifRoom(Sentences.of(timed.words().machine()));
    }
    return screen.gap().always(grounds.evidence().block()).always(Sentences.of(rest)).document();
  }

  private void addAnswer(Screen screen) {
    if (advice instanceof Advice.Ranged ranged) {
      screen.always(new Sentences(ranged.ranges().findings()));
    } else if (advice instanceof Advice.Timed timed) {
      VerdictText words = timed.words();
      Verdict verdict = timed.verdict();
      screen.always(new Sentences(words.consequences())).ifRoom(new Sentences(words.times()));
      screen.always(new Sentences(words.overall())).always(new Sentences(words.slower()));
      addNotes(screen, words.notes());
      screen.always(new Sentences(verdict.stress().sentences(!verdict.set().isEmpty())));
    } else if (advice instanceof Advice.Calm calm) {
      addNotes(screen.gap(), calm.headroom().thresholds());
    } else {
      grounds
          .selfCheck()
          .ifPresent(
              failed ->
                  screen
                      .always(Sentences.of(failed.sentence()))
                      .always(new Sentences(failed.remedy())));
    }
  }

  private Block opening() {
    return new Sentences(advice instanceof Advice.Timed timed ? timed.opening() : List.of());
  }

  private Block ofDiagnosis(Function<DiagnosisText, Block> part) {
    return grounds.diagnosis().map(DiagnosisText::new).map(part).orElse(Section.of());
  }

  private static void addNotes(Screen screen, List<Note> notes) {
    for (Note note : notes) {
      if (note.severity() == Note.Severity.HARM) {
        screen.always(Sentences.of(note.text()));
      } else {
        screen.ifRoom(Sentences.of(note.text()));
      }
    }
  }
}
