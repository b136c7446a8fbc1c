package io.faultline.admin.advise;

import io.faultline.config.Experiment;
import io.faultline.config.host.LinuxSetting;
import java.util.List;

/** Whether the zswap shrinker is on. No search varies it, but {@link KillRisk} turns it on. */
record ShrinkerKnob() implements Knob {

  @Override
  public Tuning.Kind kind() {
    return Tuning.Kind.ZSWAP_SHRINKER;
  }

  @Override
  public String word() {
    return "zswap." + LinuxSetting.ZSWAP_SHRINKER_ENABLED.linuxName();
  }

  @Override
  public String in(Experiment experiment) {
    return String.valueOf(experiment.hasZswapShrinker());
  }

  @Override
  public List<String> values(Experiment stated, Experiment now) {
    return now.zswap().isPresent() && LinuxSetting.ZSWAP_SHRINKER_ENABLED.existsIn(now.kernel())
        ? List.of("false", "true")
        : List.of();
  }

  @Override
  public List<String> settings(String value, Experiment before) {
    return List.of(LinuxSetting.ZSWAP_SHRINKER_ENABLED.assignment(value));
  }

  /** {@link Commands} sets all parameters of zswap together, because they share a drop-in file. */
  @Override
  public void addTo(Steps steps, Experiment stated, Experiment advised, Host host) {}
}
