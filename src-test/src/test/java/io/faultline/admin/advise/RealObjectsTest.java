package io.faultline.admin.advise;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigUtil;
import io.faultline.admin.advise.CgroupKnob.File;
import io.faultline.admin.advise.workload.PastedMachine;
import io.faultline.config.ExperimentReader;
import io.faultline.study.output.ShellScript;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** For a real machine, the commands set what was tested, on the object that was observed. */
class RealObjectsTest {

  /** hugetlbfs holds three quarters of this machine's memory. */
  private static ExperimentReader snapshot(String path) {
    return ExperimentReader.text(
        "snapshot",
        """
        kernel = "6.12", machine.memory = 100MiB, observed.mem-total = 400MiB
        devices.d.model = cloud-disk, swap.a { device = d, size = 100MiB }
        groups { g.swap-max = 0, unseen {} }
        processes.p { vmas.v.pages = 1, tasks.t { vma = v, pattern = sequential } }
        observed.cgroups.g ="""
            + ConfigUtil.quoteString(path));
  }

  private static ExperimentReader pasted(String file, String text) {
    return PastedMachine.ofTexts(Map.of(Path.of(file), text), Optional.empty(), false).reader();
  }

  private static Commands commands(ExperimentReader reader, Map<Knob, String> turned) {
    return new SystemdGuestTest.Case("", reader, turned).commands();
  }

  private static Knob knob(ExperimentReader reader, File file, String group) {
    return new CgroupKnob(file, group, List.of(), new Units(reader.read(), Map.of()));
  }

  private static Commands limit(ExperimentReader reader, File file, String group) {
    return commands(
        reader, Map.of(knob(reader, file, group), file == File.SWAP_MAX ? "max" : "15%"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      /system.slice/redis.service | HIGH | MemoryHigh=15360K
      /system.slice/redis.service | LOW | MemoryLow=15360K
      /docker/4f1c2a9be0d7 | HIGH | echo 15360K > /sys/fs/cgroup/docker/4f1c2a9be0d7/memory.high
      /docker/4f1c2a9be0d7 | SWAP_MAX | docker update 4f1c2a9be0d7
      /system.slice/docker-4f1c.scope | LOW | --memory-reservation=15360K to docker run
      /machine.slice/libpod-4f1c2a.scope/container | HIGH | /libpod-4f1c2a.scope.d/
      /machine.slice/libpod-4f1c2a.scope/container | LOW | podman update 4f1c2a --memory-reservation=15360K
      /user.slice/user-7.slice/user@7.service/user.slice/libpod-4f.scope | LOW | for_user 7 write_file
      """)
  void aCgroupIsChangedThroughItsOwnerInBytes(String path, File file, String expected) {
    Commands commands = limit(snapshot(path), file, "g");
    assertThat(commands.introduction() + commands.steps().text())
        .contains(expected)
        .doesNotContain("g.service", "15%", "assume");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      /system.slice/docker-4f1c.scope/system.slice/redis.service | not a unit of the host's systemd
      /system.slice/docker-4f1c.scope/system.slice/docker-99.scope | not a unit of the host's systemd
      /machine.slice/machine-a.scope/user.slice/user@7.service/a.service | not a unit of the host's systemd
      /lxc.payload.web/system.slice/redis.service | not a unit of the host's systemd
      /system.slice/$(reboot).service | not a unit of the host's systemd
      /kubepods.slice/kubepods-pod1.slice/docker-4f1c.scope | Kubernetes manages
      / | only the inside of a container
      """)
  void withoutARightCommandTheValueAndTheReasonAreGiven(String path, String reason) {
    Commands commands = limit(snapshot(path), File.HIGH, "g");
    assertThat(commands.introduction()).contains("15728640 bytes", reason);
    assertThat(commands.scripts()).isEmpty();
  }

  @Test
  void noNameIsInventedAndNoPartIsAppliedAlone() {
    ExperimentReader reader = snapshot("/a.slice");
    Commands commands =
        commands(
            reader,
            Map.of(knob(reader, File.HIGH, "unseen"), "15%", MachineKnob.SWAPPINESS, "100"));
    assertThat(commands.introduction()).contains("--cgroup unseen=PATH", "no commands either");
    assertThat(commands.steps().text()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "docker exec web systemctl cat db",
    "systemctl -M web cat db",
    "systemctl cat db.socket"
  })
  void aPastedUnitThatIsNoServiceOfTheHostHasNoPath(String command) {
    ExperimentReader reader = pasted("paste", "$ " + command + "\n[Service]\nMemoryMax=8G");
    assertThat(reader.read().groups()).hasSize(1);
    assertThat(reader.pasted().orElseThrow().cgroups()).isEmpty();
  }

  @Test
  void reservedMemoryDoesNotEnlargeAnySize() {
    ExperimentReader reader = snapshot("/a.slice");
    assertThat(
            commands(
                    reader,
                    Map.of(MachineKnob.COMPRESSION, "zram with lz4", new SwapSize(), "150%"))
                .steps()
                .text())
        .contains("add_zram lz4 0.25 0", "add_swap_file 0.125");
    assertThat(
            commands(
                    reader,
                    Map.of(
                        MachineKnob.COMPRESSION, "zswap with lz4", MachineKnob.SCALE_FACTOR, "500"))
                .steps()
                .text())
        .contains("max_pool_percent - - - - 5", "watermark_scale_factor=125");
  }

  @Tag("integration")
  @ParameterizedTest
  @CsvSource({
    "pg@15-main.service, , /system.slice/system-pg.slice/pg@15-main.service",
    "php8.2-fpm.service, , /system.slice/php8.2-fpm.service",
    "my\\x2ddb.service, , /system.slice/my\\x2ddb.service",
    "db.service, Slice=a-b.slice, /a.slice/a-b.slice/db.service",
    "user@1000.service, , /user.slice/user-1000.slice/user@1000.service",
    "pg@.service, , ",
    "session-3.scope, , ",
    "db.service, ControlGroup=/b.slice/db.service, /b.slice/db.service",
    "/var/lib/machines/web/etc/systemd/system/db.service, , ",
    "override.conf, , ",
    "home/.config/systemd/user/db.service, , "
  })
  void aPastedUnitKeepsItsName(String file, @Nullable String line, @Nullable String path) {
    ExperimentReader reader =
        pasted(file, "[Service]\nMemoryMax=8G\n" + (line == null ? "" : line));
    Commands commands = limit(reader, File.HIGH, reader.read().groups().get(0).name());
    assertThat(path == null ? commands.introduction() : commands.steps().text())
        .contains(path == null ? "is not known" : ShellScript.command("need_unit", path));
  }

  @ParameterizedTest
  @CsvSource({
    "StatefulSet, statefulset/db.v2 --namespace shop --containers main --limits \"memory=4194304Ki\"",
    "Pod, Change its manifest"
  })
  void aPastedContainerIsChangedThroughItsRealOwner(String kind, String expected) {
    ExperimentReader reader =
        pasted(
            "db.yaml",
            """
        apiVersion: v1
        kind: %s
        metadata: {name: db.v2, namespace: shop}
        spec:
          containers:
          - {name: main, resources: {limits: {memory: 1Gi}}}
        """
                .formatted(kind));
    Commands commands = commands(reader, Map.of(new PodKnob("limits", "db-v2", "db-v2"), "25%"));
    assertThat(commands.introduction() + commands.steps().text()).contains(expected);
  }
}
