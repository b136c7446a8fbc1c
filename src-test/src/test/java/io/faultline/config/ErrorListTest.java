package io.faultline.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigRenderOptions;
import io.faultline.invariants.RandomExperiment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ErrorListTest {

  private static final int SEEDS = Integer.getInteger("faultline.test.seeds", 200);

  private static final String VALID =
      """
      kernel = "6.12"
      machine { cpus = 4, memory = 8GiB, lru = mglru }
      vm.swappiness = 180
      zswap { compressor = zstd, shrinker-enabled = true }
      devices.hd { model = hard-disk, rpm = 5400 }
      swap.main { device = hd, size = 128MiB, priority = 1 }
      files.log { size = 1MiB, device = hd }
      groups.app { memory-max = 2GiB, swap-max = 1GiB }
      objects.shm { pages = 512, content = program }
      processes.db {
        group = app
        vmas.heap { pages = 8192 }
        tasks.load { vma = heap, pattern = strided, stride = 64, first-page = 4096 }
        tasks.get { vma = heap, copies = 3, split = true, pattern = zipf, exponent = 1, think = 2us }
        tasks.late { after = get-2, phases = [{ file = log, pattern = reverse, passes = 2 }] }
      }
      processes.tar.tasks.read { object = shm, access = map, pattern = shuffled }
      processes.kid { fork-of = db, tasks.save { vma = heap, pattern = random, burst = 2 } }
      swapoff.off { area = main }
      jitter { distribution = lognormal, share = 0.1 }
      interleaving = fifo
      """;

  /** A piece of the valid text, its replacement, and a part of the error, in the text's order. */
  private static final List<String[]> MISTAKES =
      """
      kernel = "6.12"|kernal = "6.12"|line 1: unknown key kernal
      kernel = "6.12"|kernel = new|line 1: kernel must be
      cpus = 4|cores = 4|machine.cpus
      memory = 8GiB|memory = much|line 2: machine.memory must be
      memory = 8GiB|ram = 8GiB|unknown key machine.ram
      vm.swappiness|vm.swapiness|line 3: unknown key vm.swapiness
      zstd|zip|line 4: zswap.compressor must be
      devices.hd|disks.hd|line 5: unknown key disks
      model = hard-disk,|model = tape,|devices.hd.model must be
      model = hard-disk,||devices.hd.model is missing
      5400|5400, color = red|unknown key devices.hd.color
      device = hd,|device = sda,|swap.main.device names the device sda
      size = 128MiB|size = 5|swap.main.size must be
      priority = 1|priority = [1]|swap.main.priority must be
      size = 1MiB,||files.log.size is missing
      device = hd }|device = sdb }|files.log.device names the drive sdb
      groups.app|cgroups.app|line 8: unknown key cgroups
      swap-max = 1GiB|swap-max = -1|groups.app.swap-max must be
      pages = 512,||objects.shm.pages is missing
      group = app|group = web|line 11: processes.db.group names
      { pages = 8192 }|{ size = 32MiB }|line 12: unknown key processes.db.vmas.heap.size
      { pages = 8192 }|= 8192|line 12: processes.db.vmas.heap must be an object
      tasks.load|threads.load|processes.db.tasks
      pattern = strided|pattern = steps|load.pattern must be
      get { vma = heap|get { vma = hep|get.vma names the VMA hep
      copies = 3|count = 3|get.copies
      copies = 3|copies = few|get.copies must be
      2us|2|get.think must be
      get-2|nobody|late.after must name
      reverse|reverse, stride = 2|phases[1].stride applies only
      passes = 2|accesses = 5, passes = 2|accesses and passes are both set
      object = shm,|objcet = shm,|objcet
      pattern = shuffled|patern = shuffled|patern
      fork-of = db|fork-of = bd|kid.fork-of names
      burst = 2|burst = 0|save.burst must be
      area = main|area = other|line 19: swapoff.off.area names
      share = 0.1|share = 0.1, drift = 9|line 20: jitter.drift must be
      fifo|lifo|line 21: interleaving must be
      """
          .lines()
          .map(row -> row.split("\\|", -1))
          .toList();

  private static List<String> errors(ExperimentReader reader) {
    try {
      reader.read();
      return List.of();
    } catch (ConfigError e) {
      return String.valueOf(e.getMessage())
          .lines()
          .filter(line -> !line.startsWith("the valid keys"))
          .toList();
    }
  }

  private static List<String> errors(String text) {
    return errors(ExperimentReader.text("t", text));
  }

  private static void assertLists(String text, List<String> errors, List<String> parts) {
    assertThat(errors).as(text).zipSatisfy(parts, (line, part) -> assertThat(line).contains(part));
  }

  @Test
  void oneMistakeGivesOneError() {
    assertThat(errors(VALID)).isEmpty();
    for (String[] mistake : MISTAKES) {
      String text = VALID.replace(mistake[0], mistake[1]);
      assertLists(mistake[1], errors(text), List.of(mistake[2]));
    }
  }

  @Test
  @Tag("integration")
  void anyMixOfMistakesGivesExactlyTheirErrorsInOrder() {
    for (int seed = 0; seed < SEEDS; seed++) {
      Random random = new Random(seed);
      String text = VALID;
      List<String> expected = new ArrayList<>();
      for (String[] mistake : MISTAKES) {
        if (random.nextInt(10) <= seed % 5 && text.contains(mistake[0]) && expected.size() < 20) {
          text = text.replace(mistake[0], mistake[1]);
          expected.add(mistake[2]);
        }
      }
      assertLists(text, errors(text), expected);
    }
  }

  /** A mistake can hide another, because a wrong model or pattern leaves its parameters open. */
  @Test
  @Tag("integration")
  void inRandomExperimentsOnlyDamagedLinesAreBlamed() {
    List<String> unexpected = new ArrayList<>();
    int planted = 0;
    int found = 0;
    for (int seed = 0; seed < SEEDS; seed++) {
      Random random = new Random(seed);
      List<String> lines = new ArrayList<>();
      ExperimentReader.text("t", RandomExperiment.text(seed))
          .layered()
          .entrySet()
          .forEach(
              key ->
                  lines.add(
                      key.getKey()
                          + " = "
                          + ExperimentReader.renderable(key.getKey(), key.getValue())
                              .render(ConfigRenderOptions.concise())));
      if (!errors(String.join("\n", lines)).isEmpty()) {
        continue; // It needs an empty object or a number such as 7.0, which these lines lose.
      }
      Collections.sort(lines);
      Collections.shuffle(lines, random);
      List<String> places = new ArrayList<>();
      for (int line : new TreeSet<>(random.ints(8, 0, lines.size()).boxed().toList())) {
        String valid = lines.get(line);
        if (valid.startsWith("processes.traced.")) {
          continue; // The options of a trace are reported at the line of its file.
        }
        lines.set(
            line,
            random.nextBoolean()
                ? valid.replaceFirst(" = .*", " = \"?\"")
                : valid.replaceFirst("(\"?) = ", "q$1 = "));
        places.add("t line " + (line + 1));
      }
      planted += places.size();

      for (String error : errors(String.join("\n", lines))) {
        if (places.remove(error.split(":", 2)[0])) {
          found++;
        } else {
          unexpected.add("seed " + seed + ": " + error);
        }
      }
    }
    assertThat(unexpected).isEmpty();
    assertThat(found).isGreaterThan(planted * 98 / 100);
  }

  @Test
  void settingsFollowTheFileAndAMisspelledNameIsOneError() {
    ExperimentReader reader =
        ExperimentReader.text("t", VALID.replace("fifo", "lifo"))
            .set("machine.cpus=0")
            .set("processes.db.tasks.lod.think=1us");
    assertLists(
        "",
        errors(reader),
        List.of("t line 21", "--set machine.cpus=0: ", "there is no task lod; did you mean load?"));
  }

  @Test
  @Tag("integration")
  void aPartialCheckNamesTheLimitAndAcceptsTheNamesOfLaterProcesses() {
    String process =
        "p%d { vmas.v.pages = 8, tasks.t { copies = 16, vma = v, pattern = random } }\n";
    String start =
        "processes { kid { fork-of = p2099, exits = x, tasks.t { vma = v, pattern = random } }\n";
    String text =
        IntStream.range(0, 2100)
            .mapToObj(process::formatted)
            .collect(Collectors.joining("", start, "}"));
    assertLists("", errors(text), List.of("the limit is 32768", "exits must be", "stopped early"));
  }

  @Test
  void aKeyInTheWrongSectionExplainsWhatDependsOnIt() {
    String text = VALID.replace("memory = 8GiB,", "") + "memory = 8GiB\nseed = x";
    assertLists(text, errors(text), List.of("unknown key memory", "seed must be"));
  }

  @Test
  void aTraceBelowAMisspelledKeyIsNotOpened(@TempDir Path folder) throws IOException {
    String text = "proceses.a.trace = absent.trace\nprocesses.b.trase = absent.trace";
    Path file = Files.writeString(folder.resolve("t.conf"), text);
    assertLists(
        text,
        errors(ExperimentReader.file(file)),
        List.of("key proceses", "key processes.b.trase"));
  }

  @Test
  @Tag("integration")
  void aHugeFileShowsItsFirstErrorsAndCountsTheRest() {
    String process =
        "p%d { vmas { v { pages = 0 } }, threads { t { vma = w, pattern = random, cont = 1 } } }\n";
    List<String> errors =
        errors(
            IntStream.range(0, 10_000)
                .mapToObj(process::formatted)
                .collect(Collectors.joining("", "processes {\n", "}")));
    assertThat(errors).hasSize(21).endsWith("At least 7980 more errors are not shown.");
    assertThat(errors.get(19)).startsWith("t line 6: unknown key processes.p4.tasks.t.cont");
  }
}
