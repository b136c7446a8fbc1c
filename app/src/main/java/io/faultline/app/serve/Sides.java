package io.faultline.app.serve;

import io.faultline.config.Printable;
import io.faultline.study.output.Block;
import io.faultline.study.output.TextTable;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/** Says what runs A and B are, for a file that is read without the page. */
record Sides(Choice a, Choice b) {

  /** Such as {@code A (trap)} and {@code B (Random tasks: 2)}. */
  List<String> names() {
    return List.of(name("A", a, b), name("B", b, a));
  }

  private static String name(String letter, Choice own, Choice other) {
    List<String> apart =
        own.traits().stream().filter(trait -> !other.traits().contains(trait)).toList();
    return "%s (%s)"
        .formatted(
            letter,
            Printable.of(String.join(", ", apart.isEmpty() ? own.traits().subList(0, 1) : apart)));
  }

  /** The keys in which the experiments differ, and the command of each. */
  Block block() {
    Map<String, String> ofA = a.keys();
    Map<String, String> ofB = b.keys();
    Set<String> keys = new TreeSet<>(ofA.keySet());
    keys.addAll(ofB.keySet());
    TextTable table = new TextTable().left("setting").left("A").left("B");
    keys.stream()
        .filter(key -> !Objects.equals(ofA.get(key), ofB.get(key)))
        .forEach(key -> table.row(key, ofA.getOrDefault(key, "-"), ofB.getOrDefault(key, "-")));
    String files =
        a.file() == null && b.file() == null
            ? ""
            : "The section “The experiments” has the texts for the files of these commands.";
    return Block.Section.of(
        Block.Sentences.of("The runs are " + String.join(" and ", names()) + "."),
        table,
        new Block.Listing("A: " + a.command() + "\nB: " + b.command(), true),
        new Block.Sentences(files.lines().toList()));
  }
}
