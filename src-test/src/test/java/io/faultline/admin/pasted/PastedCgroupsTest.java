package io.faultline.admin.pasted;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.faultline.admin.advise.workload.PastedMachine;
import io.faultline.config.ConfigError;
import io.faultline.config.ExperimentReader;
import io.faultline.config.PastedNames;
import io.faultline.config.Reading;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Pasted pods, containers and units. An input is @FILE, or a text in which ~ ends a line. */
class PastedCgroupsTest {

  @TempDir private Path directory;

  private static String text(String input) throws IOException {
    return input.startsWith("@")
        ? Files.readString(Path.of("src/test/resources/evidence/pasted", input.substring(1)))
        : input.replace("~", "\n");
  }

  private List<Path> files(String inputs) throws IOException {
    List<Path> files = new ArrayList<>();
    for (String input : inputs.split(" AND ", -1)) {
      files.add(Files.writeString(directory.resolve("file" + files.size()), text(input)));
    }
    return files;
  }

  private ExperimentReader paste(String inputs) throws IOException {
    List<Path> files = files(inputs);
    assertThat(files).allMatch(file -> PastedFiles.isPasted(file.toString()));
    return PastedMachine.of(files, Optional.empty(), false, List.of()).reader();
  }

  private PastedFacts facts(String inputs) throws IOException {
    return PastedFiles.read(files(inputs), file -> PastedText.head(file, PastedFiles.MOST_BYTES));
  }

  private String kills(String inputs) throws IOException {
    return facts(inputs).signs.kills().stream()
        .map(kill -> kill.by() + " " + kill.victim() + inMebibytes(kill.readings()))
        .collect(Collectors.joining("; "));
  }

  private static String inMebibytes(List<Reading> readings) {
    return readings.stream()
        .flatMap(reading -> reading.values().entrySet().stream())
        .map(each -> " " + each.getKey() + "=" + (each.getValue().longValue() >> 20))
        .collect(Collectors.joining());
  }

  @Tag("integration")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          @compose-one-service.yaml | groups.shop.memory-max=300MiB groups.shop.swap-max=300MiB !kubelet
          @compose-deploy.yaml | groups.shop.memory-max=300MiB groups.cache.memory-max=20MiB
          @compose-mem-limit.yaml | groups.web.memory-max=1GiB groups.web.swap-max=0
          x-a: &a~  mem_limit: ${M:-${N-1.5g}}~services:~  Web:~    <<: *a~    memswap_limit: -1~  db: *a | groups.Web.memory-max=1536MiB !groups.Web.swap-max groups.db.swap-max=1536MiB !groups.x-a
          version: "2"~services:~  a:~    mem_reservation: 64 MiB~    oom_score_adj: -5 | groups.a.memory-low=64MiB processes.a.oom-score-adj=-5
          My file:~  deploy:~    resources:~      limits:~        memory: 50M | groups.container.memory-max=50MiB
          @docker-inspect.json | groups.shop.memory-max=256MiB groups.shop.swap-max=128MiB !groups.idle.memory-max
          @describe.txt | kubelet.pods.web.limits.memory=1Gi kubelet.pods.web.requests.memory=256Mi
          @describe-pod.txt | kubelet.pods.pod.limits.memory=30Mi kubelet.pods.pod.requests.cpu=100m
          @describe-two-pods.txt | kubelet.pods.db-0.priority=7 kubelet.pods.web-7d9c5b6f4-x2x9z.containers.app.limits.memory=512Mi !kubelet.pods.web-7d9c5b6f4-x2x9z.containers.setup
          Limits:~  memory: 1Gi~MemTotal: 2097152 kB | machine.memory=2GiB kubelet.pods.pod.limits.memory=1Gi
          @helm.yaml | kubelet.pods.primary.limits.memory=2Gi kubelet.pods.replica.limits.memory=1Gi
          containers:~- name: a~  resources: {limits: {memory: 1Gi}}~- name: b | kubelet.pods.pod.containers.a.limits.memory=1Gi processes.pod-b.group=pod-b
          - name: a~  resources:~    limits: {memory: 1Gi} | kubelet.pods.pod.limits.memory=1Gi
          {~ "kind": "Pod",~ "apiVersion": "v1",~ "spec": {"containers": [{"name": "a"}]}~} | processes.pod.group=pod
          resources: {} | processes.pod.group=pod
          resources: {}~a:~  resources: {}~b:~  resources: {limits: {cpu: 5E-01}} | kubelet.pods.pod.limits.cpu=0.5 !kubelet.pods.a
          kind: Deployment~resources:~  limits: {memory: 1Gi} | kubelet.pods.pod.limits.memory=1Gi
          Web:~  limits: {memory: 1Gi}~Db:~  limits: {memory: 2Gi} | kubelet.pods.Db.limits.memory=2Gi
          services: {a: {mem_limit: 1g}} | groups.a.memory-max=1GiB
          @pod-comment.yaml | kubelet.pods.web.containers.app.limits.memory=1Gi kubelet.pods.web.containers.log.limits.memory=128Mi
          @pod-one-line.json | kubelet.pods.web.containers.log.limits.memory=128Mi
          @two-instances.txt | groups.pg-15-main.memory-max=1GiB groups.pg-16-main.memory-max=2GiB
          MemoryMax=1G~Id=a.service~MemoryMax=2G~Id=b.service | groups.a.memory-max=1GiB groups.b.memory-max=2GiB
          $ systemctl show a b -p MemoryMax~MemoryMax=1G~~MemoryMax=2G | groups.a.memory-max=1GiB groups.b.memory-max=2GiB
          Id=system.slice~MemoryMax=1G AND Id=db.service~MemoryLow=1M | groups.db.parent=system !processes.system
          Id=user.slice~MemoryMax=1G AND Id=user-1000.slice~MemoryLow=1M | groups.user-1000.parent=user
          Id=system.slice~MemoryMax=1G AND Id=db.service~Slice=other.slice | !groups.db.parent
          OOMPolicy=stop | groups.unit.memory-oom-group=true
          Id=a.service~MemoryMax=1G | groups.a.memory-oom-group=true
          Id=a.service~MemoryMax=1G~$ uname -r~3.14.0 | groups.a.memory-max=1GiB
          Id=a.service~MemoryMax=1G~Delegate=yes | !groups.a.memory-oom-group
          Id=a.service~OOMPolicy=continue | groups.a.memory-oom-group=false
          ManagedOOMMemoryPressureDurationUSec=4s | groups.unit.ManagedOOMMemoryPressureDurationSec=4s
          ManagedOOMMemoryPressureDurationUSec=[not set] | !groups.unit.ManagedOOMMemoryPressureDurationSec
          @systemctl-status.txt AND Id=api.service~MemoryMax=1600M | groups.api.memory-max=1600MiB
          @describe.txt AND apiVersion: v1~kind: KubeletConfiguration~evictionHard: {nodefs.available: 5%} | kubelet.evictionHard.memory.available=0%
          @describe.txt AND apiVersion: v1~kind: KubeletConfiguration~evictionHard: {nodefs.available: 5%}~mergeDefaultEvictionSettings: true | !kubelet.evictionHard
          """)
  void eachFileGivesItsCgroups(String inputs, String expected) throws IOException {
    ExperimentReader reader = paste(inputs);

    assertThat(reader.read().processes()).isNotEmpty();
    for (String setting : expected.split(" ", -1)) {
      String key = setting.replaceAll("^!|=.*", "");
      assertThat(
              reader.layered().hasPath(key)
                  ? key + "=" + reader.layered().getAnyRef(key)
                  : "!" + key)
          .isEqualTo(setting);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          @killed-pod.yaml | KERNEL metrics/exporter LIMIT=250
          @killed-pod.yaml AND metrics 0/1 OOMKilled 6 (2m ago) 1h | KERNEL metrics/exporter LIMIT=250
          @describe-pod.txt | KERNEL pod/container LIMIT=30
          Last State: Terminated~Reason: OOMKilled~Limits:~memory: 30Mi | KERNEL pod/container LIMIT=30
          @describe-two-pods.txt | KERNEL web-7d9c5b6f4-x2x9z/app LIMIT=512; KUBELET db-0 USED=900
          State: Terminated~  Reason: Error~  Exit Code: 137~Limits:~  memory: 1Gi | ''
          lastState:~  terminated: {exitCode: 137, reason: Error} | ''
          @describe.txt AND lastState:~  terminated: {reason: OOMKilled} | KERNEL web/app LIMIT=1024
          spec:~  containers: [{name: a}]~  initContainers: [{name: i, resources: {limits: {memory: 9Mi}}}]~status:~  initContainerStatuses: [{name: i, state: {terminated: {reason: OOMKilled}}}] | KERNEL pod/i LIMIT=9
          status:~  message: "The node was low on resource: memory. "~  reason: Evicted | KUBELET a pod
          status:~  message: "The node was low on resource: ephemeral-storage. "~  reason: Evicted | ''
          NAMESPACE NAME READY STATUS RESTARTS AGE~n a 1/1 Running 0 1d~n b 0/1 Init:OOMKilled 1 1d~n c 0/1 Evicted 0 1d | KERNEL b/container
          @describe.txt AND web-7d9c5b6f4-x2x9z 0/1 OOMKilled 1 1d | KERNEL web/app LIMIT=1024
          @describe.txt AND web-cache-0 0/1 OOMKilled 1 1d | KERNEL web-cache-0/container
          @pod-one-line.json AND web 1/2 OOMKilled 1 1d | KERNEL web
          @docker-inspect.json | KERNEL shop LIMIT=256 SWAP_LIMIT=128
          @compose-mem-limit.yaml AND "OOMKilled": true, | KERNEL web LIMIT=1024 SWAP_LIMIT=0
          Result=oom-kill~MemoryMax=50%~Id=a.service AND MemTotal: 2097152 kB | KERNEL_OR_OOMD a.service LIMIT=1024
          limits:~  memory: 1Gi~State: Terminated~  Reason: OOMKilled | KERNEL pod/container LIMIT=1024
          ~  limits: {memory: 1Gi}~status:~  containerStatuses:~  - state: {terminated: {reason: OOMKilled}} | KERNEL pod/container LIMIT=1024
          {"terminated":{"exitCode":137,"reason":"OOMKilled"}} | KERNEL pod/container
          5m Warning Evicted pod/a The node was low on resource: memory. | KUBELET a
          Result=signal~MemoryMax=1G | ''
          × a.service - A~  Active: failed (Result: oom-kill) since today AND [Service]~MemoryMax=64M | KERNEL_OR_OOMD a.service LIMIT=64
          """)
  void onlyAStatedReasonIsAKill(String inputs, String expected) throws IOException {
    assertThat(kills(inputs)).isEqualTo(expected);
  }

  @Test
  void theStatusOfAUnitIsAReadingOfItsCgroup() throws IOException {
    List<Reading> readings = facts("@systemctl-status.txt").signs.series().get(0);

    assertThat(readings).extracting(Reading::cgroup).containsExactly("/work.slice/api.service");
    assertThat(inMebibytes(readings))
        .isEqualTo(" USED=1023 SWAP_USED=12 LIMIT=1536 HIGH=1024 SWAP_LIMIT=64");
  }

  @ParameterizedTest
  @CsvSource({
    "@killed-pod.yaml, metrics/exporter, metrics",
    "@pod-one-line.json, web/log, web-log",
    "@compose-deploy.yaml, cache, cache",
    "@docker-inspect.json, /system.slice/docker-4f1c2a9be0d7.scope, shop",
    "@systemctl-status.txt, /work.slice/api.service, api",
    "@systemctl-status.txt, api.service, api",
    "@systemctl-status.txt, /work.slice,"
  })
  void aReadingLeadsToItsEmulatedCgroup(String input, String cgroup, String group)
      throws IOException {
    PastedUnits units =
        new PastedUnits(
            facts(input),
            new PastedSettings(ConfigFactory.empty(), ConfigFactory.empty()),
            1L << 34,
            0);
    units.apply();

    assertThat(units.groupOf(cgroup)).isEqualTo(Optional.ofNullable(group));
  }

  @Test
  void commandsCanNameTheOwnerOfAPodAndAService() throws IOException {
    PastedNames names =
        paste("@describe-two-pods.txt AND @compose-mem-limit.yaml").pasted().orElseThrow();

    assertThat(names.containers().values())
        .contains(
            new PastedNames.PodContainer("deployment/web", "shop", "app"),
            new PastedNames.PodContainer("statefulset/db", "shop", "db"));
    assertThat(names.services()).containsEntry("web", "web");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          mem_limit: ${LIMIT} | line 1: ${LIMIT} has no default
          mem_limit: lots | line 1: expected a size
          mem_limit: 2g~memswap_limit: 1g | line 2: memswap_limit is the sum of memory and swap
          Limits:~  memory: lots | line 2: limits.memory must be a size
          """)
  void aWrongSizeIsNamedWithItsLine(String input, String message) {
    assertThatThrownBy(() -> facts(input))
        .isInstanceOf(ConfigError.class)
        .hasMessageContaining(message);
  }

  @Tag("integration")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "@describe-two-pods.txt",
        "@killed-pod.yaml",
        "@docker-inspect.json",
        "@systemctl-status.txt",
        "@two-instances.txt",
        "@compose-deploy.yaml"
      })
  void aQuotedFileReadsTheSameAndACutOneAddsNoKill(String input) throws IOException {
    String text = text(input);
    assertThat(
            paste("It says this.\n> " + text.replace("\n", "\r\n>\r\n> ") + "\nAny idea?").read())
        .isEqualTo(paste(input).read());
    int kills = facts(input).signs.kills().size();
    Random random = new Random(1);
    for (int i = 0; i < 40; i++) {
      int from = random.nextInt(text.length());
      String cut = " " + text.substring(from, random.nextInt(from, text.length()));
      try {
        assertThat(facts(cut).signs.kills()).as(cut).hasSizeLessThanOrEqualTo(kills);
      } catch (ConfigError e) {
        assertThat(e).hasMessageContaining("file0 line ").hasMessageNotContaining("\n");
      }
    }
  }
}
