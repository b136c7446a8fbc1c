package io.faultline.config;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValueFactory;
import io.faultline.config.hocon.Schema;
import io.faultline.config.hocon.Section;

/** CPU costs for a test, written as in an experiment. */
public final class Costs {

  private Costs() {}

  /** The costs that a text such as {@code access = 10ns, map = 20ns} states; all others are 0. */
  public static CpuCosts of(String stated) {
    ConfigObject zeros = Schema.defaults().getObject("machine.cpu.costs");
    for (String key : zeros.keySet()) {
      zeros = zeros.withValue(key, ConfigValueFactory.fromAnyRef("0ns"));
    }
    Section section =
        new Section(
            ConfigFactory.parseString(stated).root().withFallback(zeros), new Schema("costs"));
    CpuCosts costs = CpuCosts.read(section);
    section.refuseOthers();
    return costs;
  }
}
