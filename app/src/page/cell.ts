/** A typical run of a map's cell. The keys "m." of the link name the cell, and the others are those of any run. */

import { type Entry, job, Latest, type Parameters } from "./api";
import { button, h, Status } from "./dom";
import { address, Link } from "./link";
import type { Run } from "./run";
import { RunView } from "./run-view";

/** What `/api/cell` answers. `shown` is the run that has the fault. */
type Example = {
  sentence: string;
  context: string;
  runs: Parameters[];
  shown: string;
  fault: { task: string; kind: string; number: number; step: number | null } | null;
};

const text = (parameters: Parameters = {}) => JSON.stringify(Object.entries(parameters).sort());

/** A link that has its runs already keeps them, with the message that its sender chose. */
function point({ runs: [a = {}, b = {}], shown, fault }: Example): void {
  if (new Link("a.").all().source) return;
  new Link("a.").replace(a);
  new Link("b.").replace(b);
  if (!fault) return;
  const { task, kind, number, step } = fault;
  new Link("f.").replace({ run: shown, task, kind, number: `${number}`, ...(step && { step: `${step}` }) });
  new Link("tab.").set("name", "Follow a fault");
}

export function cellView(entries: Entry[]): HTMLElement {
  const asked = new Link("m.").all();
  const { cell: at = "", ...map } = asked;
  const sentence = h("h2", {}, "Finding a typical run of this cell…");
  const context = h("p", { class: "hint" });
  const status = new Status();
  const copy = () =>
    navigator.clipboard.writeText(location.href).then(
      () => status.say("Copied the link."),
      () => status.say("The browser blocked access to the clipboard. Copy the address instead.", true),
    );
  const back = address("a.", { ...map, at });
  const card = h(
    "section",
    { class: "card of-cell", "aria-label": "The cell" },
    sentence,
    context,
    h(
      "div",
      { class: "row" },
      h("a", { class: "button", href: back }, "Back to the map"),
      button("Copy link to this view", copy),
      status.element,
    ),
  );
  const waiting = h("div", { class: "saved-view", "aria-busy": "true" }, card);
  new Latest((why) => {
    sentence.textContent = "This cell cannot be run.";
    context.replaceChildren(h("span", { class: "failed", role: "alert" }, why));
    waiting.ariaBusy = null;
  }).begin(async (signal) => {
    const example = await job<Example>("cell", asked, signal);
    sentence.textContent = example.sentence;
    context.textContent = example.context;
    point(example);
    // The words hold only for the cell's own runs.
    const show = (runs: Run[]) => {
      const changed = example.runs.some((own, i) => text(own) !== text(runs[i]?.parameters));
      card.classList.toggle("changed", changed);
      card.classList.toggle("unchanged", !changed);
    };
    waiting.replaceWith(new RunView(entries, false, { element: card, show }).element);
  });
  return waiting;
}
