package io.faultline.app.serve;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.faultline.app.Typed;
import io.faultline.study.report.Headline;
import io.faultline.study.report.RunTables;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The answer on top of the web UI. */
class HeadlineTest {

  private static Headline headline(Choice choice) {
    return ((Jobs.Finished) Jobs.run(choice).run(film -> {})).headline();
  }

  @Tag("integration")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "shared-counter | p2.rnd spent readahead hits that p1.seq earned",
        "mixed&random=0 | swapped in 64 MiB; readahead fetched 87.5 % of it",
        "random | with no readahead",
        "swapoff-2025 | Swapoff emptied area a in",
        "zram-or-zswap | mainly waiting for pages to return from swap",
        "zram-or-zswap&memory=400% | did not swap",
        "sort | The difference comes mainly from waiting for pages"
      })
  void theSentenceNamesWhatMattersMost(String query, String cause) {
    assertThat(headline(SettingsTest.choice(query)).sentence()).contains(cause).endsWith(".");
  }

  @Tag("integration")
  @ParameterizedTest
  @CsvSource({"trap", "pod-with-swap&compression=zram with lz4&memory=50%&random=1"})
  void theTerminalAndTheSavedPageHaveTheSameHeadline(String query) {
    Choice choice = SettingsTest.choice(query);
    Jobs.Finished run = (Jobs.Finished) Jobs.run(choice).run(film -> {});
    RunTables tables = new RunTables(run.summary(), 1, false, false);
    assertThat(run.headlineSentences()).isNotEmpty();
    String lines = String.join("\n", run.headlineSentences());
    assertThat(tables.screen().text()).startsWith(lines);
    assertThat(tables.document().text()).startsWith(lines);
    assertThat(((String) Jobs.report(choice).run(none -> {})).replace("&#39;", "'"))
        .contains(run.headlineSentences());
  }

  @Test
  void theCommandGivesTheSameNumbers() {
    Choice choice =
        SettingsTest.choice("pod-with-swap&compression=zram with lz4&memory=50%&random=1");
    String[] words =
        Pattern.compile("'([^']*)'|\\S+")
            .matcher(choice.command() + " --format json")
            .results()
            .map(word -> word.group(1) == null ? word.group() : word.group(1))
            .skip(1)
            .toArray(String[]::new);
    JsonNode json = Typed.typed(words).json();
    Headline headline = headline(choice);
    assertThat(json.at("/experimentSha256").asText()).isEqualTo(choice.experiment().sha256());
    assertThat(headline)
        .isEqualTo(
            new Headline(
                headline.sentence(),
                json.at("/virtualNanos").asLong(),
                json.at("/vmstat/pgmajfault").asLong(),
                json.at("/pressure/someShare").asDouble(),
                json.at("/memory/killed").size()));
    assertThat(headline.sentence()).startsWith("The OOM killer killed ").contains(" because ");
  }
}
