package io.faultline.app;

import static io.faultline.app.DocumentedPage.CHECKOUT;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/**
 * What users read uses the field's terms. Only phrases that are wrong in any context are listed;
 * words such as "holds" or "group" have ordinary uses too, and need a reader's judgement.
 */
class PlainEnglishTest {

  /** A regular expression, and what to write instead. */
  private static final List<Map.Entry<Pattern, String>> PHRASES =
      Stream.of(
              entry("more than chance|surely", "statistically significant"),
              entry("95 % intervals?", "95 % confidence interval"),
              entry("(held|holds?) (it |them )?against", "validated against, compared with"),
              entry("from init", "from an emulated initial state"),
              entry("from the layout", "from the recorded swap layout"),
              entry("(the|a) push-out(?! key)|push(es|ed|ing)? out", "swap out, evict"),
              entry("mixtures|(a|the|same|each) mixture", "mixed workload"),
              entry("of its calls", "of its readahead decisions"),
              entry("in vain", "unused, unsuccessful"),
              entry("pass(es)? the swap cache by", "bypasses the swap cache"),
              entry("sightings?", "accessed bit found set"),
              entry("in pieces", "fragmented"),
              entry("stretch(es)? of time", "time range"),
              entry("(a|the) give-back", "free, unmap"),
              entry("kernel generations?|rules of (a |the |that )?kernel", "kernel version"),
              entry("the laboratory", "statistical comparison"),
              entry("finished work", "saved results"),
              entry("page in the browser", "web UI"),
              entry("as stated|(is|are) stated", "set, specified"),
              entry("stands? (in(?! for)|under)|lies? (in|on)", "is in, is stored in"),
              entry("comes? along", "is bundled"),
              entry("go(es)? on", "resumes, continues"),
              entry("ends? with \\d+(?=[,.;]| if)", "exits with status"),
              entry("packed with", "compressed with"),
              entry("mend(s|ed)?", "fix"),
              entry("beside", "alongside, next to, compared with"),
              entry("in place of", "instead of"),
              entry("(faults|requests|runs|bytes|reads|writes|messages) a second", "per second"),
              entry("promised to stay", "stable API"))
          .map(row -> entry(wholeWords(row.getKey()), row.getValue()))
          .toList();

  /** A phrase may span lines and comment marks; a part of a key, flag or file name is no phrase. */
  private static Pattern wholeWords(String phrase) {
    return Pattern.compile(
        "(?<![\\w/-])(" + phrase.replace(" ", "[\\s#]+") + ")(?![\\w-])", Pattern.CASE_INSENSITIVE);
  }

  @Test
  void aPhraseIsFoundAcrossLinesButNotInAName() {
    assertThat(found("a.conf", "# This comes\n# along. Use --from-init and tools/beside-caches."))
        .containsExactly("a.conf: \"comes along\"; write: is bundled");
  }

  @Tag("integration")
  @ParameterizedTest
  @ValueSource(strings = {"README.md", "CONTRIBUTING.md", "docs", "config/src/main/resources"})
  void pagesAndPresetsUseStandardTerms(String place) throws IOException {
    List<Path> files;
    try (Stream<Path> all = Files.walk(CHECKOUT.resolve(place))) {
      files = all.filter(file -> file.toString().matches(".*\\.(md|conf)")).sorted().toList();
    }
    List<String> found = new ArrayList<>();
    for (Path file : files) {
      // Hidden comments of the glossary list the earlier terms, which explain-term still accepts.
      String visible = Files.readString(file).replaceAll("<!--.*-->", "");
      found.addAll(found(file.getFileName().toString(), visible));
    }

    assertThat(files).isNotEmpty();
    assertThat(String.join("\n", found)).isEmpty();
  }

  @Test
  void helpUsesStandardTerms() {
    CommandLine main = Main.commandLine();
    List<String> found = new ArrayList<>(found("--help", main.getUsageMessage()));
    main.getSubcommands()
        .forEach((name, command) -> found.addAll(found(name, command.getUsageMessage())));

    assertThat(String.join("\n", found)).isEmpty();
  }

  private static List<String> found(String source, String text) {
    List<String> found = new ArrayList<>();
    for (Map.Entry<Pattern, String> phrase : PHRASES) {
      phrase
          .getKey()
          .matcher(text)
          .results()
          .map(match -> match.group().replaceAll("[\\s#]+", " "))
          .map(words -> "%s: \"%s\"; write: %s".formatted(source, words, phrase.getValue()))
          .forEach(found::add);
    }
    return found;
  }
}
