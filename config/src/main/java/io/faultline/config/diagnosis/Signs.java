package io.faultline.config.diagnosis;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Collects what a diagnosis is made from. Readers of logs, tables and /proc add to it. */
public final class Signs {
  private final List<List<Reading>> series = new ArrayList<>();
  private final List<KillReport> kills = new ArrayList<>();
  private final List<Occupant> occupants = new ArrayList<>();

  private final Set<KillReport.Time> old = new HashSet<>();

  public void add(Reading reading) {
    addSeries(List.of(reading));
  }

  public void add(KillReport kill) {
    kills.add(kill);
  }

  /** Adds a kill from a log whose last line has the given time. */
  public void add(KillReport kill, KillReport.Time endOfLog) {
    add(kill);
    KillReport.Time time = kill.details().time();
    if (time.seconds() > 0
        && time.isSinceBoot() == endOfLog.isSinceBoot()
        && endOfLog.seconds() - time.seconds() > LiveDiagnosis.RECENT.toSeconds()) {
      old.add(time);
    }
  }

  public void add(Occupant occupant) {
    occupants.add(occupant);
  }

  /** Adds the rows of one table, the oldest first. */
  public void addSeries(List<Reading> rows) {
    series.add(List.copyOf(rows));
  }

  public List<List<Reading>> series() {
    return List.copyOf(series);
  }

  public List<KillReport> kills() {
    return List.copyOf(kills);
  }

  boolean isOld(KillReport kill) {
    return old.contains(kill.details().time());
  }

  public List<Occupant> occupants() {
    return List.copyOf(occupants);
  }
}
