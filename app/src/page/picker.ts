import type { Entry } from "./api";
import { h } from "./dom";
import { isEdited, keptTexts, labelOfSource } from "./editor/texts";
import { Link } from "./link";

const HEADINGS: Record<string, string> = {
  question: "Scenarios",
  preset: "Presets",
  row: "Rows of suites",
  experiment: "Experiments",
  edited: "Edited texts",
  invalid: "Files that cannot be opened",
  trace: "Traces",
};

const OF_RESULTS: Record<string, string> = { map: "Maps", plan: "Curve files", unfinished: "Unfinished sweeps" };

/** These kinds lead the menu. Other results follow, and the scenarios for advice come last. */
const LEADING = [
  "unfinished",
  "experiment",
  "edited",
  "invalid",
  "map",
  "plan",
  "preset",
  "row",
  "comparison",
  "suite",
  "curve",
  "sweep",
];

function rank({ kind }: Entry): number {
  return LEADING.includes(kind) ? LEADING.indexOf(kind) : LEADING.length + (kind === "question" ? 1 : 0);
}

/** So many of the last edited texts of each name are offered. Back and links reach the others. */
const VERSIONS_OFFERED = 3;

const LONGEST_REASON = 70;

/** The server's entries and this browser's texts, in the order of the menu. */
export function menuOf(entries: Entry[]): Entry[] {
  const linked = Object.values(new Link("").all());
  const texts = keptTexts()
    .filter(
      ({ path, source }, i, all) =>
        linked.includes(source) || all.slice(0, i).filter((newer) => newer.path === path).length < VERSIONS_OFFERED,
    )
    .map(({ kind, source }) => ({ kind, source, description: "This text is kept in your browser, and in no file." }));
  return [...entries, ...texts].sort((a, b) => rank(a) - rank(b));
}

/** Kinds that are run. The others are saved results, which are only looked at. */
export const isRunnable = (entry: Entry) => entry.kind in HEADINGS || entry.kind === "run";

export const isSweep = ({ kind }: Entry) => kind === "sweep" || kind === "unfinished";

const heading = (kind: string) => HEADINGS[kind] ?? OF_RESULTS[kind] ?? `Saved ${kind}s`;

/** A file that cannot be opened has the start of the reason after its name. */
function option({ kind, source, description }: Entry): HTMLOptionElement {
  const reason = description.replace(source, "").replace(/^:? /, "");
  const brief = reason.length > LONGEST_REASON ? `${reason.slice(0, LONGEST_REASON)}…` : reason;
  return new Option(kind === "invalid" ? `${source}: ${brief}` : labelOfSource(source), source);
}

function fill(element: HTMLSelectElement, entries: Entry[], source: string): void {
  element.replaceChildren(
    ...(entries.some((entry) => entry.source === source) ? [] : [new Option(labelOfSource(source), source)]),
  );
  for (const kind of new Set(entries.map((entry) => entry.kind))) {
    const options = entries.filter((entry) => entry.kind === kind).map(option);
    element.append(h("optgroup", { label: heading(kind) }, ...options));
  }
  element.value = source;
}

/** The menu of all that the server can open. */
export function picker(
  entries: Entry[],
  source: string,
  chosen: (source: string) => void,
  suits = (_: Entry) => true,
): HTMLSelectElement {
  const element = h("select", { class: "picker", "aria-label": "Experiment or results" });
  fill(element, entries.filter(suits), source);
  element.addEventListener("relist", () => fill(element, entries.filter(suits), element.value));
  element.addEventListener("change", () => chosen(element.value));
  return element;
}

/** Puts what the server has now into the entries, which the views share, and into their menus. */
export function relist(entries: Entry[], served = entries.filter(({ source }) => !isEdited(source))): void {
  const now = menuOf(served);
  if (JSON.stringify(now) === JSON.stringify(entries)) return;
  entries.splice(0, Infinity, ...now);
  for (const menu of document.querySelectorAll("select.picker")) menu.dispatchEvent(new Event("relist"));
}
