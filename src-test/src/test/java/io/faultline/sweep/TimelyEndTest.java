package io.faultline.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import akka.Done;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.javadsl.Adapter;
import akka.stream.javadsl.Keep;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import akka.stream.javadsl.Tcp;
import akka.util.ByteString;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** What a node does with connections that the other side does not close. */
class TimelyEndTest {

  @Test
  void aConnectionThatIsClosedOnThisSideAloneDoesNotOutliveIt() throws Exception {
    ActorTestKit kit = ActorTestKit.create(TestNode.config());
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      CompletableFuture<Done> closed =
          Source.<ByteString>empty()
              .via(
                  Tcp.get(Adapter.toClassic(kit.system()))
                      .outgoingConnection("127.0.0.1", silent.getLocalPort()))
              .toMat(Sink.ignore(), Keep.right())
              .run(kit.system())
              .toCompletableFuture();
      try (Socket other = silent.accept()) {
        assertThat(other.getInputStream().read()).as("what comes when it is closed").isEqualTo(-1);
        assertThat(closed).as("it waits for the other side").isNotDone();

        TimelyEnd.cutOffConnections(kit.system());

        assertThat(closed.handle((done, failure) -> failure).join()).isNotNull();
      }
    } finally {
      kit.shutdownTestKit();
    }
  }
}
