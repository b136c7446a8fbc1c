package io.faultline.architecture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.ActorRef;
import io.faultline.actors.virtualtime.MachineFailure;
import io.faultline.architecture.MessageHandlers.Actor;
import io.faultline.protocol.MachineActor;
import io.faultline.protocol.VmaMessage;
import io.faultline.testkit.Scene;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * No actor drops a message silently. Java 17 cannot check that a chain of {@code instanceof} is
 * exhaustive, so this test reads the source of every {@link MachineActor}, and of the parts that
 * handle groups of its messages.
 */
class UnhandledMessageTest {

  private static final List<Actor> ACTORS = new ArrayList<>();

  @BeforeAll
  static void readTheActors() throws IOException {
    for (String module :
        List.of(
            "protocol",
            "device",
            "actors",
            "study",
            "sweep",
            "validation",
            "admin",
            "lab",
            "app")) {
      try (Stream<Path> paths = Files.walk(Path.of("..", module, "src/main/java"))) {
        for (Path directory : paths.filter(Files::isDirectory).toList()) {
          List<String> sources = sources(directory);
          if (sources.stream().anyMatch(source -> source.contains("extends MachineActor"))) {
            ACTORS.addAll(MessageHandlers.read(sources, UnhandledMessageTest::protocol));
          }
        }
      }
    }
  }

  @Test
  void anUnhandledMessageFailsTheRunAndNamesTheActorAndTheMessage() {
    try (Scene scene = new Scene()) {
      ActorRef<VmaMessage> deaf = scene.spawn(new Deaf(), "file-data");

      assertThatThrownBy(() -> scene.tell(deaf, new VmaMessage.Reap(3, 4)))
          .isInstanceOf(MachineFailure.class)
          .hasMessageStartingWith("file-data failed at virtual time 0 ns")
          .hasMessageEndingWith("Deaf has no handler for Reap[first=3, end=4]");
    }
  }

  @Test
  void everyActorAndEveryPartEndsItsChainInAFailure() {
    assertThat(ACTORS)
        .extracting(Actor::name)
        .contains("BlockDevice", "Cpus", "Memory", "PageCache", "SwapCache", "Vma");
    assertThat(ACTORS).allSatisfy(actor -> assertThat(actor.open()).as(actor.name()).isEmpty());
  }

  /** If actors share a message type, as a VMA and a page cache do, a branch in one is enough. */
  @Test
  void everyRecordOfAProtocolHasABranch() {
    for (Actor actor : ACTORS) {
      List<Class<?>> missing = new ArrayList<>(MessageHandlers.records(actor.protocol()));
      ACTORS.stream()
          .filter(other -> other.protocol().equals(actor.protocol()))
          .forEach(other -> missing.removeAll(other.handled()));

      assertThat(missing).as("messages without a branch in " + actor.name()).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "if (m instanceof A) { a(); }",
        "if (m instanceof A) { a(); } else if (m instanceof B) { b(); }",
        "if (m instanceof A) { a(); } else { b(); }",
        "if (m instanceof A) { throw unhandled(m); }",
        "if (m instanceof A) { a(); } else { open(m); }",
        "open(m);",
        "if (m instanceof Group g) { part.openGroup(g); } else { throw unhandled(m); }",
        "if (m instanceof Group g) { part.forward(g); } else { throw unhandled(m); }",
        "if (m instanceof Group g) { if (g instanceof B) { b(); } } else { throw unhandled(m); }"
      })
  void aChainThatCanDropAMessageIsNoticed(String body) throws IOException {
    assertThat(culprit(body).open()).isNotEmpty();
  }

  @Test
  void aRecordOfAGroupNeedsABranchInThePart() throws IOException {
    Actor actor =
        culprit("if (m instanceof Group g) { part.onlyB(g); } else { throw unhandled(m); }");

    assertThat(actor.open()).isEmpty();
    assertThat(actor.handled()).containsExactly(B.class);
  }

  @Test
  void aRecordOfAGroupMayHaveItsBranchAheadOfTheGroup() throws IOException {
    Actor actor =
        culprit(
            "if (m instanceof A || m instanceof C) { a(); }"
                + " else if (m instanceof Group g) { part.onlyB(g); }"
                + " else { throw unhandled(m); }");

    assertThat(actor.handled()).containsExactlyInAnyOrder(A.class, B.class, C.class);
  }

  private static Actor culprit(String body) throws IOException {
    String actor =
        "class Culprit extends MachineActor<M> { void onMessage(M m) { "
            + body
            + " } void open(M m) { if (m instanceof B) { b(); } } }";
    String part =
        """
        class Part {
          void openGroup(Group g) { if (g instanceof B) { b(); } }
          void forward(Group g) { openGroup(g); }
          void onlyB(Group g) { if (g instanceof B) { b(); } else { throw unhandled(g); } }
        }
        """;
    return MessageHandlers.read(List.of(actor, part), name -> M.class).get(0);
  }

  private static List<String> sources(Path directory) throws IOException {
    List<String> sources = new ArrayList<>();
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        sources.add(Files.readString(file));
      }
    }
    return sources;
  }

  /** A message type outside {@code protocol} counts as {@code Object}, which has no records. */
  private static Class<?> protocol(String name) {
    try {
      return Class.forName("io.faultline.protocol." + name);
    } catch (ClassNotFoundException e) {
      return Object.class;
    }
  }

  private sealed interface M {}

  private sealed interface Group extends M {}

  private record A() implements M {}

  private record B() implements Group {}

  private record C() implements Group {}

  private static final class Deaf extends MachineActor<VmaMessage> {

    @Override
    protected void onMessage(VmaMessage message) {
      throw unhandled(message);
    }
  }
}
