package io.faultline.study.view;

import io.faultline.study.league.League;
import io.faultline.study.league.LeagueCsv;
import io.faultline.study.league.LeagueExperiments;
import io.faultline.study.league.LeagueFigure;
import io.faultline.study.measure.Measurements;
import io.faultline.study.output.CsvText;
import io.faultline.study.output.Document;
import io.faultline.study.output.Json;
import io.faultline.study.table.ComparisonPage;
import io.faultline.study.table.LongTable;
import io.faultline.study.table.PatchCsv;
import io.faultline.study.table.PatchTable;
import io.faultline.study.table.PatchText;
import io.faultline.study.table.RunsCsv;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The table of base against patched, in each format. */
final class PatchViews {

  private PatchViews() {}

  static String text(Measurements measured, Audience audience) {
    PatchTable table = table(measured, audience);
    PatchText text = new PatchText(table);
    if (table.league() != null && (audience.oneScreen() || isBrief(measured, audience))) {
      Document last = audience.closing().apply(Document.of());
      return audience.terminal().render(text.leagueScreen(audience.terminal(), last));
    }
    return audience.print(audience.oneScreen() ? text.screen() : text.document());
  }

  static String markdown(Measurements measured, Audience audience) {
    return new PatchText(table(measured, audience), isBrief(measured, audience)).markdown();
  }

  static String mail(Measurements measured, Audience audience) {
    return new PatchText(table(measured, audience), isBrief(measured, audience)).mail();
  }

  static String json(Measurements measured, Audience audience) {
    return Json.text(table(measured, audience));
  }

  static String csv(Measurements measured, Audience audience) {
    return CsvText.withScale(
        PatchCsv.of(table(measured, audience), measured), LongTable.SCALE, measured.scale());
  }

  /** The table in all these formats, its runs and its page. */
  static Map<String, String> files(Measurements measured, Audience audience) {
    PatchTable table = table(measured, audience);
    PatchText text = new PatchText(table);
    Map<String, String> files = new LinkedHashMap<>();
    files.put("table.txt", text.document().text());
    files.put("table.md", text.markdown());
    files.put("table.mail", text.mail());
    files.put("table.json", Json.text(table));
    files.put("table.csv", PatchCsv.of(table, measured));
    files.put(RunsCsv.FILE, RunsCsv.byWorkload(measured));
    League league = table.league();
    if (league != null) {
      files.putAll(files(league, measured));
      files.put(LeagueExperiments.FILE, Json.text(LeagueExperiments.of(measured)));
    }
    files.put(
        ComparisonPage.FILE,
        ComparisonPage.of(measured, text.withOrigin(), files.get(LeagueFigure.FILE)));
    return files;
  }

  static Map<String, String> files(League league, Measurements measured) {
    List<String> warnings = measured.evidence().warnings();
    Map<String, String> files = new LinkedHashMap<>();
    files.put(LeagueCsv.FILE, LeagueCsv.of(league, warnings));
    files.put(LeagueFigure.FILE, LeagueFigure.svg(league, warnings));
    return files;
  }

  /** Named variants have hundreds of rows, which a reader gets only on request. */
  private static boolean isBrief(Measurements measured, Audience audience) {
    return measured.isOfNamedVariants() && !audience.all();
  }

  private static PatchTable table(Measurements measured, Audience audience) {
    return PatchTable.of(measured, audience.counters(), audience.command());
  }
}
