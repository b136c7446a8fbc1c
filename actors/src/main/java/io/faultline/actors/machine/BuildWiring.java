package io.faultline.actors.machine;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import io.faultline.actors.vma.VmaState;
import io.faultline.actors.workload.Build;
import io.faultline.actors.workload.BuildUnit;
import io.faultline.actors.workload.OomKiller;
import io.faultline.actors.workload.Process;
import io.faultline.actors.workload.Program;
import io.faultline.actors.workload.Task;
import io.faultline.config.BuildSpec;
import io.faultline.config.Experiment;
import io.faultline.config.ReadaheadSpec.Scope;
import io.faultline.config.Seeds;
import io.faultline.protocol.CpusMessage;
import io.faultline.protocol.ProcessMessage;
import io.faultline.protocol.ReadaheadMessage;
import io.faultline.protocol.TaskMessage;
import io.faultline.protocol.Tracepoints;
import io.faultline.protocol.VirtualClock;
import io.faultline.protocol.VmaMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Makes the actors of builds. */
record BuildWiring(
    Experiment experiment,
    MachineState state,
    VirtualClock clock,
    List<ActorRef<VmaMessage>> vmas,
    List<ActorRef<ReadaheadMessage>> statistics,
    ActorRef<CpusMessage> cpus) {

  /** The builds, whose jobs are added to those that can be killed. */
  List<ActorRef<ProcessMessage>> spawn(ActorContext<?> context, List<OomKiller.Candidate> mortal) {
    List<ActorRef<ProcessMessage>> builds = new ArrayList<>();
    int worker = 0;
    Task.Surroundings outside =
        new Task.Surroundings(
            clock,
            experiment.machine().runQuantumNanos(),
            vmas,
            task -> {
              throw new IllegalStateException("a build waits for no task");
            },
            cpus);
    for (BuildSpec build : experiment.builds()) {
      int firstTask = state.tasks.size() + state.swapoffs.size() + worker;
      List<ActorRef<TaskMessage>> workers = new ArrayList<>();
      List<ActorRef<ReadaheadMessage>> histories = new ArrayList<>();
      int oomScoreAdj = experiment.oomScoreAdj(build);
      for (int job = 0; job < build.jobs(); job++) {
        MachineState.WorkerPlace place = state.workers.get(worker++);
        workers.add(
            context.spawn(
                Task.create(
                    firstTask + job,
                    program(build, place),
                    Task.Timing.AT_ONCE,
                    place.record(),
                    outside),
                "worker-" + state.vmas.get(place.vma()).name()));
        if (experiment.readahead().scope() != Scope.GLOBAL && !state.vmasDecide()) {
          histories.add(statistics.get(state.scopes.of(firstTask + job, place.vma())));
        }
        VmaState vma = state.vmas.get(place.vma());
        Process.Mapping all = new Process.Mapping(vmas.get(place.vma()), 0, vma.table().pages());
        mortal.add(
            new OomKiller.Candidate(
                vma.name(),
                vma.group(),
                oomScoreAdj,
                List.of(all),
                List.of(),
                List.of(workers.get(job)),
                List.of(firstTask + job),
                Optional.empty(),
                new Tracepoints()));
      }
      int index = experiment.processes().size() + builds.size();
      builds.add(
          context.spawn(
              Build.create(
                  index,
                  build.units(),
                  firstTask,
                  workers,
                  histories,
                  state.buildRecords.get(builds.size()),
                  clock),
              "build-" + build.name()));
    }
    return builds;
  }

  private Program program(BuildSpec build, MachineState.WorkerPlace worker) {
    String identity = experiment.order().identity("build", worker.build(), build.name());
    BuildUnit.Places places =
        new BuildUnit.Places(
            worker.vma(),
            object(build.sources().map(BuildSpec.Sources::object)),
            object(build.headers().map(BuildSpec.Headers::object)),
            object(build.output().map(BuildSpec.Sources::object)));
    return unit ->
        new BuildUnit(
            build, places, (int) unit, Seeds.derive(experiment.seed(), identity + "/" + unit));
  }

  private BuildUnit.Shared object(Optional<String> name) {
    return name.map(state::object)
        .map(vma -> new BuildUnit.Shared(vma, state.vmas.get(vma).table().pages()))
        .orElse(new BuildUnit.Shared(-1, 0));
  }
}
