package io.faultline.testkit;

import io.faultline.actors.observe.VmstatItem;
import io.faultline.config.PreemptionPoint;
import java.util.List;

/** Looks up the names that a test uses. An unknown one throws an exception with the choices. */
final class Names {

  private Names() {}

  static int place(String name, List<String> among) {
    if (!among.contains(name)) {
      throw new IllegalArgumentException(
          "there is no " + name + "; the choices are " + String.join(", ", among));
    }
    return among.indexOf(name);
  }

  static VmstatItem counter(String name) {
    List<VmstatItem> all = List.of(VmstatItem.values());
    return all.get(place(name, all.stream().map(VmstatItem::kernelName).toList()));
  }

  static PreemptionPoint point(String function) {
    return PreemptionPoint.values()[place(function, PreemptionPoint.functions())];
  }
}
