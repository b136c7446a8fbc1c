package io.faultline.trace;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * Chooses the chunks of 2 MiB that a sampled trace keeps, and numbers their pages without gaps.
 * Sampling single pages would destroy the runs that readahead depends on.
 *
 * <p>The chunks are sorted by how often their pages are accessed, and taken at even intervals. Hot
 * and cold memory thus keep their proportions, which a random choice of few chunks does not ensure.
 */
final class ChunkSample {

  static final int CHUNK_PAGES = 512;

  private record Chunk(int mapping, int index, int touched, long accesses) {}

  private final List<TraceMapping> mappings;
  private final BitSet[] touched;
  private final long[][] accesses;

  /** For each chunk of each mapping, the number of kept pages before it; then their total. */
  private final int[][] starts;

  ChunkSample(List<TraceMapping> mappings) {
    this.mappings = mappings;
    touched = new BitSet[mappings.size()];
    accesses = new long[mappings.size()][];
    starts = new int[mappings.size()][];
    for (int i = 0; i < touched.length; i++) {
      touched[i] = new BitSet();
      accesses[i] = new long[mappings.get(i).pages() / CHUNK_PAGES + 1];
      starts[i] = new int[accesses[i].length + 1];
    }
  }

  void count(int mapping, int[] pages) {
    for (int page : pages) {
      touched[mapping].set(page);
      accesses[mapping][page / CHUNK_PAGES]++;
    }
  }

  /**
   * Keeps a share of the touched pages, once all accesses are counted. Files that are always in
   * memory are left out.
   */
  void choose(double share) {
    choose(chunks(TraceMapping::anonymous), share);
    choose(chunks(TraceMapping::shmem), share);
    choose(chunks(TraceMapping::charged), share);
    for (int[] ofMapping : starts) {
      for (int i = 1; i < ofMapping.length; i++) {
        ofMapping[i] += ofMapping[i - 1];
      }
    }
  }

  private List<Chunk> chunks(Predicate<TraceMapping> kind) {
    List<Chunk> chunks = new ArrayList<>();
    for (int mapping = 0; mapping < touched.length; mapping++) {
      boolean wanted = kind.test(mappings.get(mapping));
      for (int i = 0; wanted && i < accesses[mapping].length; i++) {
        if (accesses[mapping][i] > 0) {
          int pages = touched[mapping].get(i * CHUNK_PAGES, (i + 1) * CHUNK_PAGES).cardinality();
          chunks.add(new Chunk(mapping, i, pages, accesses[mapping][i]));
        }
      }
    }
    chunks.sort(Comparator.comparingDouble(chunk -> -(double) chunk.accesses / chunk.touched));
    return chunks;
  }

  private void choose(List<Chunk> chunks, double share) {
    double owed = 0;
    for (Chunk chunk : chunks) {
      owed += share * chunk.touched;
      if (owed >= chunk.touched / 2.0) {
        owed -= keep(chunk, chunk.touched);
      }
    }
    // Parts of the coldest chunks make the share exact, because the limits are scaled by it.
    int missing = (int) Math.round(owed);
    for (int i = chunks.size() - 1; i >= 0 && missing != 0; i--) {
      Chunk chunk = chunks.get(i);
      int had = starts[chunk.mapping][chunk.index + 1] > 0 ? chunk.touched : 0;
      missing -= keep(chunk, Math.max(0, Math.min(chunk.touched, had + missing))) - had;
    }
  }

  /** Keeps the beginning of a chunk that has so many touched pages, and returns that number. */
  private int keep(Chunk chunk, int pages) {
    int first = chunk.index * CHUNK_PAGES;
    int end = first;
    if (pages == chunk.touched) {
      end = Math.min(first + CHUNK_PAGES, mappings.get(chunk.mapping).pages());
    } else {
      for (int i = 0; i < pages; i++) {
        end = touched[chunk.mapping].nextSetBit(end) + 1;
      }
    }
    starts[chunk.mapping][chunk.index + 1] = end - first;
    return pages;
  }

  boolean isKept(int mapping, int page) {
    int chunk = page / CHUNK_PAGES;
    return page % CHUNK_PAGES < starts[mapping][chunk + 1] - starts[mapping][chunk];
  }

  /** The number of kept pages before a page, which may be the end of its mapping. */
  int position(int mapping, int page) {
    int chunk = page / CHUNK_PAGES;
    return Math.min(starts[mapping][chunk] + page % CHUNK_PAGES, starts[mapping][chunk + 1]);
  }
}
