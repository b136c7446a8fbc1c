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
    ["figure", ...Object.keys(runs)],
    [...names].map((name) => [term(name), ...columns.map((column) => column.get(name) ?? "-")]),
  );
}

export function results(findings: string[], runs: Record<string, Summary>): HTMLElement {
  const more = Object.values(runs).some((run) => run.tasks.length > MOST_TASKS);
  const element = card(
    "Results",
    `Of the whole run, with one seed.${more ? ` The first ${MOST_TASKS} tasks are listed; report.html has more.` : ""}`,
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
        status.say(`The ${what} is copied.`);
      } catch {
        status.say("The browser does not let this page copy: select the text instead.", true);
      }
    });
  const report = button("Save report.html", () =>
    exporting.begin(async (signal) => {
      status.say("Drawing the report ...");
      save("report.html", await job<string>("report", parameters, signal).finally(() => status.say("")));
    }),
  );
  return card(
    "Repeat it",
    "This command gives exactly this run, in the folder where the server was started.",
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
    h("details", {}, h("summary", {}, "The experiment file"), h("pre", { class: "command" }, run.experiment)),
  );
}
