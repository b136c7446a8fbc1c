/** What came of a run, and the way back to the command line. */

import { type Entry, type Finished, get, job, Latest, type Summary } from "./api";
import { button, h, Status, save, table } from "./dom";
import { fileName } from "./editor/texts";
import { duration, percent } from "./figures";
import type { Run } from "./run";
import type { Pane } from "./tabs";
import { explained, term } from "./terms";

const MOST_TASKS = 8;

function figures(summary: Summary): Map<string, string> {
  const counters = [
    "pgmajfault",
    "pswpin",
    "pswpout",
    "swap_ra",
    ...(summary.marking === "none" ? [] : ["swap_ra_hit"]),
  ];
  const all = new Map([["virtual time", duration(summary.virtualNanos)]]);
  for (const name of counters) all.set(name, `${summary.vmstat[name]}`);
  const { collapse, ledger } = summary;
  // a total collapse leaves no hits to take a share of
  const unknown = ledger.bypassed || (collapse?.tasks && !ledger.crossTalk);
  all.set("cross-talk", unknown ? "-" : percent(ledger.crossTalk));
  if (collapse?.timeline?.length) {
    all.set("time collapsed", duration(collapse.nanos));
    all.set("hidden adjacent misses", `${collapse.hiddenAdjacentMisses}`);
  }
  for (const task of summary.tasks.slice(0, MOST_TASKS)) {
    all.set(`${task.process}.${task.name}: time`, duration(task.virtualNanos));
    all.set(`${task.process}.${task.name}: major faults`, `${task.pgmajfault}`);
  }
  return all.set("event hash", summary.eventHash ?? "-");
}

/** The figures of some runs, by the heads of their columns. */
function figuresOf(runs: Record<string, Summary>): HTMLElement {
  const columns = Object.values(runs).map(figures);
  const names = new Set(columns.flatMap((column) => [...column.keys()]));
  return table(
    "Results",
    ["metric", ...Object.keys(runs)],
    [...names].map((name) => [term(name), ...columns.map((column) => column.get(name) ?? "-")]),
  );
}

/** The findings and the counters of each run, beside those that a saved run has stored. */
export class ResultsPane implements Pane {
  readonly name = "Results";
  readonly element = h("div", { class: "pair" });
  private readonly status = new Status();
  private readonly loading = new Latest(this.status.fail);
  private shown: (Finished | undefined)[] = [];

  constructor(private readonly entries: Entry[]) {}

  show(runs: Run[]): boolean {
    const all = runs.map((run) => run.finished);
    if (all.length === this.shown.length && all.every((each, i) => each === this.shown[i])) return all.some(Boolean);
    this.shown = all;
    this.loading.stop();
    this.status.say("");
    const columns = Object.fromEntries(
      runs.flatMap(({ name, finished }) => (finished ? [[runs.length > 1 ? name : "this run", finished.summary]] : [])),
    );
    const findings = runs.flatMap(({ name, finished }) =>
      (finished?.findings ?? []).map((sentence) => (runs.length > 1 ? `${name}: ${sentence}` : sentence)),
    );
    const list = h("ul", { class: "findings" }, ...findings.map((sentence) => h("li", {}, ...explained(sentence))));
    const draw = (summaries: Record<string, Summary>) =>
      this.element.replaceChildren(list, figuresOf(summaries), this.status.element);
    draw(columns);
    const source = runs[0]?.parameters.source ?? "";
    if (this.entries.some((entry) => entry.source === source && entry.kind === "run"))
      this.loading.begin(async (signal) => {
        const { content } = await get<{ content: Summary }>("work", { source }, signal);
        if (!content.vmstat) throw new Error(`${source} does not contain a valid Faultline run.`);
        draw({ ...columns, [`saved by ${content.version}`]: content });
      });
    return all.some(Boolean);
  }
}

/** The way back to the command line. */
export class ReproducePane implements Pane {
  readonly name = "Reproduce";
  readonly element = h("div");
  private readonly status = new Status();
  private readonly exporting = new Latest(this.status.fail);
  private shown: (Finished | undefined)[] = [];

  show(runs: Run[]): boolean {
    const all = runs.map((run) => run.finished);
    if (all.length !== this.shown.length || all.some((each, i) => each !== this.shown[i])) {
      this.shown = all;
      this.exporting.stop();
      this.status.say("");
      this.element.replaceChildren(
        h(
          "p",
          { class: "hint" },
          "In the directory where the server was started, this command gives exactly the same results.",
        ),
        ...runs.flatMap((run) => (run.finished ? this.section(run, run.finished, runs.length > 1) : [])),
        this.status.element,
      );
    }
    return all.some(Boolean);
  }

  private section({ name, parameters }: Run, { command, file, experiment }: Finished, named: boolean): HTMLElement {
    const report = button("Save report.html", () =>
      this.exporting.begin(async (signal) => {
        this.status.say("Creating the report ...");
        save("report.html", await job<string>("report", parameters, signal).finally(() => this.status.say("")));
      }),
    );
    return h(
      "section",
      { "aria-label": `Reproduce run ${name}` },
      named ? h("h3", {}, `Run ${name}`) : "",
      file
        ? h(
            "p",
            {},
            button(`Save ${fileName(file.path)}`, () => save(fileName(file.path), file.text)),
            ` The command needs this file as ${file.path}.`,
          )
        : "",
      h("pre", { class: "command" }, command),
      h(
        "p",
        { class: "row" },
        this.copy("command", () => command),
        this.copy("experiment", () => experiment),
        this.copy("link", () => location.href),
        report,
      ),
      h("details", {}, h("summary", {}, "Experiment file"), h("pre", { class: "command" }, experiment)),
    );
  }

  private copy(what: string, text: () => string): HTMLElement {
    return button(`Copy ${what}`, async () => {
      try {
        await navigator.clipboard.writeText(text());
        this.status.say(`Copied the ${what}.`);
      } catch {
        this.status.say("The browser blocked access to the clipboard. Select and copy the text instead.", true);
      }
    });
  }
}
