import { type Finished, job, Latest } from "./api";
import { button, h, Status, table } from "./dom";
import { duration, percent } from "./figures";
import type { Run } from "./run";
import type { Pane } from "./tabs";

type Figures = Record<"nanos" | "saved" | "low" | "high", number | null>;
type Row = Figures & { name: string; description: string; set: string[]; confirmed: boolean };
type Round = { freed: string | null; nanos: number; resources: Row[] };
type Found = { findings: string[]; bottlenecks: { metric: string | null; seeds: number; rounds: Round[] } };

function cells({ name, description, nanos, saved, low, high, confirmed }: Row) {
  return [
    h("span", { title: description }, name),
    nanos === null ? "-" : duration(nanos),
    saved === null ? "-" : percent(saved),
    low === null || high === null ? "-" : `${percent(low)} to ${percent(high)}`,
    confirmed ? "yes" : "-",
  ];
}

function result({ findings, bottlenecks: { metric, seeds, rounds } }: Found): HTMLElement[] {
  const list = h("ul", { class: "findings" }, ...findings.map((sentence) => h("li", {}, sentence)));
  const tables = rounds.flatMap(({ freed, nanos, resources }) => {
    if (resources.length === 0) return [];
    const title = freed ? `With ${freed} free` : "One resource at a time";
    return h(
      "div",
      { class: "round" },
      h("h3", {}, title),
      h("p", { class: "hint" }, `The base takes ${duration(nanos)} (${metric}, mean of ${seeds} seeds).`),
      table(title, ["resource", "time if free", "saved", "95 % interval", "limit"], resources.map(cells)),
    );
  });
  if (tables.length === 0) return [list];
  const lines = rounds.flatMap(({ resources }) =>
    resources.map(({ name, set }) => `${name}: --set ${set.join(" --set ")}`),
  );
  const overrides = h("pre", { class: "command" }, [...new Set(lines)].join("\n"));
  return [list, ...tables, h("details", {}, h("summary", {}, "Overrides that free each resource"), overrides)];
}

/** The reruns of one run. They take a while, so they start only on request. */
class Reruns {
  readonly element = h("div");
  private readonly status = new Status();
  private readonly running = new Latest(this.status.fail);
  private shown?: Finished;

  show(run?: Run): void {
    if (run?.finished === this.shown) return;
    this.shown = run?.finished;
    this.running.stop();
    this.status.say("");
    this.element.replaceChildren();
    if (!run?.finished) return;
    const output = h("div");
    const start = button(`Find the bottlenecks of run ${run.name}`, () =>
      this.running.begin(async (signal) => {
        this.status.say("Starting ...");
        const progress = (runs: number) => this.status.say(`Running rerun ${runs} ...`);
        output.replaceChildren(...result(await job<Found, number>("bottlenecks", run.parameters, signal, progress)));
        this.status.say("");
      }),
    );
    this.element.append(h("p", { class: "row" }, start), this.status.element, output);
  }
}

/** What `run --bottlenecks` finds. */
export class BottlenecksPane implements Pane {
  readonly name = "Bottlenecks";
  private readonly reruns = [new Reruns(), new Reruns()];
  readonly element = h(
    "div",
    {},
    h(
      "p",
      { class: "hint" },
      "This repeats the run with each shared resource made free in turn, and ranks them by the time saved.",
    ),
    ...this.reruns.map(({ element }) => element),
  );

  show(runs: Run[]): boolean {
    for (const [i, reruns] of this.reruns.entries()) reruns.show(runs[i]);
    return runs.some((run) => run.finished);
  }
}
