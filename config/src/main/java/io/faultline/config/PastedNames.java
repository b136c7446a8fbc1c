package io.faultline.config;

import java.util.Map;

/**
 * What pasted files call the objects of their machine. An experiment has only simplified names.
 *
 * @param cgroups the path below /sys/fs/cgroup, by the name of the emulated cgroup
 * @param containers those of Kubernetes whose resources can be changed, by the same name
 * @param services the Compose services and Docker containers, by the same name
 * @param fullSize false if the workload is a scaled-down scenario, whose sizes are not real ones
 */
public record PastedNames(
    Map<String, String> cgroups,
    Map<String, PodContainer> containers,
    Map<String, String> services,
    boolean fullSize) {

  /**
   * A container in a manifest.
   *
   * @param owner such as {@code deployment/web}
   * @param namespace empty if the manifest names none
   */
  public record PodContainer(String owner, String namespace, String name) {}

  /** Copies the maps. */
  public PastedNames {
    cgroups = Map.copyOf(cgroups);
    containers = Map.copyOf(containers);
    services = Map.copyOf(services);
  }
}
