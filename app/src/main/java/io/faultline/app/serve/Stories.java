package io.faultline.app.serve;

import io.faultline.actors.observe.LedgerEntry;
import io.faultline.actors.observe.LedgerRows;
import io.faultline.study.events.WindowStory;
import java.util.List;
import java.util.TreeMap;

/** The stories that {@code explain} tells, of all tasks at once. */
final class Stories {

  private final List<WindowStory> ofTask;

  Stories(List<String> tasks) {
    ofTask = tasks.stream().map(WindowStory::new).toList();
  }

  void decidedBy(String algorithm) {
    ofTask.forEach(story -> story.decidedBy(algorithm));
  }

  void decided(LedgerEntry.Spent spent, LedgerRows rows) {
    WindowStory.Decision decision =
        new WindowStory.Decision(
            spent.nanos(),
            spent.actor(),
            rows.name(rows.of(spent.thread())),
            spent.window(),
            new TreeMap<>(spent.byEarner(rows)));
    ofTask.forEach(story -> story.decided(decision));
  }

  String takeLast(int task) {
    return ofTask.get(task).takeLast();
  }

  List<WindowStory.Episode> episodes() {
    return ofTask.stream().flatMap(story -> story.episodes().stream()).toList();
  }
}
