package io.faultline.config;

import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValueFactory;
import io.faultline.config.PodSpec.Container;
import io.faultline.config.PodSpec.Qos;
import io.faultline.config.hocon.Node;
import io.faultline.config.hocon.Quantity;
import io.faultline.config.hocon.Section;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The cgroups that the kubelet creates, their settings, and the {@code oom_score_adj} of their
 * processes. They are defaults, so that an experiment can still set or override any key.
 *
 * <p>The rules are those of pkg/kubelet in Kubernetes: qos/policy.go,
 * kuberuntime/kuberuntime_container_linux.go and cm/node_container_manager_linux.go.
 */
final class PodGroups {

  static final String OOM_SCORE_ADJ = "oom-score-adj";

  private static final String PARENT = "parent";
  private static final String MEMORY_MAX = "memory-max";
  private static final String SWAP_MAX = "swap-max";
  private static final String OOM_GROUP = "memory-oom-group";
  private static final String BURSTABLE = KubeletSpec.KUBEPODS + "-burstable";
  private static final String BEST_EFFORT = KubeletSpec.KUBEPODS + "-besteffort";
  private static final int GUARANTEED_SCORE = -997;
  private static final int BEST_EFFORT_SCORE = 1000;

  private final KubeletSpec kubelet;
  private final long machinePages;
  private final long swapPages;
  private final SortedMap<String, Map<String, String>> groups = new TreeMap<>();
  private final Map<String, Integer> scores = new TreeMap<>();
  private Optional<String> usedTwice = Optional.empty();

  PodGroups(KubeletSpec kubelet, MachineSpec machine, List<SwapAreaSpec> areas) {
    this.kubelet = kubelet;
    machinePages = machine.memoryPages();
    swapPages = areas.stream().mapToLong(area -> area.pages() - 1).sum();
    add(KubeletSpec.KUBEPODS)
        .put(MEMORY_MAX, Quantity.ofPages(kubelet.allocatablePages(machinePages)));
    kubelet.pods().stream()
        .map(PodGroups::parent)
        .filter(parent -> !parent.equals(KubeletSpec.KUBEPODS))
        .distinct()
        .forEach(parent -> add(parent).put(PARENT, KubeletSpec.KUBEPODS));
    kubelet.pods().forEach(this::addPod);
  }

  /** The settings of each cgroup, with values as in the canonical text but without quotes. */
  SortedMap<String, Map<String, String>> groups() {
    return groups;
  }

  /** The {@code oom_score_adj} of the processes in a cgroup; empty unless it is a container. */
  OptionalInt oomScoreAdj(String group) {
    Integer score = scores.get(group);
    return score == null ? OptionalInt.empty() : OptionalInt.of(score);
  }

  /** The value of a key that the canonical text leaves out. */
  private static String unset(String key) {
    return key.equals(OOM_SCORE_ADJ) ? "0" : key.equals(OOM_GROUP) ? "false" : "max";
  }

  /**
   * All settings, as a fallback for an experiment.
   *
   * @throws ConfigError if two cgroups would have one name, or the experiment moves one of them
   */
  ConfigObject defaults(Section root) {
    if (usedTwice.isPresent()) {
      throw root.section(KubeletSpec.KEY)
          .error("pods", "needs the cgroup name " + usedTwice.get() + " twice; rename a pod");
    }
    root.named("groups")
        .forEach(
            (name, stated) -> {
              Map<String, String> own = groups.get(name);
              if (own != null
                  && stated.has(PARENT)
                  && !stated.text(PARENT, "the name of a cgroup").equals(own.get(PARENT))) {
                throw stated.error(PARENT, "is chosen by the kubelet; remove it");
              }
            });
    Map<String, Map<String, Integer>> processes = new TreeMap<>();
    root.named("processes")
        .forEach(
            (name, process) -> {
              if (process.has("group")) {
                oomScoreAdj(process.text("group", "the name of a cgroup"))
                    .ifPresent(
                        score ->
                            processes.put(name, Collections.singletonMap(OOM_SCORE_ADJ, score)));
              }
            });
    Map<String, Object> all = new TreeMap<>();
    all.put("groups", groups);
    all.put("processes", processes);
    return ConfigValueFactory.fromMap(all, "the kubelet's settings");
  }

  private Map<String, String> add(String name) {
    Map<String, String> settings = new TreeMap<>();
    if (groups.put(name, settings) != null) {
      usedTwice = Optional.of(name);
    }
    return settings;
  }

  private static String parent(PodSpec pod) {
    return switch (pod.qos()) {
      case GUARANTEED -> KubeletSpec.KUBEPODS;
      case BURSTABLE -> BURSTABLE;
      case BEST_EFFORT -> BEST_EFFORT;
    };
  }

  private void addPod(PodSpec pod) {
    Map<String, String> own = add(pod.name());
    own.put(PARENT, parent(pod));
    if (pod.containers().stream().allMatch(container -> container.limitBytes() > 0)) {
      own.put(MEMORY_MAX, limit(pod.containers().stream().mapToLong(Container::limitBytes).sum()));
    }
    for (Container container : pod.containers()) {
      Map<String, String> settings = pod.listsContainers() ? add(container.group()) : own;
      settings.putIfAbsent(PARENT, pod.name());
      if (container.limitBytes() > 0) {
        settings.put(MEMORY_MAX, limit(container.limitBytes()));
      }
      settings.put(SWAP_MAX, Quantity.ofPages(swapMaxPages(pod, container)));
      if (!kubelet.singleProcessOomKill()) {
        settings.put(OOM_GROUP, "true");
      }
      scores.put(container.group(), score(pod, container));
    }
  }

  /** The kernel rounds a limit down to pages. One above the machine's memory is never reached. */
  private String limit(long bytes) {
    return Quantity.ofPages(Math.max(1, Math.min(bytes / Quantity.PAGE_BYTES, machinePages)));
  }

  private long swapMaxPages(PodSpec pod, Container container) {
    double share = (double) container.requestBytes() / (double) machineBytes();
    boolean swaps = kubelet.whyNoSwap(pod, container).isEmpty() && share <= 1;
    return swaps ? Math.min((long) (share * (double) swapPages), Integer.MAX_VALUE) : 0;
  }

  private int score(PodSpec pod, Container container) {
    if (pod.priority() == PodSpec.NODE_CRITICAL || pod.qos() == Qos.GUARANTEED) {
      return GUARANTEED_SCORE;
    }
    if (pod.qos() == Qos.BEST_EFFORT) {
      return BEST_EFFORT_SCORE;
    }
    long score = 1000 - 1000 * container.requestBytes() / machineBytes();
    return (int) Math.max(1000 + GUARANTEED_SCORE, Math.min(score, BEST_EFFORT_SCORE - 1));
  }

  private long machineBytes() {
    return machinePages * Quantity.PAGE_BYTES;
  }

  /**
   * Turns each printed key into a comment if it has the value that the kubelet gives it. It then
   * still follows the kubelet's settings when the text is read with changes.
   */
  void mark(Node root, List<ProcessSpec> processes) {
    groups()
        .forEach(
            (name, settings) ->
                settings.forEach((key, value) -> mark(root.at("groups").at(name), key, value)));
    for (ProcessSpec process : processes) {
      if (process.forkOf().isEmpty() && process.group().isPresent()) {
        Node stated = root.at("processes").at(process.name());
        oomScoreAdj(process.group().get())
            .ifPresent(score -> mark(stated, OOM_SCORE_ADJ, Integer.toString(score)));
      }
    }
  }

  private static void mark(Node node, String key, String value) {
    node.putIfAbsent(key, unset(key));
    node.commentOutIf(key, value, "set by the kubelet");
  }
}
