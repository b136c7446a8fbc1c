package io.faultline.config.diagnosis;

import java.util.ArrayList;
import java.util.List;

/** Collects what a diagnosis is made from. Readers of logs, tables and /proc add to it. */
public final class Signs {
  private final List<List<Reading>> series = new ArrayList<>();
  private final List<KillReport> kills = new ArrayList<>();
  private final List<Occupant> occupants = new ArrayList<>();

  public void add(Reading reading) {
    addSeries(List.of(reading));
  }

  public void add(KillReport kill) {
    kills.add(kill);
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

  public List<Occupant> occupants() {
    return List.copyOf(occupants);
  }
}
