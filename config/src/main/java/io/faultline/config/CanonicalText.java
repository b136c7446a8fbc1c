package io.faultline.config;

import io.faultline.config.hocon.Node;

/** An experiment as text: every key, sorted, on a line of its own. Each record prints its keys. */
final class CanonicalText {

  private CanonicalText() {}

  static String of(Experiment experiment) {
    return of(experiment, true);
  }

  /** The same without the paths of files, whose content is there by its hash. */
  static String withoutPaths(Experiment experiment) {
    return of(experiment, false);
  }

  private static String of(Experiment experiment, boolean paths) {
    Node root = new Node();
    FormerDefaults.print(root);
    KernelKeys.print(experiment.kernel(), root);
    experiment.machine().print(root.child("machine"));
    Node groups = root.child("groups");
    for (GroupSpec group : experiment.groups()) {
      group.print(groups.child(group.name()));
    }
    Node devices = root.child("devices");
    for (DeviceSpec device : experiment.devices()) {
      device.print(devices.child(device.name()), experiment.kernel());
    }
    Node areas = root.child("swap");
    for (SwapAreaSpec area : experiment.swapAreas()) {
      area.print(areas.child(area.name()));
    }
    Node processes = root.child("processes");
    for (ProcessSpec process : experiment.processes()) {
      process.print(processes.child(process.name()), experiment, paths);
    }
    if (!experiment.objects().isEmpty()) {
      Node objects = root.child("objects");
      experiment.objects().forEach(object -> object.print(objects.child(object.name())));
    }
    if (!experiment.files().isEmpty()) {
      Node files = root.child("files");
      experiment.files().forEach(file -> file.print(files.child(file.name())));
    }
    if (!experiment.builds().isEmpty()) {
      Node builds = root.child("builds");
      experiment.builds().forEach(build -> build.print(builds.child(build.name())));
    }
    experiment.readahead().print(root.child(ReadaheadChoice.KEY));
    Node swapoffs = root.child("swapoff");
    for (SwapoffSpec swapoff : experiment.swapoffs()) {
      swapoff.print(swapoffs.child(swapoff.name()));
    }
    if (!experiment.memoryReclaims().isEmpty()) {
      Node writes = root.child("memory-reclaim");
      experiment.memoryReclaims().forEach(write -> write.print(writes.child(write.name())));
    }
    if (!experiment.senpais().isEmpty()) {
      Node senpais = root.child("senpai");
      experiment.senpais().forEach(senpai -> senpai.print(senpais.child(senpai.name())));
    }
    experiment.oomd().ifPresent(oomd -> oomd.print(root));
    experiment.kubelet().ifPresent(kubelet -> kubelet.print(root, experiment));
    root.put("init", experiment.init().word());
    root.flag("push-out", experiment.pushOut());
    experiment.intersperse().ifPresent(pages -> root.whole(Intersperse.KEY, pages));
    experiment.hibernation().ifPresent(hibernation -> hibernation.print(root.child("hibernation")));
    experiment.usedSwap().ifPresent(used -> used.print(root.child(UsedSwapSpec.KEY)));
    experiment.zswap().ifPresent(zswap -> zswap.print(root.child("zswap")));
    root.whole("seed", experiment.seed());
    if (!experiment.order().equals(Order.SEED)) {
      root.put(Order.KEY, experiment.order().toString());
    }
    root.text("interleaving", experiment.interleaving().toString());
    if (!experiment.schedule().isEmpty()) {
      // The text states all that the former defaults have filled in.
      root.text(Schedule.KEY, new Schedule(experiment.schedule().holds()).toString());
    }
    Node jitter = root.child("jitter");
    experiment.jitter().print(jitter);
    if (!experiment.deviceJitter().equals(experiment.jitter())) {
      experiment.deviceJitter().print(jitter.child("devices"));
    }
    if (!experiment.parameters().isEmpty()) {
      Node classes = root.child(ParameterReader.KEY);
      experiment.parameters().forEach(parameter -> parameter.print(classes));
    }
    return root.render();
  }
}
