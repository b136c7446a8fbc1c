import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * Rewrites the given jars with the same entries, but without compression. A jar compresses each
 * class separately, so an archive is much smaller if it can compress them together. The compressor
 * looks back only 32 KiB, so similar classes are placed next to each other.
 */
final class UncompressJars {

  private static final Pattern WORD = Pattern.compile("[A-Za-z]{4,}");

  /** A class, and the numbers of the distinct words in it. */
  private record ClassFile(ZipEntry entry, int[] words) {}

  public static void main(String[] jars) throws IOException {
    for (String jar : jars) {
      Path copy = Path.of(jar + ".new");
      try (var in = new ZipFile(jar);
          var out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(copy)))) {
        for (ZipEntry entry : ordered(in)) {
          ZipEntry stored = new ZipEntry(entry);
          stored.setMethod(ZipEntry.STORED);
          stored.setCompressedSize(entry.getSize());
          out.putNextEntry(stored);
          try (InputStream content = in.getInputStream(entry)) {
            content.transferTo(out);
          }
        }
      }
      Files.move(copy, Path.of(jar), StandardCopyOption.REPLACE_EXISTING);
    }
  }

  /** The manifest and the other resources come first, in their original order. */
  private static List<ZipEntry> ordered(ZipFile jar) throws IOException {
    List<ZipEntry> ordered = new ArrayList<>();
    List<ClassFile> classes = new ArrayList<>();
    Map<String, Integer> numbers = new HashMap<>();
    for (ZipEntry entry : Collections.list(jar.entries())) {
      if (entry.getName().endsWith(".class")) {
        classes.add(read(jar, entry, numbers));
      } else {
        ordered.add(entry);
      }
    }
    int next = 0;
    while (!classes.isEmpty()) {
      ClassFile last = classes.remove(next);
      ordered.add(last.entry());
      next = mostSimilar(last, classes, numbers.size());
    }
    return ordered;
  }

  private static ClassFile read(ZipFile jar, ZipEntry entry, Map<String, Integer> numbers)
      throws IOException {
    try (InputStream content = jar.getInputStream(entry)) {
      Matcher word = WORD.matcher(new String(content.readAllBytes(), StandardCharsets.ISO_8859_1));
      BitSet words = new BitSet();
      while (word.find()) {
        words.set(numbers.computeIfAbsent(word.group(), unused -> numbers.size()));
      }
      return new ClassFile(entry, words.stream().toArray());
    }
  }

  /** The index of the candidate with the largest share of common words. */
  private static int mostSimilar(ClassFile last, List<ClassFile> candidates, int vocabulary) {
    byte[] inLast = new byte[vocabulary];
    for (int word : last.words()) {
      inLast[word] = 1;
    }
    int best = 0;
    double bestShare = 0;
    for (int i = 0; i < candidates.size(); i++) {
      int[] words = candidates.get(i).words();
      int common = 0;
      for (int word : words) {
        common += inLast[word];
      }
      double share = (double) common / (words.length + last.words().length);
      if (share > bestShare) {
        best = i;
        bestShare = share;
      }
    }
    return best;
  }
}
