package io.faultline.actors.machine;

import io.faultline.actors.cpu.Tlb;
import io.faultline.config.TaskSpec;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** The tasks that use each page table. A tmpfs object is used by the processes that map it. */
final class PageTableUsers implements Tlb.AddressSpaces {

  private static final int[] NO_TASKS = {};

  /** By VMA and row. */
  private final int[][][] tasks;

  /** By task, the threads of its process. */
  private final int[][] threadsWith;

  PageTableUsers(MachineState state) {
    threadsWith = new int[state.tasks.size()][];
    tasks = new int[state.vmas.size()][][];
    for (int vma = 0; vma < tasks.length; vma++) {
      tasks[vma] = new int[state.vmas.get(vma).table().pages() / rowPages(state, vma)][];
      Arrays.fill(tasks[vma], NO_TASKS);
    }
    for (int process = 0; process < state.rangesOfProcess.size(); process++) {
      int[] threads = state.tasksOf(process).stream().mapToInt(Integer::intValue).toArray();
      for (int task : threads) {
        threadsWith[task] = threads;
      }
      for (MachineState.Range range : state.rangesOfProcess.get(process)) {
        tasks[range.vma()][range.first() / rowPages(state, range.vma())] =
            users(state, range.vma(), threads);
      }
      Arrays.stream(threads)
          .flatMap(task -> mappedObjects(state.tasks.get(task)))
          .distinct()
          .forEach(object -> add(object, threads));
      state
          .tracedObjects(process)
          .forEach(object -> add(object.vma(), users(state, object.vma(), threads)));
    }
    int firstWorker = state.tasks.size() + state.swapoffs.size();
    for (int worker = 0; worker < state.workers.size(); worker++) {
      add(state.workers.get(worker).vma(), new int[] {firstWorker + worker});
    }
  }

  /** The threads of a capture are one process here, although they come from many. */
  private static int[] users(MachineState state, int vma, int[] threads) {
    return state
        .captured
        .of(vma)
        .map(mapping -> mapping.processes().keySet().stream().mapToInt(Integer::intValue).toArray())
        .orElse(threads);
  }

  private static int rowPages(MachineState state, int vma) {
    return state.vmas.get(vma).table().rowPages();
  }

  private static IntStream mappedObjects(MachineState.TaskPlace task) {
    List<MachineState.Range> places = task.places();
    return IntStream.range(0, places.size())
        .filter(i -> task.spec().phases().get(i).work().target() == TaskSpec.Target.MAPPED_OBJECT)
        .map(i -> places.get(i).vma());
  }

  private void add(int vma, int[] threads) {
    tasks[vma][0] =
        IntStream.concat(Arrays.stream(tasks[vma][0]), Arrays.stream(threads)).toArray();
  }

  @Override
  public int[] tasks(int vma, int row) {
    boolean isFile = vma >= tasks.length;
    return isFile ? threadsWith[row] : tasks[vma][row];
  }
}
