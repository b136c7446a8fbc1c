package io.faultline.architecture;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code .ci/validate} in a small repository, in which each campaign is a shell script. */
@Tag("system")
class ValidateScriptTest {

  @TempDir private Path repository;

  @BeforeEach
  void createRepository() throws Exception {
    Path ci = Files.createDirectory(repository.resolve(".ci"));
    Files.copy(
        Path.of("../.ci/validate"), ci.resolve("validate"), StandardCopyOption.COPY_ATTRIBUTES);
    Files.writeString(
        ci.resolve("campaigns.ini"),
        """
        [DEFAULT]
        build = true
        witness-tool = sh witnesses.sh
        witnessed = model
        junit = sh {tag}.sh
        [a]
        inputs = model a.sh
        tables = page.md
        [b]
        inputs = b.sh
        tables = page.md
        [manual]
        pages-with = ^```sh slow
        inputs = model
        command = test -f {page}
        """);
    shell(
        0,
        """
        mkdir model; touch a.sh b.sh model/costs page.md
        git init -q; git add .
        git -c user.name=test -c user.email=test@example.org -c commit.gpgsign=false commit -qm start
        .ci/validate
        """);
  }

  @Test
  void aCurrentCampaignHasItsCommitAndRunsOnlyIfForced() throws Exception {
    String commit = shell(0, "git rev-parse --short=12 HEAD").strip();

    assertThat(shell(0, ".ci/validate --list"))
        .containsPattern("current +a +passed on " + commit + " ");
    assertThat(shell(0, ".ci/validate")).isEqualTo("Stale campaigns: 0 of 2.\n");
    assertThat(shell(0, ".ci/validate --force b")).contains("b: passed").doesNotContain("a: ");
  }

  @Test
  void anEditedOrAddedInputOutdatesOnlyItsCampaign() throws Exception {
    assertThat(staleAfter("echo 1 >model/costs")).isEqualTo("a");
    assertThat(shell(0, ".ci/validate; cat .ci/passed.tsv")).containsOnlyOnce("-dirty");
    assertThat(staleAfter("touch model/new")).isEqualTo("a");
  }

  @Test
  void anEditThatChangesNoWitnessRepeatsNoCampaign() throws Exception {
    collectWitnesses();
    String lastPass = shell(0, "cut -f1-4 .ci/passed.tsv");

    assertThat(shell(1, "echo '# a comment' >>model/costs; .ci/validate --list"))
        .containsPattern("unchecked +a ");
    assertThat(shell(0, ".ci/validate")).contains("a.witnesses: passed").doesNotContain("a: ");
    assertThat(staleAfter("true")).isEmpty();
    assertThat(shell(0, "cut -f1-4 .ci/passed.tsv")).isEqualTo(lastPass);
  }

  @Test
  void aChangedWitnessRepeatsItsCampaignAndIsReplaced() throws Exception {
    collectWitnesses();

    assertThat(shell(0, "echo 2 >model/costs; .ci/validate"))
        .containsSubsequence("a.witnesses: FAILED", "a: passed");
    assertThat(repository.resolve(".ci/witnesses/a.json.gz")).hasContent("2");
    assertThat(staleAfter("true")).isEmpty();
  }

  @Test
  void witnessesVouchNeitherForOtherInputsNorForThemselves() throws Exception {
    collectWitnesses();

    assertThat(shell(0, "echo >>a.sh; echo '#' >>model/costs; .ci/validate")).contains("a: passed");
    assertThat(shell(0, "echo 2 | tee model/costs >.ci/witnesses/a.json.gz; .ci/validate"))
        .contains("a: passed");
  }

  @Test
  void aCampaignThatMustBeRepeatedGetsNoWitnesses() throws Exception {
    collectWitnesses();
    shell(0, "sed -i '1a without-witnesses = a' .ci/campaigns.ini; .ci/validate");

    assertThat(repository.resolve(".ci/witnesses/a.json.gz")).doesNotExist();
    assertThat(shell(0, "echo '#' >>model/costs; .ci/validate")).contains("a: passed");
  }

  /** The result of this model is what its file has besides comments. */
  private void collectWitnesses() throws Exception {
    Files.writeString(
        repository.resolve("witnesses.sh"),
        """
        case $1 in
          pick) grep -v '#' model/costs >"$2" ;;
          replay) grep -v '#' model/costs | cmp - "$2" ;;
        esac
        """);
    Files.writeString(
        repository.resolve("a.sh"), "touch \"${FAULTLINE_WITNESS_CANDIDATES:-$SCRATCH}/run\"\n");
    shell(0, "echo 1 >model/costs; .ci/validate");
  }

  @Test
  void aTaggedTestAndItsFixturesAreInputs() throws Exception {
    String inTests = "mkdir -p src-test/src/test/java; cd src-test/src/test/java; ";

    assertThat(
            staleAfter(
                inTests + "echo '@Tag(\"b\") Fixture' >LongTest.java; echo Inner >Fixture.java"))
        .isEqualTo("b");
    assertThat(staleAfter(".ci/validate; " + inTests + "echo Fixture >OtherTest.java")).isEmpty();
    assertThat(staleAfter(inTests + "echo 1 >Inner.java")).isEqualTo("b");
  }

  @Test
  void anEditedTableOutdatesItsCampaignsButProseDoesNot() throws Exception {
    assertThat(staleAfter("echo Prose. >>page.md")).isEmpty();
    assertThat(staleAfter("echo '| 1 |' >>page.md")).isEqualTo("a b");
  }

  @Test
  void anEditOutsideTheNamedPartOfAFileOutdatesNothing() throws Exception {
    Files.writeString(
        repository.resolve("guide.md"), "# Linux 6.1\n| own |\n# Other\n```sh slow\ntrue\n```\n");
    shell(
        0, "printf '[c]\\ninputs = c.sh\\ntables = guide.md#linux-61 rows#c' >>.ci/campaigns.ini");
    shell(0, "touch c.sh rows; .ci/validate");

    assertThat(staleAfter("echo '| other |' >>guide.md; echo d 1 >>rows")).isEmpty();
    assertThat(staleAfter("echo c 1 >>rows")).isEqualTo("c");
    assertThat(staleAfter(".ci/validate; sed -i s/own/new/ guide.md")).isEqualTo("c");
    assertThat(staleAfter(".ci/validate; sed -i s/true/date/ guide.md")).isEqualTo("guide.md");
    assertThat(shell(2, "sed -i 1d guide.md; .ci/validate")).contains("guide.md#linux-61");
  }

  @Test
  void aRewrittenTableOutdatesNothing() throws Exception {
    assertThat(shell(0, "echo 'echo \"| $UPDATE |\" >page.md' >a.sh; .ci/validate"))
        .contains("It rewrote page.md");
    assertThat(repository.resolve("page.md")).hasContent("| true |");
    assertThat(staleAfter("true")).isEmpty();
  }

  @Test
  void anInputThatChangesDuringTheRunLeavesItStale() throws Exception {
    assertThat(staleAfter("echo 'echo 2 >model/costs' >a.sh; .ci/validate")).isEqualTo("a");
  }

  @Test
  void aPageWithASlowBlockBecomesACampaign() throws Exception {
    assertThat(staleAfter("printf '```sh slow\\ntrue\\n```\\n' >guide.md")).isEqualTo("guide.md");
    assertThat(staleAfter(".ci/validate guide.md")).isEmpty();
  }

  @Test
  void aFailureOutdatesItsCampaignAndStopsNoOther() throws Exception {
    shell(0, "echo 'test ! -e broken' >a.sh; .ci/validate; touch broken");

    assertThat(shell(1, ".ci/validate --force")).contains("a: FAILED", "b: passed");
    assertThat(staleAfter("true")).isEqualTo("a");
  }

  @Test
  void aFailedOrInterruptedCampaignLeavesItsTableUnchanged() throws Exception {
    assertThat(shell(1, "echo 'echo half >page.md; false' >a.sh; .ci/validate"))
        .contains("Restored page.md");
    assertThat(repository.resolve("page.md")).isEmptyFile();

    shell(0, "echo 'echo half >page.md; kill $VALIDATE' >a.sh");
    shell(130, "export VALIDATE=$$; exec .ci/validate");
    assertThat(repository.resolve("page.md")).isEmptyFile();
  }

  @Test
  void aSecondRunInTheSameCheckoutIsRefused() throws Exception {
    assertThat(shell(1, "echo '.ci/validate b' >a.sh; .ci/validate")).contains("already running");
  }

  @Test
  void aKilledRunKeepsWhatHasPassed() throws Exception {
    shell(0, "echo true >a.sh; echo 'kill -9 $VALIDATE' >b.sh");

    shell(137, "export VALIDATE=$$; exec .ci/validate");

    assertThat(staleAfter("true")).isEqualTo("b");
  }

  @Test
  void theSampleChecksTheOldestCampaignThatFitsAndRecordsNothing() throws Exception {
    Path passed = repository.resolve(".ci/passed.tsv");
    String rows = "a 1234 2026-02-01 100 old old\nb 1234 2026-01-01 100 old old\n";
    Files.writeString(passed, rows);
    shell(0, "echo false >a.sh; echo 'test $UPDATE = false' >b.sh");

    assertThat(shell(0, ".ci/validate --sample")).contains("Stale campaigns: 2 of 2", "b: passed");
    assertThat(passed).hasContent(rows);

    Files.writeString(passed, rows.replace("01-01 100", "01-01 1000"));
    assertThat(shell(1, ".ci/validate --sample")).contains("a: FAILED").doesNotContain("b: ");
  }

  @Test
  void wrongInputIsNamedInOneLine() throws Exception {
    assertThat(shell(2, ".ci/validate c")).hasLineCount(1).contains("no campaign 'c'");
    assertThat(shell(2, "echo ======= >>.ci/passed.tsv; .ci/validate"))
        .hasLineCount(1)
        .contains("passed.tsv:4");
    assertThat(shell(2, "git mv model other; .ci/validate")).hasLineCount(1).contains("model");
  }

  private String staleAfter(String script) throws Exception {
    shell(0, script);
    return shell(0, ".ci/validate --list 2>&1 | awk '!/^(current|Stale) / { print $2 }' | xargs")
        .strip();
  }

  private String shell(int status, String script) throws Exception {
    Process process =
        new ProcessBuilder("sh", "-euc", script)
            .directory(repository.toFile())
            .redirectErrorStream(true)
            .start();
    String printed = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(printed).isEqualTo(status);
    return printed;
  }
}
