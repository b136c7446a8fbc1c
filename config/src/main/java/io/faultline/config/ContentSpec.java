package io.faultline.config;

import io.faultline.config.hocon.Node;
import io.faultline.config.hocon.Section;
import io.faultline.config.pattern.SplitMix64;
import java.util.Arrays;

/**
 * What the pages of a VMA hold, as far as a compressor sees it.
 *
 * @param kind what most pages are like
 * @param sameFilled share of the pages that are one word repeated, 0 to 1
 * @param incompressible share of the pages that no compressor makes smaller, 0 to 1
 * @param zeroFilled share of the pages that hold zeros alone, 0 to 1; the three together are at
 *     most 1
 */
public record ContentSpec(Kind kind, double sameFilled, double incompressible, double zeroFilled) {

  /** The pages of programs. */
  public static final ContentSpec PROGRAM = new ContentSpec(Kind.PROGRAM, 0, 0, 0);

  /** How many times smaller zstd makes the pages of programs, unless the machine says otherwise. */
  public static final double USUAL_RATIO = 3.15;

  /** The most that a machine may say. */
  public static final double LARGEST_RATIO = 100;

  /** 0.34 + 0.56 + 0.1 is more than 1 in doubles. */
  private static final double ROUNDING = 1e-12;

  /** A class of contents; sizes are of one page of 4096 bytes, compressed. */
  public enum Kind {
    /**
     * Heap and stack of ordinary programs. Assumption: zstd makes a third of them, the quicker ones
     * two fifths, and pages differ by a fifth of that either way, as measured on the pages of the
     * recorder.
     */
    PROGRAM("program", 1_600, 1_640, 1_300, 0.2),
    /**
     * A quarter random, the rest a pattern of 64 bytes: the pages of the recorded runs with content
     * comp. zstd and lz4 measured on 100 such pages (1042 to 1043 and 1064 to 1066 bytes); lzo from
     * the recorded pools: 3.6 entries a page of zsmalloc in 6.12 are 1097 to 1112 bytes.
     */
    QUARTER_RANDOM("quarter-random", 1_100, 1_065, 1_043, 0),
    /**
     * Two words and zeros: the pages of the recorded runs with content idx. zstd and lz4 measured
     * on 100 such pages; lzo is taken to do as lz4.
     */
    INDEX("index", 50, 50, 23, 0);

    private final String word;
    private final int lzoBytes;
    private final int lz4Bytes;
    private final int zstdBytes;
    private final double spread;

    Kind(String word, int lzoBytes, int lz4Bytes, int zstdBytes, double spread) {
      this.word = word;
      this.lzoBytes = lzoBytes;
      this.lz4Bytes = lz4Bytes;
      this.zstdBytes = zstdBytes;
      this.spread = spread;
    }

    /** The value as it is written in an experiment. */
    public String word() {
      return word;
    }

    /** Mean size of a compressed page, in bytes. */
    public int meanBytes(ZswapSpec.Compressor compressor) {
      return switch (compressor) {
        case LZO, LZO_RLE -> lzoBytes;
        case LZ4 -> lz4Bytes;
        case ZSTD -> zstdBytes;
      };
    }
  }

  private static final int PAGE = 4096;

  /** What a compressed page may come to: a page of one repeated word has no size at all. */
  public static final int SAME_FILLED = 0;

  /** Whether the page with a content tag holds zeros alone. */
  public boolean isZero(int content) {
    return draw(content) < zeroFilled;
  }

  private static double draw(int content) {
    return (SplitMix64.mix(content * 0x9e3779b97f4a7c15L + 1) >>> 11) * 0x1.0p-53;
  }

  /**
   * Size of a compressed page, which its content alone decides.
   *
   * @param content tag of what the page holds
   * @param ratio the machine's {@link MachineSpec#compressionRatio}
   * @return bytes; {@link #SAME_FILLED} for one word repeated, 4096 for what is incompressible
   */
  public int compressedBytes(int content, ZswapSpec.Compressor compressor, double ratio) {
    double draw = draw(content) - zeroFilled;
    if (draw < sameFilled) {
      return SAME_FILLED;
    } else if (draw < sameFilled + incompressible) {
      return PAGE;
    }
    double rest = 1 - zeroFilled - sameFilled - incompressible;
    double place = rest > 0 ? (draw - sameFilled - incompressible) / rest : 0;
    double factor = 1 + kind.spread * (2 * place - 1);
    if (kind == Kind.PROGRAM) {
      factor *= USUAL_RATIO / ratio;
    }
    return (int) Math.max(1, Math.min(PAGE, Math.round(kind.meanBytes(compressor) * factor)));
  }

  /** What the pages of a VMA hold. */
  static ContentSpec read(Section vma) {
    ContentSpec content =
        new ContentSpec(
            vma.choice("content", Kind::word, Arrays.asList(Kind.values())),
            vma.real("same-filled", 0, false, 1),
            vma.real("incompressible", 0, false, 1),
            vma.real("zero-filled", 0, false, 1));
    if (content.sameFilled() + content.incompressible() > 1) {
      throw vma.error("incompressible", "and same-filled must add up to at most 1");
    }
    if (content.sameFilled() + content.incompressible() + content.zeroFilled() > 1 + ROUNDING) {
      throw vma.error("zero-filled", "plus same-filled and incompressible must be at most 1");
    }
    return content;
  }

  void print(Node node) {
    if (!equals(PROGRAM)) {
      node.put("content", kind.word());
      node.real("same-filled", sameFilled);
      node.real("incompressible", incompressible);
    }
    if (zeroFilled > 0) {
      node.real("zero-filled", zeroFilled);
    }
  }
}
