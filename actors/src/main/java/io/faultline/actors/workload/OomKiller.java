package io.faultline.actors.workload;

import static io.faultline.actors.observe.Measured.Quantity.COUNT;
import static io.faultline.actors.observe.Measured.Quantity.NANOS;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.faultline.actors.observe.Measured;
import io.faultline.config.Experiment;
import io.faultline.config.ProcessSpec;
import io.faultline.protocol.DaemonMessage.Populated;
import io.faultline.protocol.MachineActor;
import io.faultline.protocol.MemoryMessage;
import io.faultline.protocol.MemoryMessage.AddOomKiller;
import io.faultline.protocol.MemoryMessage.Oom;
import io.faultline.protocol.MemoryMessage.OomHandled;
import io.faultline.protocol.OomMessage;
import io.faultline.protocol.OomMessage.Counted;
import io.faultline.protocol.OomMessage.Died;
import io.faultline.protocol.OomMessage.Invoke;
import io.faultline.protocol.OomMessage.Killer;
import io.faultline.protocol.OomMessage.ListPopulated;
import io.faultline.protocol.OomMessage.Probed;
import io.faultline.protocol.OomMessage.Request;
import io.faultline.protocol.ProcessMessage;
import io.faultline.protocol.ProcessMessage.Probe;
import io.faultline.protocol.TaskMessage;
import io.faultline.protocol.TaskMessage.Kill;
import io.faultline.protocol.Tracepoints;
import io.faultline.protocol.VirtualClock;
import io.faultline.protocol.VmaMessage;
import io.faultline.protocol.VmaMessage.CountPages;
import io.faultline.protocol.VmaMessage.Reap;
import io.faultline.protocol.observation.ProcessEvent;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The OOM killer (mm/oom_kill.c). Of the processes in a cgroup and its descendants, or of all, it
 * kills the one with the highest badness and frees its memory at once. It also delivers the kills
 * of daemons, and SIGBUS.
 */
public final class OomKiller extends MachineActor<OomMessage> {

  /** Who called for it sleeps a tick, so that the victim can go. */
  private static final long TICK_NANOS = 1_000_000;

  /**
   * A process, or a job of a build.
   *
   * @param mappings its anonymous memory, and the shared memory that ends with it
   * @param shared the parts of tmpfs objects and files that it maps
   * @param threads the indexes of its tasks in the machine
   * @param process tells whether it is alive; if empty, it is alive while it has anonymous memory
   */
  public record Candidate(
      String name,
      int group,
      int oomScoreAdj,
      List<Process.Mapping> mappings,
      List<Process.Mapping> shared,
      List<ActorRef<TaskMessage>> tasks,
      List<Integer> threads,
      Optional<ActorRef<ProcessMessage>> process,
      Tracepoints trace) {}

  /**
   * A process that was killed. The names of cgroups are empty for the root.
   *
   * @param atNanos virtual time; in a report from the start of the measured phase, so below 0
   *     before it
   * @param residentPages its anonymous pages in memory
   * @param cgroup the cgroup that was at its limit, or that a daemon chose
   * @param memberOf the cgroup of the process
   * @param killedGroup the cgroup that was killed as a whole; empty if only this process was killed
   * @param chosen whether its badness made it the victim, as opposed to its cgroup
   * @param badness its score in pages, as {@code oom_badness} computes it for {@code cgroup}
   */
  public record Victim(
      String process,
      @Measured(NANOS) long atNanos,
      @Measured(COUNT) long residentPages,
      @Measured(COUNT) long swappedPages,
      String why,
      Killer killer,
      String cgroup,
      String memberOf,
      String killedGroup,
      boolean chosen,
      @Measured(COUNT) int oomScoreAdj,
      @Measured(COUNT) long badness) {

    /** Who killed it, as the subject of a sentence. */
    public String killedBy() {
      return killer.subject();
    }

    /** The same with its time counted from another. */
    public Victim since(long nanos) {
      return new Victim(
          process,
          atNanos - nanos,
          residentPages,
          swappedPages,
          why,
          killer,
          cgroup,
          memberOf,
          killedGroup,
          chosen,
          oomScoreAdj,
          badness);
    }

    /**
     * What it adds to {@code oom_kill} in vmstat and {@code memory.events}. With {@code
     * memory.oom.group}, {@code oom_kill_process} kills the chosen process and then all members of
     * the cgroup, so it counts that process twice. A real kernel counts it once if it exits in
     * between.
     */
    public int oomKills() {
      return killer.isKernel() ? 1 + oomGroupKills() : 0;
    }

    /** What it adds to {@code oom_group_kill} of {@link #killedGroup} and its ancestors. */
    public int oomGroupKills() {
      return chosen && !killedGroup.isEmpty() ? 1 : 0;
    }
  }

  private final List<Candidate> candidates;
  private final OomDomains domains;
  private final List<Victim> victims;
  private final VirtualClock clock;
  private final ActorRef<MemoryMessage> memory;
  private final ActorRef<OomMessage> self;
  private final Footprint[] footprints;
  private final int[] dying;
  private final BitSet killed = new BitSet();

  /** The processes whose actors have answered that they are alive. */
  private final BitSet alive = new BitSet();

  /** The first request is being served; the others wait as for {@code oom_lock}. */
  private final ArrayDeque<Request> requests = new ArrayDeque<>();

  /** The processes that the first request can kill, in the kernel's order. */
  private List<Integer> inReach = List.of();

  private int awaited;
  private long lastKillAt = -1;

  private OomKiller(
      Experiment experiment,
      List<Candidate> candidates,
      List<Victim> victims,
      VirtualClock clock,
      ActorRef<MemoryMessage> memory,
      ActorRef<OomMessage> self) {
    this.candidates = candidates;
    this.domains = new OomDomains(experiment);
    this.victims = victims;
    this.clock = clock;
    this.memory = memory;
    this.self = self;
    footprints = new Footprint[candidates.size()];
    dying = new int[footprints.length];
    memory.tell(new AddOomKiller(self));
  }

  /** The killer of a machine; it adds to the victims, which it owns from now on. */
  public static Behavior<OomMessage> create(
      Experiment experiment,
      List<Candidate> candidates,
      List<Victim> victims,
      VirtualClock clock,
      ActorRef<MemoryMessage> memory) {
    return Behaviors.setup(
        context ->
            new OomKiller(
                experiment, List.copyOf(candidates), victims, clock, memory, context.getSelf()));
  }

  @Override
  protected void onMessage(OomMessage message) {
    if (message instanceof Request request) {
      requests.add(request);
      if (requests.size() == 1) {
        survey();
      }
    } else if (message instanceof Counted counted) {
      footprints[counted.process()] = footprints[counted.process()].plus(counted);
      awaited--;
      serveIfSurveyed();
    } else if (message instanceof Probed probed) {
      alive.set(probed.process(), probed.alive());
      awaited--;
      serveIfSurveyed();
    } else if (message instanceof Died died) {
      if (--dying[died.process()] == 0) {
        reap(died.process());
      }
    } else {
      throw unhandled(message);
    }
  }

  /** Asks for the state of each process that the first request can kill. */
  private void survey() {
    Request request = requests.element();
    inReach =
        request instanceof OomMessage.BusError error
            ? List.of(processOf(error.task()))
            : members(request.group());
    for (int process : inReach) {
      footprints[process] = Footprint.NONE;
      if (!killed.get(process)) {
        Candidate candidate = candidates.get(process);
        candidate.mappings().forEach(mapping -> count(process, mapping));
        candidate.shared().forEach(mapping -> count(process, mapping));
        candidate.process().ifPresent(this::probe);
      }
    }
    serveIfSurveyed();
  }

  /** The order of {@code for_each_process} for the root, else of {@code mem_cgroup_scan_tasks}. */
  private List<Integer> members(int group) {
    Stream<Integer> all = IntStream.range(0, candidates.size()).boxed();
    if (group == 0) {
      return all.toList();
    }
    Map<Integer, List<Integer>> byGroup =
        all.collect(
            Collectors.groupingBy(
                each -> candidates.get(each).group(), TreeMap::new, Collectors.toList()));
    return domains.subtree(group).stream()
        .flatMap(each -> byGroup.getOrDefault(each, List.of()).stream())
        .toList();
  }

  private int processOf(int task) {
    return IntStream.range(0, candidates.size())
        .filter(each -> candidates.get(each).threads().contains(task))
        .findFirst()
        .orElseThrow();
  }

  private void count(int process, Process.Mapping mapping) {
    awaited++;
    mapping.vma().tell(new CountPages(process, mapping.first(), mapping.end(), self));
  }

  private void probe(ActorRef<ProcessMessage> process) {
    awaited++;
    process.tell(new Probe(self));
  }

  private void serveIfSurveyed() {
    if (awaited > 0) {
      return;
    }
    Request request = requests.remove();
    if (request instanceof Invoke) {
      clock.tellAfter(TICK_NANOS, memory, new OomHandled(outOfMemory(request)));
    } else if (request instanceof OomMessage.BusError error) {
      if (!killed.get(inReach.get(0))) {
        kill(inReach.get(0), request, 0, false);
      }
      error.replyTo().tell(new VmaMessage.Signaled(error.task()));
    } else if (request instanceof ListPopulated list) {
      IntStream groups =
          inReach.stream().filter(this::lives).mapToInt(each -> candidates.get(each).group());
      list.replyTo().tell(new Populated(groups.distinct().toArray()));
    } else {
      inReach.stream()
          .filter(this::lives)
          .forEach(process -> kill(process, request, request.group(), false));
    }
    if (!requests.isEmpty()) {
      survey();
    }
  }

  private boolean lives(int process) {
    return !killed.get(process)
        && (candidates.get(process).process().isPresent()
            ? alive.get(process)
            : footprints[process].ownsPages());
  }

  private boolean isKillable(int process) {
    return lives(process) && candidates.get(process).oomScoreAdj() != ProcessSpec.OOM_SCORE_ADJ_MIN;
  }

  private long badness(int process, int domain) {
    return footprints[process].badness(
        candidates.get(process).oomScoreAdj(), domains.totalPages(domain));
  }

  /**
   * {@code select_bad_process} and {@code oom_kill_process}. Of equal scores, the last one wins.
   * The kernel waits for an earlier victim until its memory is reaped. Here that is done at once,
   * so a charge that fails again may kill another process, if that frees any memory.
   */
  private Oom outOfMemory(Request request) {
    if (lastKillAt == clock.now()) {
      return Oom.KILLED; // A daemon has just made room.
    }
    boolean anyDying = inReach.stream().anyMatch(each -> dying[each] > 0);
    if (anyDying && request.killer() == Killer.MIN_TTL) {
      return Oom.DYING;
    }
    int domain = request.group();
    Optional<Integer> worst =
        inReach.stream()
            .filter(each -> isKillable(each) && (!anyDying || footprints[each].ownsPages()))
            .reduce(
                (chosen, next) -> badness(next, domain) < badness(chosen, domain) ? chosen : next);
    if (worst.isEmpty()) {
      return anyDying
          ? Oom.DYING
          : inReach.stream().anyMatch(this::lives) ? Oom.UNKILLABLE : Oom.NOBODY;
    }
    int whole = domains.oomGroup(candidates.get(worst.get()).group(), domain).orElse(0);
    kill(worst.get(), request, whole, true);
    if (whole != 0) {
      members(whole).stream()
          .filter(this::isKillable)
          .forEach(member -> kill(member, request, whole, false));
    }
    return Oom.KILLED;
  }

  /** Kills a process; {@code whole} is the cgroup that dies with it, or 0. */
  private void kill(int process, Request request, int whole, boolean chosen) {
    Candidate victim = candidates.get(process);
    victims.add(
        new Victim(
            victim.name(),
            clock.now(),
            footprints[process].resident(),
            footprints[process].swapped(),
            request.why(),
            request.killer(),
            domains.name(request.group()),
            domains.name(victim.group()),
            domains.name(whole),
            chosen,
            victim.oomScoreAdj(),
            badness(process, request.group())));
    Tracepoints trace = victim.trace();
    if (trace.isOn()) {
      String signal = request.killer() == Killer.SIGBUS ? "SIGBUS" : "SIGKILL";
      trace.emit(new ProcessEvent.Killed(trace.now(), trace.actor(), signal, request.why()));
    }
    lastKillAt = clock.now();
    killed.set(process);
    dying[process] = victim.tasks().size();
    victim.tasks().forEach(task -> task.tell(new Kill(process, self)));
    reap(process);
  }

  private void reap(int process) {
    candidates
        .get(process)
        .mappings()
        .forEach(each -> each.vma().tell(new Reap(each.first(), each.end())));
  }
}
