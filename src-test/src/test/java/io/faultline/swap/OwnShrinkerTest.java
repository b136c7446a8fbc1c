package io.faultline.swap;

import static io.faultline.testkit.RunAssert.assertThatRun;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.actors.zswap.SecondChanceAll;
import io.faultline.actors.zswap.ShrinkerProtection;
import io.faultline.config.ConfigError;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.testkit.Scenario;
import io.faultline.testkit.TestZswapList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A user's protection from the zswap shrinker, in the test kit and in whole runs. */
public class OwnShrinkerTest {

  private static final String NO_ZSWAP =
      """
      kernel = "6.12"
      machine { cpus = 1, memory = 64MiB }
      push-out = false
      groups.g.memory-max = 2MiB
      devices.d.model = nvme
      swap.a { device = d, size = 16MiB }
      processes.p { group = g, vmas.v.pages = 1200 }
      processes.p.tasks.t { vma = v, pattern = random, accesses = 3000 }
      """;
  private static final Scenario SHRINKING =
      Scenario.text(NO_ZSWAP + "zswap.shrinker-enabled = true");

  /** Protects every entry. */
  public static final class Everything implements ShrinkerProtection {
    @Override
    public long unprotected(long lruSize) {
      return 0;
    }
  }

  /** Counts more entries than there are. */
  public static final class TooMany implements ShrinkerProtection {
    @Override
    public long unprotected(long lruSize) {
      return lruSize + 1;
    }
  }

  private record Throwing(String method) implements ShrinkerProtection {
    private void at(String called) {
      if (called.equals(method)) {
        throw new IllegalStateException("oops");
      }
    }

    @Override
    public long unprotected(long lruSize) {
      at("unprotected");
      return lruSize;
    }

    @Override
    public void stored(long lruSize) {
      at("stored");
    }

    @Override
    public void swappedIn() {
      at("swappedIn");
    }

    @Override
    public void readFromDevice() {
      at("readFromDevice");
    }

    @Override
    public boolean allowsScan(long lruSize, long toScan) {
      at("allowsScan");
      return true;
    }

    @Override
    public boolean secondChance() {
      at("secondChance");
      return true;
    }
  }

  @Test
  void aBuiltInProtectionDoesTheSameWhenItIsLoadedAsAClass() {
    assertThatRun(SHRINKING.zswapProtectedBy(SecondChanceAll.class))
        .hasTheEventsOf(SHRINKING)
        .counter("zswpwb")
        .isPositive();
  }

  @Test
  void aClassThatProtectsEverythingStopsTheShrinker() {
    assertThatRun(SHRINKING.zswapProtectedBy(Everything.class))
        .keepsInvariants()
        .counter("zswpwb")
        .isZero();
  }

  @Test
  void anExcessiveCountFailsTheRun() {
    assertThatThrownBy(() -> assertThatRun(SHRINKING.zswapProtectedBy(TooMany.class)))
        .hasMessageContaining("TooMany.unprotected returned ");
  }

  @Test
  void aNegativeCountIsRefused() {
    TestZswapList list = TestZswapList.of(lruSize -> -1);
    list.store(10);

    assertThatThrownBy(() -> list.shrink(0))
        .hasMessageEndingWith(
            ".unprotected returned -1; it must return 0 to lruSize, which was 10");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "unprotected",
        "stored",
        "swappedIn",
        "readFromDevice",
        "allowsScan",
        "secondChance"
      })
  void anExceptionNamesTheClassAndTheMethod(String method) {
    assertThatThrownBy(
            () -> {
              TestZswapList list = TestZswapList.of(new Throwing(method));
              list.store(10);
              list.faultFromDevice(1);
              list.shrink(0);
            })
        .hasMessageStartingWith(Throwing.class.getName() + "." + method + " threw ");
  }

  @Test
  void theKitShowsTheSecondChanceAndWhatSwapInsProtect() {
    TestZswapList list = TestZswapList.of(new SecondChanceAll());
    list.store(128);

    assertThat(list.shrink(0)).isZero(); // clears the referenced bits
    list.faultFromDevice(128);
    assertThat(list.shrink(0)).isZero();
    assertThat(list.shrink(0)).isEqualTo(128);
    assertThat(list.size()).isZero();
  }

  @Test
  void aClassAloneDoesNotEnableZswap() {
    String setting = "zswap.shrinker-protection=\"" + Everything.class.getName() + "\"";

    assertThat(reader().set(setting).read()).isEqualTo(reader().read());
  }

  @Test
  void aMissingClassIsRefusedEvenWithoutZswap() {
    assertThatThrownBy(() -> reader().set("zswap.shrinker-protection=Mien").read())
        .isInstanceOf(ConfigError.class)
        .hasMessageContaining("class Mien is not on the class path");
  }

  @ParameterizedTest
  @ValueSource(strings = {"kernel", "counter"})
  void aBundledSchemeEnablesZswapLikeAnyOtherKeyOfItsBlock(String value) {
    assertThat(reader().set("zswap.shrinker-protection=" + value).read().zswap()).isPresent();
  }

  @Test
  void aClassReadsBackFromTheCanonicalText() {
    Experiment experiment =
        reader().set("zswap.enabled=true").set("zswap.shrinker-protection=a.Mine").read();

    assertThat(experiment.userClasses()).containsExactly("a.Mine");
    assertThat(ExperimentReader.text("small", experiment.render()).read()).isEqualTo(experiment);
  }

  @Test
  void aMisspelledValueIsRefused() {
    assertThatThrownBy(() -> reader().set("zswap.shrinker-protection=second-chanse").read())
        .isInstanceOf(ConfigError.class)
        .hasMessageContaining("second-chance-all or the name of a class, not second-chanse");
  }

  private static ExperimentReader reader() {
    return ExperimentReader.text("small", NO_ZSWAP);
  }
}
