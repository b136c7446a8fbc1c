package io.faultline.validation.validate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The first table below a heading of a page.
 *
 * @param update whether rows are written instead of checked
 */
public record MarkdownTable(Path page, String heading, boolean update) {

  /** Checks the row that starts with the first cell; an update replaces or appends it. */
  public void hasRow(Object... cells) throws IOException {
    String row =
        List.of(cells).stream().map(String::valueOf).collect(Collectors.joining(" | ", "| ", " |"));
    List<String> lines = new ArrayList<>(Files.readAllLines(page));
    int first = lines.indexOf(heading);
    assertThat(first).as("the heading %s in %s", heading, page).isNotNegative();
    while (!lines.get(first).startsWith("|")) {
      first++;
    }
    int end = first;
    while (end < lines.size() && lines.get(end).startsWith("|")) {
      end++;
    }
    List<String> table = lines.subList(first, end);
    if (!update) {
      assertThat(table).as("%s; -Dfaultline.test.update=true rewrites it", page).contains(row);
      return;
    }
    String label = "| " + cells[0] + " |";
    table.replaceAll(line -> line.startsWith(label) ? row : line);
    if (!table.contains(row)) {
      table.add(row);
    }
    Files.write(page, lines);
  }
}
