package io.faultline.config.hocon;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import io.faultline.config.ConfigError;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What an input may have at most. The limits lie far above what people write, and below what takes
 * minutes to parse or to set up.
 */
public final class InputLimits {

  /** Bytes of a file. */
  public static final int MOST_BYTES = 4 << 20;

  /** Keys with dots in one file: for each the parser copies all there are. */
  static final int MOST_DOTTED = 10_000;

  /** Values when all substitutions are made. */
  static final int MOST_VALUES = 500_000;

  /** Ends the message about a {@link Count} that is too large. */
  public static final String USE_FEWER = "; use fewer and larger ones";

  /** The things of which an experiment may have only so many. */
  public enum Count {
    /**
     * The kernel's default {@code pid_max}. A process without tasks and a job of a build count as
     * one.
     */
    TASKS("tasks", 32_768),
    /** Each fork counts with the VMAs of its parent. */
    VMAS("VMAs", 131_072),
    PHASES("task phases", 262_144),
    /**
     * Reclaim visits every protected cgroup in each pass, and calls zswap's shrinker for every
     * cgroup.
     */
    CGROUPS("cgroups", 16_384),
    /**
     * Each reclaim of the exact LRU starts at the first cgroup, and looks at all its busy pages
     * again.
     */
    EXACT_CGROUPS("cgroups that compete for the machine's memory with lru = exact", 1024),
    /** Reclaim looks for a page in the page table of every fork. */
    FORKS("forks of one process", 4096),
    /** Every file is told when a writer pauses, and is walked when MGLRU ages a cgroup. */
    FILES("files", 4096),
    /** Each is a thread with a timer of its own. */
    RECLAIMERS("memory-reclaim or senpai blocks of one kind", 1024),
    OBJECTS("tmpfs objects", 32_768),
    /** Each scans its whole device. */
    ZRAM_REQUESTS("zram requests", 1024),
    /** Every drive is unplugged after each scan that has written pages. */
    DEVICES("devices", 1024);

    private final String words;
    private final int most;

    Count(String words, int most) {
      this.words = words;
      this.most = most;
    }

    /**
     * Checks a count.
     *
     * @param where the section that the message names
     * @throws ConfigError if it is too large
     */
    public void check(Section where, long count) {
      if (count > most) {
        throw where.errorAt(
            "the experiment has at least "
                + count
                + " "
                + words
                + ", but the limit is "
                + most
                + USE_FEWER);
      }
    }
  }

  private static final Pattern DOTTED =
      Pattern.compile("(?m)^[ \\t]*[\\w\"-]++(?:\\.[\\w\"-]++)+[ \\t]*+[={:+]");

  private static final Pattern SUBSTITUTION = Pattern.compile("\\$\\{\\??([^}]+)}");

  private final ConfigObject root;
  private final Map<String, Long> sizes = new HashMap<>();

  private InputLimits(ConfigObject root) {
    this.root = root;
  }

  /**
   * Checks a text before it is parsed.
   *
   * @throws ConfigError if it has too much of something
   */
  static void checkText(String source, String text) {
    Matcher dotted = DOTTED.matcher(text);
    int keys = 0;
    while (keys <= MOST_DOTTED && dotted.find()) {
      keys++;
    }
    if (keys > MOST_DOTTED) {
      throw new ConfigError(
          source
              + ": has more than "
              + MOST_DOTTED
              + " keys of the form a.b = ...; write a { b = ... }, or copies = N for identical processes");
    }
  }

  /**
   * Checks what was parsed before substitutions are made.
   *
   * @throws ConfigError if they make too much of it
   */
  public static Config checked(String source, Config parsed) {
    if (!parsed.isResolved() && new InputLimits(parsed.root()).size(parsed.root()) > MOST_VALUES) {
      throw new ConfigError(
          source + ": its substitutions ${...} expand to more than " + MOST_VALUES + " values");
    }
    return parsed;
  }

  /** Values that a value comes to; beyond the limit it no longer matters how many. */
  private long size(ConfigValue value) {
    long sum = 1;
    try {
      Iterable<ConfigValue> parts =
          value instanceof ConfigObject object
              ? object.values()
              : value instanceof ConfigList list ? list : List.of();
      for (ConfigValue part : parts) {
        sum = Math.min(sum + size(part), MOST_VALUES + 1L);
      }
      value.valueType();
      return sum;
    } catch (ConfigException.NotResolved e) {
      Matcher substitution = SUBSTITUTION.matcher(value.render(ConfigRenderOptions.concise()));
      while (substitution.find()) {
        sum = Math.min(sum + sizeAt(substitution.group(1)), MOST_VALUES + 1L);
      }
      return sum;
    }
  }

  private long sizeAt(String path) {
    Long known = sizes.putIfAbsent(path, 0L); // a circle is for the parser to refuse
    if (known != null) {
      return known;
    }
    ConfigValue value = root;
    try {
      for (String key : ConfigUtil.splitPath(path)) {
        ConfigValue next = value instanceof ConfigObject object ? object.get(key) : null;
        if (next == null) {
          break;
        }
        value = next;
      }
    } catch (ConfigException e) {
      // what is there so far comes to at least as much
    }
    long size = value == root ? 1 : size(value);
    sizes.put(path, size);
    return size;
  }
}
