package io.faultline.config;

import io.faultline.config.hocon.Section;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Checks that an experiment's cgroups form a tree that cgroup v2 allows. */
final class GroupNesting {

  /** The most levels below the root. Every charge walks all of them. */
  static final int MOST_LEVELS = 32;

  private final Section root;
  private final Map<String, String> parents = new TreeMap<>();

  /** One child of each cgroup that has any. */
  private final Map<String, String> firstChildren = new TreeMap<>();

  /**
   * Checks the parents, whose names must exist.
   *
   * @throws ConfigError for a cycle, too many levels, or file reads in a cgroup with children
   */
  GroupNesting(Section root, List<GroupSpec> groups) {
    this.root = root;
    for (GroupSpec group : groups) {
      if (group.parent().isPresent()) {
        parents.put(group.name(), group.parent().get());
        firstChildren.putIfAbsent(group.parent().get(), group.name());
      }
    }
    for (GroupSpec group : groups) {
      checkAncestors(group.name());
      String child = firstChildren.get(group.name());
      if (child != null && group.file().isPresent()) {
        throw section("groups", group.name())
            .error(
                "file",
                "must be in a cgroup without children, because only those have tasks; "
                    + group.name()
                    + " is the parent of "
                    + child);
      }
    }
  }

  private void checkAncestors(String name) {
    List<String> path = new ArrayList<>();
    for (String at = name; at != null; at = parents.get(at)) {
      if (path.contains(at)) {
        List<String> cycle = path.subList(path.indexOf(at), path.size());
        throw section("groups", at)
            .error(
                "parent",
                "makes the cgroup its own ancestor: " + String.join(" -> ", cycle) + " -> " + at);
      }
      path.add(at);
      if (path.size() > MOST_LEVELS) {
        throw section("groups", name)
            .error("parent", "nests cgroups more than " + MOST_LEVELS + " levels deep");
      }
    }
  }

  /**
   * Enforces the "no internal process" rule of cgroup v2.
   *
   * @param kind the section that the member is in, such as {@code processes}
   */
  void requireLeaf(String kind, String member, Optional<String> group) {
    String child = group.map(firstChildren::get).orElse(null);
    if (child != null) {
      throw section(kind, member)
          .error(
              "group",
              "names "
                  + group.orElseThrow()
                  + ", which is the parent of "
                  + child
                  + "; cgroup v2 allows processes only in cgroups without children");
    }
  }

  private Section section(String kind, String name) {
    return root.section(kind).section(name);
  }
}
