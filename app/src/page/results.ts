/** What came of a run, and the way back to the command line. */

import { type Finished, job, type Latest, type Parameters, type Summary } from "./api";
import { button, type Child, h, Status, table } from "./dom";
import { duration, percent } from "./figures";
import { card, explained, term } from "./terms";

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
  all.set("cross-talk", percent(summary.ledger.crossTalk));
  for (const task of summary.tasks.slice(0, MOST_TASKS)) {
    all.set(`${task.process}.${task.name}: time`, duration(task.virtualNanos));
    all.set(`${task.process}.${task.name}: major faults`, `${task.pgmajfault}`);
  }
  return all.set("event hash", summary.eventHash ?? "-");
}

/** The figures of some runs, by the heads of their columns. */
export function figuresOf(runs: Record<string, Summary>): HTMLElement {
  const columns = Object.values(runs).map(figures);
  const names = new Set(columns.flatMap((column) => [...column.keys()]));
  return table(
    "Results",
    ["metric", ...Object.keys(runs)],
    [...names].map((name) => [term(name), ...columns.map((column) => column.get(name) ?? "-")]),
  );
}

export function results(findings: string[], runs: Record<string, Summary>): HTMLElement {
  const more = Object.values(runs).some((run) => run.tasks.length > MOST_TASKS);
  const element = card(
    "Results",
    `These results cover the whole run and use one seed.${more ? ` Only the first ${MOST_TASKS} tasks are listed. See report.html for more.` : ""}`,
    h("ul", { class: "findings" }, ...findings.map((sentence) => h("li", {}, ...explained(sentence)))),
    figuresOf(runs),
  );
  element.classList.add("results");
  return element;
}

function save(name: string, text: string): void {
  const href = URL.createObjectURL(new Blob([text], { type: "application/octet-stream" }));
  h("a", { href, download: name }).click();
  URL.revokeObjectURL(href);
}

export function wayBack(run: Finished, parameters: Parameters, exporting: Latest): HTMLElement {
  const status = new Status();
  const copy = (what: string, text: () => string): Child =>
    button(`Copy ${what}`, async () => {
      try {
        await navigator.clipboard.writeText(text());
        status.say(`Copied the ${what}.`);
      } catch {
        status.say("The browser blocked access to the clipboard. Select and copy the text instead.", true);
      }
    });
  const report = button("Save report.html", () =>
    exporting.begin(async (signal) => {
      status.say("Creating the report ...");
      save("report.html", await job<string>("report", parameters, signal).finally(() => status.say("")));
    }),
  );
  return card(
    "Reproduce this run",
    "Run this command in the directory where the server was started to get exactly the same results.",
    h("pre", { class: "command" }, run.command),
    h(
      "p",
      { class: "row" },
      copy("command", () => run.command),
      copy("experiment", () => run.experiment),
      copy("link", () => location.href),
      report,
    ),
    status.element,
    h("details", {}, h("summary", {}, "Experiment file"), h("pre", { class: "command" }, run.experiment)),
  );
}
