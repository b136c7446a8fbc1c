package io.faultline.study.chart;

import java.util.Locale;

/**
 * Colors from blue through white to red, which color-blind readers can tell apart. They are
 * ColorBrewer's RdBu. Both halves darken steadily, so a gray copy still shows the magnitude.
 */
public final class DivergingScale {

  private static final int[] STOPS = {
    0x2166ac, 0x4393c3, 0x92c5de, 0xd1e5f0, 0xf7f7f7, 0xfddbc7, 0xf4a582, 0xd6604d, 0xb2182b
  };

  /** Below this luminance, white has more contrast than black. */
  private static final double DARK = 0.179;

  private DivergingScale() {}

  /** The color at a position from -1 (blue) to 1 (red), as {@code #rrggbb}. */
  public static String fill(double position) {
    int[] rgb = channels(position);
    return String.format(Locale.ROOT, "#%02x%02x%02x", rgb[0], rgb[1], rgb[2]);
  }

  /** The color of a text on that fill. */
  public static String ink(double position) {
    int[] rgb = channels(position);
    double luminance = 0.2126 * linear(rgb[0]) + 0.7152 * linear(rgb[1]) + 0.0722 * linear(rgb[2]);
    return luminance < DARK ? "#ffffff" : "#000000";
  }

  private static int[] channels(double position) {
    double at = (Math.max(-1, Math.min(1, position)) + 1) / 2 * (STOPS.length - 1);
    int below = Math.min(STOPS.length - 2, (int) at);
    int[] rgb = new int[3];
    for (int i = 0; i < rgb.length; i++) {
      int from = (STOPS[below] >> (16 - 8 * i)) & 0xff;
      int to = (STOPS[below + 1] >> (16 - 8 * i)) & 0xff;
      rgb[i] = (int) Math.round(from + (to - from) * (at - below));
    }
    return rgb;
  }

  private static double linear(int channel) {
    return StrictMath.pow((channel / 255.0 + 0.055) / 1.055, 2.4);
  }
}
