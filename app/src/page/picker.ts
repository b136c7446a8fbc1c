import type { Entry } from "./api";
import { h } from "./dom";

const HEADINGS: Record<string, string> = {
  question: "Scenarios",
  preset: "Presets",
  row: "Rows of suites",
  experiment: "Experiments",
  invalid: "Experiments with errors",
  trace: "Traces",
};

/** These kinds lead the menu. Other results follow, and the scenarios for advice come last. */
const LEADING = ["experiment", "invalid", "map", "preset", "row", "comparison", "suite", "curve", "sweep"];

function rank({ kind }: Entry): number {
  return LEADING.includes(kind) ? LEADING.indexOf(kind) : LEADING.length + (kind === "question" ? 1 : 0);
}

export const experimentsFirst = (entries: Entry[]): Entry[] => [...entries].sort((a, b) => rank(a) - rank(b));

/** Kinds that are run. The others are saved results, which are only looked at. */
export const isRunnable = (entry: Entry) => entry.kind in HEADINGS || entry.kind === "run";

const heading = (kind: string) => HEADINGS[kind] ?? (kind === "map" ? "Maps" : `Saved ${kind}s`);

/** The menu of all that the server can open. */
export function picker(entries: Entry[], source: string, chosen: (source: string) => void): HTMLSelectElement {
  const element = h("select", { "aria-label": "Experiment or results" });
  if (!entries.some((entry) => entry.source === source)) element.append(new Option(source, source));
  for (const kind of new Set(entries.map((entry) => entry.kind))) {
    const options = entries
      .filter((entry) => entry.kind === kind)
      .map((entry) => new Option(entry.source, entry.source));
    element.append(h("optgroup", { label: heading(kind) }, ...options));
  }
  element.value = source;
  element.addEventListener("change", () => chosen(element.value));
  return element;
}
