/**
 * The runs behind a cell of a map or a dot of a league. The keys "m." of the link name that place, and the others
 * are those of any run.
 */

import { type Entry, job, Latest, type Parameters } from "./api";
import { button, h, Status } from "./dom";
import { address, Link } from "./link";
import type { Run } from "./run";
import { RunView } from "./run-view";
import type { Growth } from "./saved/map";

/** What `/api/cell` and `/api/dot` answer. A cell has a `fault` in the run that is `shown`, and a dot a `range`. */
type Example = {
  sentence: string;
  context: string;
  runs: Parameters[];
  seed: number;
  cell?: string;
  shown?: string;
  fault?: { task: string; kind: string; number: number; step: number | null } | null;
  range?: { from: number; to: number } | null;
};

const OF_CELL = { route: "cell", part: "cell", whole: "map", finding: "Finding a typical run of this cell…" };
const OF_DOT = { route: "dot", part: "dot", whole: "league", finding: "Finding where the runs of this dot differ…" };

const text = ({ side: _, ...parameters }: Parameters = {}) => JSON.stringify(Object.entries(parameters).sort());

/** A link that has its runs already keeps them, with the moment that its sender chose. */
function point({ runs: [a = {}, b = {}], shown = "A", fault, range }: Example): void {
  if (new Link("a.").all().source) return;
  new Link("a.").replace(a);
  new Link("b.").replace(b);
  if (range) new Link("t.").replace({ from: `${range.from}`, to: `${range.to}` });
  if (!fault) return;
  const { task, kind, number, step } = fault;
  new Link("f.").replace({ run: shown, task, kind, number: `${number}`, ...(step && { step: `${step}` }) });
  new Link("tab.").set("name", "Follow a fault");
  new Link("side.").set("run", shown);
}

function wayBack({ cell, variant, workload, seed: _, ...figure }: Parameters): string {
  return address("a.", { ...figure, at: cell ?? JSON.stringify([variant, workload]) });
}

export function exampleView(entries: Entry[]): HTMLElement {
  const link = new Link("m.");
  const { route, part, whole, finding } = link.all().cell ? OF_CELL : OF_DOT;
  const sentence = h("h2");
  const context = h("p", { class: "hint" });
  const bar = h("progress", { "aria-label": "Share of the map's runs that are done", hidden: "" });
  const failure = new Status("alert");
  const status = new Status();
  const copy = () =>
    navigator.clipboard.writeText(location.href).then(
      () => status.say("Copied the link."),
      () => status.say("The browser blocked access to the clipboard. Copy the address instead.", true),
    );
  const back = h("a", { class: "button", href: wayBack(link.all()) }, `Back to the ${whole}`);
  const card = h(
    "section",
    { class: "card of-cell", "aria-label": `The ${part}` },
    sentence,
    context,
    bar,
    failure.element,
    h("div", { class: "row" }, back, button("Copy link to this view", copy), status.element),
  );
  const waiting = h("div", { class: "saved-view" }, card);
  new Latest((why, retry) => {
    sentence.textContent = `This ${part} cannot be run.`;
    failure.fail(why, retry);
    waiting.ariaBusy = null;
  }).begin(async (signal) => {
    sentence.textContent = finding;
    failure.say("");
    waiting.ariaBusy = "true";
    const example = await job<Example, Growth>(route, link.all(), signal, ({ share }) => {
      context.textContent = "The runs of its map are being made first.";
      bar.hidden = false;
      bar.value = share;
    });
    bar.remove();
    failure.element.remove();
    sentence.textContent = example.sentence;
    context.textContent = example.context;
    // A position and the typical seed change when a sweep grows.
    link.replace({ ...link.all(), ...(example.cell && { cell: example.cell }), seed: `${example.seed}` });
    back.href = wayBack(link.all());
    point(example);
    // The words hold only for the example's own runs.
    const show = (runs: Run[]) => {
      const changed = example.runs.some((own, i) => text(own) !== text(runs[i]?.parameters));
      card.classList.toggle("changed", changed);
      card.classList.toggle("unchanged", !changed);
    };
    waiting.replaceWith(new RunView(entries, false, { element: card, show, timelineFirst: route === "dot" }).element);
  });
  return waiting;
}
