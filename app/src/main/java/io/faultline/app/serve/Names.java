package io.faultline.app.serve;

import java.util.List;
import java.util.stream.Stream;

/** Who gets a colour: the first seven each their own, all others the eighth. */
record Names(List<String> all) {

  static final int MOST = 8;

  int size() {
    return Math.min(MOST, all.size());
  }

  int place(int index) {
    return Math.min(index, MOST - 1);
  }

  List<String> shown() {
    return all.size() <= MOST
        ? all
        : Stream.concat(
                all.stream().limit(MOST - 1), Stream.of((all.size() - MOST + 1) + " others"))
            .toList();
  }
}
