package io.faultline.config.hocon;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.config.ConfigError;
import io.faultline.config.ExperimentReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Files that are passed as an experiment but are something else. In the tables, ~ ends a line. */
class ForeignFileTest {

  @TempDir private Path directory;

  private String write(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name), text.replace("~", "\r\n")).toString();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a.txt   | MemTotal:  16000000 kB~MemFree:  240000 kB~                 | /proc/meminfo
          a       | MemTotal:  16000000 kB~Active(anon):  240000 kB~            | /proc/meminfo
          a.txt   | NAME       ALGORITHM DISKSIZE DATA~/dev/zram0 lzo-rle 8G 2G | the output of zramctl
          a.conf  | [zram0]~zram-size = ram / 2~                                | a zram-generator
          a.fio   | ; a job~[global]~bs=4k~                                     | an INI file
          a       | nr_free_pages 3~pswpin 4~                                   | /proc/vmstat
          a.csv   | name,age~x,3~y,4~                                           | a CSV table
          a.json  | {"name": "x", "list": [1, 2]}                               | JSON from another
          a.json  | [1, 2]                                                      | a JSON array
          a.json  | {"kernel": "6.1", "experimentSha256": "0"}                  | the JSON results
          a.jsonl | {"a":1}~{"a":2}~                                            | JSON Lines
          a.trace | load at 0x7f001000~store at 0x7f002000~load at 0x7f003000~  | a trace in an unsupported
          a.sh    | '#!/bin/sh~x=1~echo $x~'                                    | a script
          a.txt   | Dear reader~this is a letter~                               | plain text
          """)
  void theMessageSaysWhatItLooksLikeAndWhatIsAccepted(String name, String text, String kind)
      throws IOException {
    String file = write(name, text);

    assertThatThrownBy(() -> ExperimentReader.of(file).read())
        .isInstanceOf(ConfigError.class)
        .hasMessageStartingWith(file + " looks like " + kind)
        .hasMessageContainingAll("in HOCON", "lackey");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a.conf | machine {~  cpus = 2~  memory = = 3~}~ | 3
          a      | seed = 1~machine.cpus = [1,,2]~        | 2
          a.txt  | machine.cpus }~                        | 1
          a.conf | oops }~                                | 1
          a.json | {~"machine": {"cpus": 2,, }~}          | 2
          """)
  void aSyntaxErrorInAnExperimentKeepsItsLineNumber(String name, String text, int line)
      throws IOException {
    String file = write(name, text);

    assertThatThrownBy(() -> ExperimentReader.of(file))
        .hasMessageStartingWith(file + " line " + line + ": ");
  }

  @Test
  void anExperimentInJsonIsStillRead() throws IOException {
    ExperimentReader preset = ExperimentReader.of("mixed");

    assertThat(ExperimentReader.of(write("mixed.json", preset.flat())).read().sha256())
        .isEqualTo(preset.read().sha256());
  }

  @Test
  void aTraceBeyondTheSizeOfAnExperimentIsCalledATrace() throws IOException {
    String line = "load at 0x7f001000\n";
    String file = write("large", line.repeat(InputLimits.MOST_BYTES / line.length() + 1));

    assertThatThrownBy(() -> ExperimentReader.of(file))
        .hasMessageContaining("a trace in an unsupported");
  }

  @Test
  void binaryDataIsCalledSoWhateverItsName() throws IOException {
    Path file = Files.write(directory.resolve("a.conf"), new byte[] {-119, 'P', 'N', 'G', 1, 0, 2});

    assertThatThrownBy(() -> ExperimentReader.file(file))
        .hasMessageContaining("looks like binary data");
  }
}
