package io.faultline.admin.pasted;

import io.faultline.admin.host.HostDescription;
import io.faultline.admin.host.HostFiles;
import io.faultline.admin.host.Setting;
import io.faultline.admin.host.ThpFiles;
import io.faultline.admin.pasted.PastedFacts.Fact;
import io.faultline.admin.pasted.PastedFacts.Rank;
import io.faultline.config.Syntax;
import io.faultline.config.host.LinuxSetting;
import java.util.Optional;

/** The files of /proc and /sys that pasted lines show or configure. */
record PastedHost(PastedFacts facts) implements HostFiles {

  private static final String SUBJECT = "host";

  void add(String path, String content, PastedLine line, Rank rank) {
    facts.add(SUBJECT, name(path), content, line, rank);
  }

  /** What a note about conflicting lines calls a file. */
  private static String name(String path) {
    return LinuxSetting.at(path)
        .map(setting -> setting.syntax() == Syntax.BYTES ? setting.linuxName() : setting.key())
        .orElse(path.equals(RELEASE) ? "kernel" : path.replace(ThpFiles.DIRECTORY, ""));
  }

  private Optional<Fact> fact(String path) {
    return facts.get(SUBJECT, name(path));
  }

  @Override
  public Optional<String> read(String path) {
    Optional<Fact> alternative =
        LinuxSetting.at(path)
            .flatMap(LinuxSetting::alternative)
            .flatMap(other -> fact(other.path()))
            .filter(other -> !other.value().equals("0"));
    return fact(path)
        .filter(
            own ->
                alternative.isEmpty() || PastedFacts.PRECEDENCE.compare(own, alternative.get()) > 0)
        .map(Fact::value);
  }

  @Override
  public boolean isExcerpt() {
    return true;
  }

  @Override
  public boolean isFromKernel(String path) {
    return fact(path).filter(Fact::isOfRunningMachine).isPresent();
  }

  /** Sets the keys that follow from the files, each with its line. */
  void applyTo(PastedSettings settings, long memoryBytes) {
    HostDescription host = HostDescription.read(this, memoryBytes / 1024);
    for (HostDescription.Entry entry : host.entries()) {
      Setting setting = entry.setting();
      Fact source = fact(entry.path()).orElseThrow();
      Rank rank = setting.basis() == Setting.Basis.INFERRED ? Rank.INFERRED : source.rank();
      settings.put(
          setting.key(), new Fact(PastedLine.unquoted(setting.value()), source.line(), rank));
    }
    host.notes().forEach(facts::note);
    read(RELEASE)
        .map(PastedHost::pageKib)
        .filter(kib -> kib != 4)
        .map(HostDescription::pageSizeNote)
        .ifPresent(facts::note);
  }

  /** Distributions name a larger page size in the release. 2712 is the Raspberry Pi 5. */
  private static long pageKib(String release) {
    if (release.matches(".*[-+._](16kb?|rpi-2712)\\b.*")) {
      return 16;
    }
    return release.matches(".*[-+._]64kb?\\b.*") ? 64 : 4;
  }
}
