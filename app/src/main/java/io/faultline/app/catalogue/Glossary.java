package io.faultline.app.catalogue;

import io.faultline.app.console.Failures;
import io.faultline.config.ConfigError;
import io.faultline.config.NearestName;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The words of the output: the table of docs/glossary.md, which the build puts into the jar. */
public record Glossary(List<Glossary.Term> terms) {

  /** Words that are explained together. */
  public record Term(List<String> words, String meaning) {}

  public static Glossary read() {
    try (InputStream in = Glossary.class.getResourceAsStream("glossary.md")) {
      if (in == null) {
        throw new IllegalStateException("the jar lacks glossary.md");
      }
      return new Glossary(
          new String(in.readAllBytes(), StandardCharsets.UTF_8)
              .lines()
              .filter(line -> line.startsWith("|"))
              .skip(2)
              .map(line -> line.replace("`", "").split("\\|", -1))
              .map(cells -> new Term(List.of(cells[1].strip().split(", ", -1)), cells[2].strip()))
              .toList());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Each meaning of a word, in the singular or the plural.
   *
   * @throws ConfigError if it has none; the message names words that are near
   */
  List<Term> explain(String typed) {
    String wanted = plain(typed);
    List<Term> found =
        terms.stream()
            .filter(
                term ->
                    term.words().stream()
                        .map(Glossary::plain)
                        .anyMatch(
                            word ->
                                word.equals(wanted)
                                    || word.equals(wanted + "s")
                                    || wanted.equals(word + "s")))
            .toList();
    if (!found.isEmpty()) {
      return found;
    }
    Map<String, String> words = new LinkedHashMap<>();
    terms.forEach(term -> term.words().forEach(word -> words.put(plain(word), word)));
    String near =
        Stream.concat(
                NearestName.similar(wanted, words.keySet()).stream(),
                words.keySet().stream()
                    .filter(word -> wanted.length() > 2 && word.contains(wanted)))
            .distinct()
            .limit(4)
            .map(word -> words.getOrDefault(word, word))
            .collect(Collectors.joining(" or "));
    throw new ConfigError(
        "the glossary has no "
            + Failures.oneLine(typed)
            + (near.isEmpty()
                ? "; faultline explain-term lists all words"
                : "; did you mean " + near + "?"));
  }

  private static String plain(String word) {
    return word.toLowerCase(Locale.ROOT)
        .replaceFirst("^(vm|vmstat|ledger|placement|tasks\\..*)\\.", "")
        .replaceAll("[\\s_.$%-]", "");
  }
}
