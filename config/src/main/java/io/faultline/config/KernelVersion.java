package io.faultline.config;

import io.faultline.config.hocon.Section;
import io.faultline.config.hocon.TypingSlip;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A kernel version as a user states it. An <em>exact</em> version names its stable update, as
 * {@code 6.12.48}, {@code 6.12.0} and {@code 6.12-rc5} do. Any other, such as {@code 6.12} or
 * {@code 5.14.0-503.el9}, selects the plain {@link Release}, which is its newest known update.
 */
public final class KernelVersion {

  private static final Pattern PARTS =
      Pattern.compile(
          "v?\\d\\.\\d+(?:\\.(?<update>\\d{1,9}+)|\\.[xy])?(?:(?:-0\\.|[-~])?(?i:rc)(?<rc>\\d{1,2}))?(?<suffix>.*)");

  /** A range, a list or stray punctuation, which would otherwise pass for a vendor's suffix. */
  private static final Pattern NO_SUFFIX =
      Pattern.compile(
          ".*[;,'\"”’]\\h*|\\.|\\h*(\\.\\.|…).*|\\h*([\\h,;/:–]|to|or|and|vs\\.?|[-=]>)\\h*v?\\d\\.\\d.*");

  /** The rest of a number with a look-alike or a space in it, or a character beyond ASCII. */
  private static final Pattern MISTYPED =
      Pattern.compile("[OoIl][\\d.]*|\\h+\\d+|.*[^\\p{ASCII}\\h].*");

  /** With three numbers, the major versions must agree, because a vendor may append its own. */
  private static final Pattern DASHED_RANGE =
      Pattern.compile(
          "v?\\d\\.\\d+\\h*-\\h*v?[3-9]\\.\\d+|v?(\\d)\\.\\d+\\.\\d+-v?\\1\\.\\d+\\.\\d+");

  /** What scripts/setlocalversion appends to a build from Git. */
  private static final Pattern OWN_BUILD =
      Pattern.compile("((-\\d+)?-g[0-9a-f]{7,})?(-dirty)?\\+?");

  private final String typed;
  private final Release release;
  private final boolean vendor;
  private final boolean exact;
  private final int update;
  private final String emulated;

  private KernelVersion(String typed, Release release, Matcher parts) {
    this.typed = typed;
    this.release = release;
    vendor = !OWN_BUILD.matcher(parts.group("suffix")).matches();
    boolean numbered = parts.group("update") != null;
    int stated = numbered ? Integer.parseInt(parts.group("update")) : 0;
    boolean candidate = stated == 0 && parts.group("rc") != null;
    // Many vendors keep the third number at 0, whichever updates they have merged.
    exact = Release.taken(typed).isEmpty() && (stated > 0 || candidate || (numbered && !vendor));
    update = exact ? stated : StableSeries.newestUpdate(release);
    emulated = release + (!exact ? "" : candidate ? "-rc" + parts.group("rc") : "." + stated);
  }

  /** Empty if the text is not a version, or is older than all releases. */
  public static Optional<KernelVersion> of(String typed) {
    Matcher parts = PARTS.matcher(typed);
    return Release.of(typed)
        .filter(release -> parts.matches() && !NO_SUFFIX.matcher(parts.group("suffix")).matches())
        .filter(release -> !MISTYPED.matcher(parts.group("suffix")).matches())
        .filter(release -> !DASHED_RANGE.matcher(typed).matches())
        .map(release -> new KernelVersion(typed, release, parts));
  }

  /** Like {@link #of}, but throws a {@link ConfigError} if the text is not a version. */
  public static KernelVersion named(String typed) {
    Release.named(typed);
    return of(typed)
        .orElseThrow(
            () ->
                new ConfigError(
                    "expected one kernel version, such as 6.12, not "
                        + Section.printable(typed)
                        + TypingSlip.in(typed)));
  }

  public Release release() {
    return release;
  }

  /** The rules of this version. The kernel's name leaves out a vendor's suffix. */
  public Kernel kernel() {
    return exact ? new ExactKernel(release, update, emulated) : release;
  }

  /**
   * Whether it has a commit, given the first mainline and stable versions with that commit. A plain
   * release answers for the stable kernel that it stands for.
   */
  public boolean has(String mainlineRelease, List<String> stableVersions) {
    return (Release.taken(mainlineRelease).isEmpty()
            && Release.of(mainlineRelease).filter(release::since).isPresent())
        || StableSeries.reaches(release, update, stableVersions);
  }

  /** Whether it is at least as new as another version, by release and then by stable update. */
  public boolean since(KernelVersion other) {
    return release == other.release ? update >= other.update : release.since(other.release);
  }

  /**
   * Whether another version, such as that of a booted kernel, has the numbers that this one states.
   */
  public boolean accepts(KernelVersion other) {
    return release == other.release && (!exact || update == other.update);
  }

  public boolean isVendor() {
    return vendor;
  }

  /** The {@link #caveats}, and what a plain release stands for. */
  public List<String> notes() {
    return Stream.concat(caveats().stream(), meaning().stream()).toList();
  }

  /** What a plain release stands for; empty if that is the mainline release. */
  public Optional<String> meaning() {
    if (exact || update == 0) {
      return Optional.empty();
    }
    return Optional.of(
        "%s stands for the stable kernel %s; write %s.0 for the mainline release"
            .formatted(release, whole(), release));
  }

  /** Whether another version is an update of the same release with other rules. */
  public boolean differsFrom(KernelVersion other) {
    return release == other.release && !other.kernel().settingsOver(kernel()).isEmpty();
  }

  /**
   * Says in which rules this version differs from another update of its release, and how to emulate
   * that one; empty if they have the same rules.
   *
   * @param role what the other one is, such as {@code the recorded kernel}
   */
  public Optional<String> differenceFrom(KernelVersion other, String role) {
    if (!differsFrom(other)) {
      return Optional.empty();
    }
    List<String> rules = other.kernel().settingsOver(kernel());
    String own =
        exact
            ? emulated + " does not"
            : "The plain %s does not, because it stands for %s".formatted(release, whole());
    return Optional.of(
        "%s is %s, which has %s. %s. To emulate the same kernel, set kernel=%s"
            .formatted(role, other.emulated, String.join(" and ", rules), own, other.emulated));
  }

  /** The release with the update that is emulated, such as {@code 7.3.11} for {@code 7.3}. */
  public String whole() {
    return release + "." + update;
  }

  /** Its stable update, such as 7.3.8, if the newest known one has other rules. */
  public Optional<String> olderUpdate() {
    return update == 0 || release.settingsOver(kernel()).isEmpty()
        ? Optional.empty()
        : Optional.of(whole());
  }

  /** The note for a command that does not emulate this version; empty if it is no vendor's. */
  public Optional<String> noteOnVendor() {
    return vendor
        ? Optional.of(
            "%s is a vendor's kernel, so it may have features, bugs and fixes of later releases"
                .formatted(Section.printable(typed)))
        : Optional.empty();
  }

  /** Why the emulated kernel may differ from the stated one. */
  public List<String> caveats() {
    List<String> notes = new ArrayList<>();
    Release.taken(typed).ifPresent(notes::add);
    if (vendor) {
      notes.add(
          "%s is a vendor's kernel; it is emulated as Linux %s, without the vendor's own backports and defaults"
              .formatted(Section.printable(typed), emulated));
    }
    int listed = StableSeries.lastListedUpdate(release);
    if (exact && update > listed) {
      notes.add(
          "%s may have commits that its emulation lacks, because the backports to %s.y%s are largely unknown"
              .formatted(emulated, release, listed == 0 ? "" : " after " + release + "." + listed));
    }
    if (emulated.contains("-rc")) {
      notes.add("%s is emulated with all commits of %s.0".formatted(emulated, release));
    }
    return notes;
  }

  /** The version as it was typed, or its kernel's name if that text would need escaping. */
  @Override
  public String toString() {
    return typed.matches("[\\w.+~-]+") ? typed : emulated;
  }
}
