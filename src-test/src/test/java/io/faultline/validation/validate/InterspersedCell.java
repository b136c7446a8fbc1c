package io.faultline.validation.validate;

import io.faultline.config.ExperimentReader;

/**
 * A scan beside random lookups, each in a process of its own, whose pages alternate on swap.
 *
 * @param memory {@code private} for a VMA each, or {@code tmpfs} for one object for the scan and
 *     one that the lookups share
 */
record InterspersedCell(
    int run,
    String memory,
    String readahead,
    String drive,
    int scanPages,
    int scanThinkMicros,
    int lookups,
    int lookupThinkMicros) {

  /** The cell of a row that begins with its components. */
  static InterspersedCell of(String row) {
    String[] values = row.split(",", -1);
    return new InterspersedCell(
        Integer.parseInt(values[0]),
        values[1],
        values[2],
        values[3],
        Integer.parseInt(values[4]),
        Integer.parseInt(values[5]),
        Integer.parseInt(values[6]),
        Integer.parseInt(values[7]));
  }

  ExperimentReader reader() {
    String machine =
        """
            kernel = "7.3.11"
            intersperse = %s
            readahead = %s
            machine.cpus = %s
            devices.d { model = %s, spread = 1 }
            swap.s { device = d, size = 128MiB }
            processes.scan.tasks.read { pattern = sequential, think = %sus, start = 1ms }
            processes.lookup { copies = %s, tasks.read { pattern = random, think = %sus, background = true } }
            """
            .formatted(
                run, readahead, lookups + 1, drive, scanThinkMicros, lookups, lookupThinkMicros);
    return ExperimentReader.text("cell", machine + regions());
  }

  private String regions() {
    if (memory.equals("tmpfs")) {
      return """
      objects { table.pages = %s, index.pages = 12288 }
      processes.scan.tasks.read { object = table, access = map }
      processes.lookup.tasks.read { object = index, access = map }
      """
          .formatted(scanPages);
    }
    return """
    processes.scan { vmas.table { pages = %s, populate = true }, tasks.read.vma = table }
    processes.lookup { vmas.index.pages = 3072, tasks.read.vma = index }
    """
        .formatted(scanPages);
  }
}
