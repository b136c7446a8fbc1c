package io.faultline.trace;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Makes mappings of the places that a trace used, and names them.
 *
 * <p>A file is one mapping, whose pages lie side by side also where more than 2 MiB between them
 * was never touched. If there are more than {@link #MOST_MAPPINGS}, all memory of a program becomes
 * one mapping in this way, that of the smallest programs first. Of the charged files, all but the
 * largest {@link #MOST_CHARGED_FILES} share one mapping. The same holds for the shmem files that
 * persist, and for those that do not.
 */
final class MappingLayout {

  static final int MOST_MAPPINGS = 4096;

  /** Each of them is an actor in the replay, and a build or a search opens thousands of files. */
  static final int MOST_CHARGED_FILES = 64;

  /** Most pages of a mapping. */
  static final int MOST_PAGES = 1 << 30;

  private final List<Space> spaces;
  private final List<TracedThread> threads;
  private final long[][] used;
  private final PageRanges[] ranges;
  private final List<TraceMapping> mappings = new ArrayList<>();
  private final TraceNames names = new TraceNames();
  private final TraceNames programNames = new TraceNames();
  private final Map<ProgramImage, String> nameOfProgram = new HashMap<>();
  private final Set<ProgramImage> joined = new HashSet<>();
  private final Map<ProgramImage, Integer> mappingOfJoined = new HashMap<>();

  /** The name of the mapping that each small file shares. */
  private final Map<Space, String> smallFiles = new HashMap<>();

  private final Map<String, Integer> mappingOfSmallFiles = new HashMap<>();

  MappingLayout(List<Space> spaces, List<TracedThread> threads) {
    this.spaces = spaces;
    this.threads = threads;
    this.used = new long[spaces.size()][];
    this.ranges = new PageRanges[spaces.size()];
    for (Space space : spaces) {
      used[space.index()] = space.used();
    }
    programNames.unique("main");
    gatherSmall(Space::charged, "other-files");
    gatherSmall(Space::persists, "other-tmpfs");
    gatherSmall(space -> space.shmem() && !space.persists(), "other-shared");
    join();
    for (Space space : spaces) {
      ranges[space.index()] = layOut(space);
    }
  }

  private void gatherSmall(Predicate<Space> kind, String name) {
    spaces.stream()
        .filter(kind)
        .map(space -> Map.entry(space, space.cachedPages()))
        .sorted(Map.Entry.<Space, Long>comparingByValue().reversed())
        .skip(MOST_CHARGED_FILES)
        .forEach(small -> smallFiles.put(small.getKey(), name));
  }

  PageRanges[] ranges() {
    return ranges;
  }

  List<TraceMapping> mappings() {
    return List.copyOf(mappings);
  }

  /** Chooses the programs whose memory must be one mapping each. */
  private void join() {
    Map<ProgramImage, long[]> sizes = new HashMap<>();
    List<ProgramImage> programs = new ArrayList<>();
    int count = Set.copyOf(smallFiles.values()).size() - smallFiles.size();
    for (Space space : spaces) {
      ProgramImage program = space.program();
      long[] of = used[space.index()];
      count += program == null ? 1 : of.length / 2;
      if (program != null) {
        long[] size =
            sizes.computeIfAbsent(
                program,
                added -> {
                  programs.add(added);
                  return new long[2];
                });
        size[0] += of.length / 2;
        for (int i = 0; i < of.length; i += 2) {
          size[1] += of[i + 1] - of[i];
        }
      }
    }
    programs.sort(Comparator.comparingLong(program -> size(sizes, program)[1]));
    for (ProgramImage program : programs) {
      if (count <= MOST_MAPPINGS) {
        return;
      }
      count -= (int) size(sizes, program)[0] - 1;
      joined.add(program);
    }
    if (count > MOST_MAPPINGS) {
      throw new TraceLimit(
          count + " files and shared mappings, but at most " + MOST_MAPPINGS + " can be emulated");
    }
  }

  private static long[] size(Map<ProgramImage, long[]> sizes, ProgramImage program) {
    return sizes.getOrDefault(program, new long[2]);
  }

  private PageRanges layOut(Space space) {
    long[] of = used[space.index()];
    int count = of.length / 2;
    long[] firsts = new long[count];
    long[] ends = new long[count];
    int[] indices = new int[count];
    int[] pages = new int[count];
    int mapping = -1;
    for (int i = 0; i < count; i++) {
      firsts[i] = of[2 * i];
      ends[i] = of[2 * i + 1];
      if (mapping < 0 || !(space.program() == null || isJoined(space))) {
        mapping = mapping(space);
      }
      indices[i] = mapping;
      pages[i] = lengthen(mapping, ends[i] - firsts[i]);
    }
    return new PageRanges(firsts, ends, indices, pages);
  }

  private boolean isJoined(Space space) {
    return space.program() != null && joined.contains(space.program());
  }

  /** The mapping of a range, which may be there. */
  private int mapping(Space space) {
    ProgramImage program = space.program();
    if (program != null && joined.contains(program)) {
      return mappingOfJoined.computeIfAbsent(
          program, any -> create(names.unique(prefix(program) + "memory"), space));
    }
    String shared = smallFiles.get(space);
    if (shared != null) {
      return mappingOfSmallFiles.computeIfAbsent(shared, name -> create(names.unique(name), space));
    }
    return create(name(space), space);
  }

  private int create(String name, Space of) {
    mappings.add(new TraceMapping(name, of.file(), 0, of.charged(), of.shmem(), of.persists()));
    return mappings.size() - 1;
  }

  /** Adds pages to the end of a mapping, and returns the first. */
  private int lengthen(int mapping, long by) {
    TraceMapping before = mappings.get(mapping);
    if (by > MOST_PAGES - before.pages()) {
      throw new TraceLimit("mapping " + before.name() + " has more than 2^30 pages");
    }
    mappings.set(mapping, before.withPages(before.pages() + (int) by));
    return before.pages();
  }

  private String name(Space space) {
    String prefix = prefix(space.program());
    return switch (space.kind()) {
      case HEAP -> names.unique(prefix + "heap");
      case STACK -> names.unique(prefix + "stack");
      case ANONYMOUS -> names.numbered(prefix + "anon-");
      case SHARED_ANONYMOUS -> names.numbered("shared-");
      case PRIVATE_FILE -> names.unique(prefix + fileName(space) + "-data");
      case SHARED_FILE -> names.unique(fileName(space));
    };
  }

  private static String fileName(Space space) {
    return space.name().isEmpty() ? "file" : TraceNames.plain(space.name());
  }

  private String prefix(@Nullable ProgramImage program) {
    return program == null || program.main() ? "" : name(program) + ".";
  }

  private String name(ProgramImage program) {
    return nameOfProgram.computeIfAbsent(
        program,
        any ->
            programNames.unique(
                program.name().isEmpty() ? "process" : TraceNames.plain(program.name())));
  }

  /** The threads, by their index. */
  List<TraceThread> threads() {
    List<TraceThread> named = new ArrayList<>();
    for (TracedThread thread : threads) {
      named.add(new TraceThread(name(thread), thread.steps().accesses(), thread.nanos()));
    }
    return List.copyOf(named);
  }

  private String name(TracedThread thread) {
    ProgramImage program = thread.process().image();
    int number = thread.process().threads().indexOf(thread) + 1;
    if (number > 1) {
      return prefix(program) + "thread-" + number;
    }
    return program.main() ? "main" : name(program);
  }
}
