package io.faultline.app.serve;

import akka.http.javadsl.model.ContentType;
import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.MediaTypes;
import akka.http.javadsl.model.Query;
import akka.http.javadsl.model.headers.RawHeader;
import akka.http.scaladsl.model.IllegalUriException;
import io.faultline.app.catalogue.Glossary;
import io.faultline.config.ConfigError;
import io.faultline.config.ExperimentReader;
import io.faultline.study.output.Failures;
import io.faultline.study.runs.ResultCache;
import io.faultline.sweep.results.SweepReport;
import io.faultline.trace.HeldTraces;
import io.faultline.trace.TraceError;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.InvalidPathException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What is answered to which request. It may read files, so it is not called on Akka's own threads.
 */
record Routes(
    Gate gate,
    Folders folders,
    Limits limits,
    Catalogue catalogue,
    Streams streams,
    Supplier<ResultCache> caches) {

  /**
   * What the page starts with.
   *
   * @param entries what the menu offers
   * @param found all that the directories contain, so that a link to a refused entry shows why
   */
  record Offer(List<Folders.Entry> entries, List<Folders.Entry> found, List<Glossary.Term> terms) {}

  private static final String CHARTS = "/META-INF/resources/webjars/uplot/1.6.30/dist/";

  private static final Map<String, String> FILES =
      Map.of(
          "/",
          "index.html",
          "/page.js",
          "page.js",
          "/page.css",
          "page.css",
          "/uplot.js",
          CHARTS + "uPlot.esm.js",
          "/uplot.css",
          CHARTS + "uPlot.min.css");

  HttpResponse answer(HttpRequest request) {
    Versions versions = new Versions();
    return new HeldTraces()
        .during(() -> servedOrRefused(request, versions))
        .addHeaders(versions.headers())
        .addHeaders(gate.token().cookieFor(request).stream().toList())
        .addHeader(RawHeader.create("Referrer-Policy", "same-origin"))
        .addHeader(
            RawHeader.create(
                "Content-Security-Policy",
                "default-src 'self'; img-src data:; base-uri 'none'; frame-ancestors 'none'"))
        .addHeader(RawHeader.create("X-Content-Type-Options", "nosniff"))
        .addHeader(RawHeader.create("Cache-Control", "no-store"));
  }

  /** The preview of a capture sends the page to its run, which has the advice. */
  private HttpResponse advised(Posted posted, boolean preview, Versions versions)
      throws IOException, InterruptedException {
    if (preview && Inquiry.isAboutCapture(posted, folders)) {
      return json(Map.of("capture", true));
    }
    Inquiry inquiry = new Inquiry(posted, folders, limits);
    versions.add(inquiry.version());
    return preview ? json(inquiry.preview()) : events(inquiry);
  }

  private HttpResponse servedOrRefused(HttpRequest request, Versions versions) {
    try {
      gate.check(request);
      if (request.getUri().path().equals(Gate.POSTED)) {
        return advised(
            Posted.read(request.entity()),
            request.getUri().query().get("preview").isPresent(),
            versions);
      }
      if (request.getUri().path().equals(Gate.EDITED)) {
        return json(
            new Editing(folders, limits)
                .accept(Posted.read(request.entity(), EditedTexts.Text.class, "path and text")));
      }
      return served(request.getUri().path(), request.getUri().query(), versions);
    } catch (Refusal refusal) {
      return refusal.status == Refusal.NO_TOKEN
          ? locked(request, refusal)
          : line(refusal.status, refusal);
    } catch (ConfigError
        | TraceError
        | IllegalUriException
        | InvalidPathException
        | IOException wrong) {
      return line(Refusal.WRONG, wrong);
    } catch (InterruptedException ending) {
      Thread.currentThread().interrupt();
      return HttpResponse.create().withStatus(503);
    }
  }

  private HttpResponse served(String path, Query query, Versions versions)
      throws IOException, InterruptedException {
    if (path.startsWith("/api/")) {
      refuseRepeated(query);
    }
    return switch (path) {
      case "/api/catalogue" ->
          json(new Offer(catalogue.entries(), folders.entries(), Glossary.read().terms()));
      case "/api/settings" -> {
        Settings settings = Choice.settings(parameters(query, ""), folders, limits);
        versions.add(settings.version());
        yield json(settings.shown());
      }
      case "/api/stamps" -> json(folders.stamps());
      case "/api/text" -> json(new Editing(folders, limits).textOf(parameters(query, "")));
      case "/api/plan" -> {
        ExperimentReader experiment = choice(query, "", versions).reader();
        yield json(
            new Editing(folders, limits)
                .accept(
                    OwnMap.of(
                        experiment, key -> query.get("plan." + key).orElse(""), folders, limits)));
      }
      case "/api/curve" ->
          events(
              new CurveJobs(limits, caches)
                  .with(
                      ServedCurve.of(source(query, ""), folders),
                      MapJobs.USUAL_COLUMNS,
                      curve -> progress -> curve));
      case "/api/league" -> json(new LeagueJobs(folders, limits).league(source(query, "")));
      case "/api/dot" ->
          events(
              new LeagueJobs(folders, limits)
                  .dot(
                      source(query, ""),
                      required(query, "workload"),
                      required(query, "variant"),
                      seed(query)));
      case "/api/work" -> json(FinishedWork.read(source(query, ""), folders));
      case "/api/sweeps" -> json(folders.sweeps());
      case "/api/progress" -> json(folders.sweep(source(query, "")).progress());
      case "/api/sweep" ->
          json(
              folders
                  .sweep(source(query, ""))
                  .rows()
                  .map(table -> new SweepSlices(table).at(query::get))
                  .orElse(SweepSlices.NOTHING));
      case "/api/along" ->
          json(
              new SweepReport(folders.sweep(source(query, "")).table(), "")
                  .findings(required(query, "axis"), required(query, "metric")));
      case "/api/map" ->
          events(
              new MapJobs(folders, limits, caches)
                  .map(
                      key -> required(query, key),
                      query.get("columns").orElse(String.valueOf(MapJobs.USUAL_COLUMNS))));
      case "/api/cell" ->
          events(
              new MapJobs(folders, limits, caches).cell(key -> required(query, key), seed(query)));
      case "/api/validation" -> events(Recordings.validation(source(query, ""), folders, limits));
      case "/api/run" -> events(Jobs.run(choice(query, "", versions)));
      case "/api/film" ->
          events(
              Jobs.film(
                  choice(query, "", versions),
                  nanos(query, "from"),
                  nanos(query, "to"),
                  firstSlot(query)));
      case "/api/report" -> events(Jobs.report(choice(query, "", versions)));
      case "/api/bottlenecks" ->
          events(Jobs.bottlenecks(choice(query, "", versions), caches.get()));
      case "/api/decisions" ->
          events(Jobs.decisions(choice(query, "", versions), nanos(query, "after")));
      case "/api/faults" ->
          events(Jobs.faults(choice(query, "", versions), FaultParameters.query(query::get)));
      case "/api/versus" ->
          events(
              Jobs.versus(
                  choice(query, "", versions), choice(query, "b.", versions), caches.get()));
      case "/api/bisect" ->
          json(Bisectable.of(choice(query, "", versions), choice(query, "b.", versions)));
      case "/api/comparison" ->
          events(
              Jobs.comparison(
                  choice(query, "", versions), choice(query, "b.", versions), caches.get()));
      default -> file(path);
    };
  }

  private Choice choice(Query query, String prefix, Versions versions) {
    Choice choice = Choice.of(parameters(query, prefix), folders, limits);
    versions.add(choice.version());
    return choice;
  }

  private static void refuseRepeated(Query query) {
    query
        .toMultiMap()
        .forEach(
            (key, values) -> {
              if (values.size() > 1) {
                throw new Refusal(
                    Refusal.WRONG, Failures.oneLine(key) + " is given more than once");
              }
            });
  }

  /** The parameters of one run, of which the source is required. */
  private static Function<String, Optional<String>> parameters(Query query, String prefix) {
    return key ->
        key.equals("source") ? Optional.of(source(query, prefix)) : query.get(prefix + key);
  }

  private static String source(Query query, String prefix) {
    return required(query, prefix + "source");
  }

  private static String required(Query query, String key) {
    return query
        .get(key)
        .filter(value -> !value.isEmpty())
        .orElseThrow(() -> new Refusal(Refusal.WRONG, key + " is missing"));
  }

  private static long nanos(Query query, String key) {
    return query
        .get(key)
        .filter(text -> text.matches("-?[0-9]{1,18}"))
        .map(Long::valueOf)
        .orElseThrow(
            () -> new Refusal(Refusal.WRONG, key + " must be a whole number of nanoseconds"));
  }

  private static OptionalLong seed(Query query) {
    String text = query.get("seed").orElse("");
    if (!text.matches("(-?[0-9]{1,18})?")) {
      throw new Refusal(Refusal.WRONG, "seed must be a whole number with at most 18 digits");
    }
    return text.isEmpty() ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(text));
  }

  private static int firstSlot(Query query) {
    String text = query.get("map.slot").orElse(String.valueOf(Census.WHOLE));
    if (!text.matches("[0-9]{1,9}")) {
      throw new Refusal(Refusal.WRONG, "map.slot must be a whole number with at most 9 digits");
    }
    return Integer.parseInt(text);
  }

  private HttpResponse events(Jobs.Job job) throws InterruptedException {
    return HttpResponse.create()
        .withEntity(
            HttpEntities.createChunked(
                MediaTypes.TEXT_EVENT_STREAM.toContentType(), streams.start(job)));
  }

  private static HttpResponse json(Object content) {
    return HttpResponse.create().withEntity(ContentTypes.APPLICATION_JSON, Streams.json(content));
  }

  private static HttpResponse locked(HttpRequest request, Refusal refusal) {
    return (Gate.isForApi(request) ? line(refusal.status, refusal) : resource("locked.html"))
        .withStatus(refusal.status)
        .addHeader(RawHeader.create("WWW-Authenticate", "Bearer"));
  }

  private static HttpResponse file(String path) {
    String resource = FILES.get(path);
    if (resource == null) {
      throw new Refusal(Refusal.UNKNOWN, "not found; the web UI is at /");
    }
    return resource(resource);
  }

  private static HttpResponse resource(String resource) {
    String kind = resource.substring(resource.lastIndexOf('.') + 1);
    ContentType type =
        ContentTypes.parse("text/" + (kind.equals("js") ? "javascript" : kind) + "; charset=UTF-8");
    try (InputStream in =
        Objects.requireNonNull(Routes.class.getResourceAsStream(resource), resource)) {
      return HttpResponse.create().withEntity(type, in.readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static HttpResponse line(int status, Exception reason) {
    return HttpResponse.create().withStatus(status).withEntity(reason.getMessage() + "\n");
  }
}
