package io.faultline.app.serve;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.Behaviors;
import akka.http.javadsl.Http;
import akka.http.javadsl.model.HttpRequest;
import com.typesafe.config.ConfigFactory;
import io.faultline.config.ConfigError;
import io.faultline.study.output.Failures;
import io.faultline.study.runs.ResultCache;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** Akka HTTP on one address. */
final class Server implements AutoCloseable {

  private static final String SETTINGS =
      """
      akka.actor.provider = local
      akka.library-extensions = ["akka.stream.SystemMaterializer$"]
      akka.log-dead-letters = off
      akka.loglevel = WARNING
      # the default of 10 ms costs an idle server 1 % of a core
      akka.scheduler.tick-duration = 50ms
      # a long trace is read before the first answer
      akka.http.server { request-timeout = 10m, idle-timeout = 11m, server-header = "" }
      # a link to a cell names its values, and Gate limits the size of a body
      akka.http.server.parsing { max-uri-length = 16k, max-content-length = 9m, max-to-strict-bytes = 9m }
      akka.http.server.parsing.illegal-header-warnings = off
      # the log of a malformed request would have its address, and so the token
      akka.http.server.parsing.error-logging-verbosity = off
      # a browser sends the cookies of all servers on this host
      akka.http.server.parsing { cookie-parsing-mode = raw, max-header-value-length = 64k }
      """;

  private static final Duration BODY_TIME = Duration.ofSeconds(30);

  private final ActorSystem<Void> system;
  private final Catalogue catalogue;
  private final String address;

  /**
   * Listens.
   *
   * @param port 0 for any that is free
   * @throws ConfigError if it cannot
   */
  Server(String host, int port, Folders folders, Limits limits, Supplier<ResultCache> caches) {
    catalogue = new Catalogue(folders, limits);
    system =
        ActorSystem.create(
            Behaviors.empty(),
            "serve",
            ConfigFactory.parseString(SETTINGS).withFallback(ConfigFactory.defaultReference()));
    Token token = new Token();
    Routes routes =
        new Routes(
            new Gate(host.toLowerCase(Locale.ROOT), token),
            folders,
            limits,
            catalogue,
            new Streams(system, limits.runs()),
            caches);
    Executor blocking = system.dispatchers().lookup(DispatcherSelector.blocking());
    try {
      int bound =
          Http.get(system)
              .newServerAt(host, port)
              .bind(
                  (HttpRequest request) ->
                      received(request, routes.gate()).thenApplyAsync(routes::answer, blocking))
              .toCompletableFuture()
              .join()
              .localAddress()
              .getPort();
      String name = host.contains(":") ? "[" + host + "]" : host;
      address = "http://" + name + ":" + bound + "/" + token.query();
    } catch (CompletionException e) {
      close();
      throw new ConfigError(
          "cannot listen on "
              + Failures.oneLine(host)
              + ", port "
              + port
              + ": the port is in use or the address is not local; --port 0 picks a free port",
          e);
    }
  }

  /** A request with its whole body, if that is admitted and comes in time. No thread waits. */
  private CompletionStage<HttpRequest> received(HttpRequest request, Gate gate) {
    if (!gate.admitsBody(request)) {
      // beyond Akka's own limit, the connection would be closed before the refusal is sent
      request.entity().withoutSizeLimit().discardBytes(system);
      return CompletableFuture.completedFuture(request);
    }
    return request
        .entity()
        .toStrict(BODY_TIME.toMillis(), system)
        .handle((body, late) -> body == null ? request : request.withEntity(body));
  }

  /** The address for a first visit, which has the token. */
  String address() {
    return address;
  }

  void awaitEnd() {
    system.getWhenTerminated().toCompletableFuture().join();
  }

  @Override
  public void close() {
    catalogue.close();
    system.terminate();
    awaitEnd();
  }
}
