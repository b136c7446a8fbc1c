/** Horizontal bars or dots with intervals, on one scale. It is a table, so a screen reader gets the same numbers. */

import { type Child, h } from "./dom";

export type Tone = "plain" | "baseline" | "better" | "worse" | "unsure" | "fitted";

export type Bar = {
  label: Child;
  /** Without a value the row has no mark. */
  value: number | null;
  low?: number | null;
  /** Infinity draws an interval without an upper end. */
  high?: number | null;
  /** A value to compare with, drawn as a gray bar above this one. */
  beside?: number | null;
  /** The single runs, drawn as small dots. */
  runs?: number[] | undefined;
  /** Columns of text after the mark. */
  cells: Child[];
  tone?: Tone;
};

export type BarStyle = {
  /** Labels the ticks of the scale. */
  format: (value: number) => string;
  /** Whether the values are counts, or means of counts. */
  counts?: boolean;
  /** The heads of the labels, of the marks and of each of the cells. */
  heads: Child[];
  /** Where a dashed line crosses all rows. */
  reference?: number | null;
  /** A range that is shaded in all rows. */
  band?: [number, number];
  /** Dots instead of bars from zero, as in a forest plot. */
  dots?: boolean;
  /** The values are relative changes, and the scale is the logarithm of their ratio. */
  ratios?: boolean;
};

const known = (value: number | null | undefined): value is number => Number.isFinite(value);

const MOST_DOTS = 200;

/** Very many runs are drawn as evenly spaced quantiles, which include both extremes. */
function thinned(runs: number[] = []): number[] {
  if (runs.length <= MOST_DOTS) return runs;
  const sorted = runs.toSorted((a, b) => a - b);
  return Array.from(
    { length: MOST_DOTS },
    (_, i) => sorted[Math.round((i * (runs.length - 1)) / (MOST_DOTS - 1))] ?? 0,
  );
}

/** At most five round values that span zero and all the values. */
export function ticks(values: number[], counts = false): number[] {
  const least = values.reduce((a, b) => Math.min(a, b), 0);
  const most = values.reduce((a, b) => Math.max(a, b), 0);
  if (least === most) return [0];
  const power = 10 ** Math.floor(Math.log10((most - least) / 4));
  const steps = (step: number) => Math.ceil(most / step) - Math.floor(least / step);
  const fits = (step: number) => steps(step) <= 4 && (most - least < 1 || !counts || Number.isInteger(step));
  const step = [1, 2, 2.5, 5, 10, 20].map((factor) => factor * power).find(fits) ?? most - least;
  return Array.from({ length: steps(step) + 1 }, (_, i) => (Math.floor(least / step) + i) * step);
}

/** Round factors of time or count. The scale ends at one of them or at its inverse. */
const FACTORS = [1.01, 1.02, 1.05, 1.1, 1.25, 1.5, 2, 3, 5, 10, 100, 1000];

/** At most five changes, evenly spaced as ratios, that span no change and all the values. */
function ratioTicks(changes: number[]): number[] {
  const logs = changes.map(Math.log1p).filter(Number.isFinite);
  const [least, most] = [Math.min(0, ...logs), Math.max(0, ...logs)];
  if (least === most) return [0];
  const steps = (step: number) => Math.ceil(most / step) - Math.floor(least / step);
  const step = FACTORS.map(Math.log).find((each) => steps(each) <= 4) ?? most - least;
  return Array.from({ length: steps(step) + 1 }, (_, i) => Math.expm1((Math.floor(least / step) + i) * step));
}

export function bars(
  name: string,
  rows: Bar[],
  { format, heads, reference, band, dots, ratios, counts }: BarStyle,
): HTMLElement {
  const scale = (ratios ? ratioTicks : ticks)(
    [
      reference,
      ...(band ?? []),
      ...rows.flatMap((row) => [row.value, row.low, row.high, row.beside, ...thinned(row.runs)]),
    ].filter(known),
    counts,
  );
  const [first = 0, last = 0] = [scale[0], scale.at(-1)];
  // a change of -100 % has no logarithm, and is drawn at the left edge
  const place = (value: number) => (ratios ? Math.log1p(Math.max(value, first)) : value);
  const share = (value: number) =>
    last === first ? 0.5 : (place(value) - place(first)) / (place(last) - place(first));
  const mark = (kind: string, from: number, to = from, ...text: string[]) => {
    const element = h("span", { class: `bars-${kind}` }, ...text);
    element.style.left = `${100 * share(Math.min(from, to))}%`;
    if (from !== to) element.style.width = `${100 * Math.abs(share(to) - share(from))}%`;
    return element;
  };
  const track = (...marks: (HTMLElement | false)[]) =>
    h("div", { class: "bars-track", "aria-hidden": "true" }, ...marks.filter((each) => each !== false));
  const line = ({ label, value, low, high, beside, runs, cells, tone = "plain" }: Bar) =>
    h(
      "tr",
      { class: `is-${tone}` },
      h("th", { scope: "row" }, label),
      h(
        "td",
        { class: "bars-plot" },
        track(
          ...scale.map((tick) => mark(tick === 0 ? "zero" : "rule", tick)),
          beside !== undefined && mark(known(beside) ? "beside" : "beside is-missing", 0, beside ?? 0),
          known(value) && !dots && mark("bar", 0, value),
          !!band && mark("band", ...band),
          known(reference) && mark("reference", reference),
          known(low) && known(high) && low !== high && mark("interval", low, high),
          known(low) && high === Infinity && mark("interval is-open", low, last),
          known(value) && !!dots && mark("dot", value),
          ...thinned(runs).map((run) => mark("run", run)),
        ),
      ),
      ...cells.map((cell) => h("td", {}, cell)),
    );
  const [labels = "", marks = "", ...others] = heads;
  const head = h(
    "tr",
    {},
    h("th", { scope: "col" }, labels),
    h(
      "th",
      { scope: "col", class: "bars-plot" },
      h("span", { class: "spoken" }, marks),
      track(...scale.map((tick) => mark("tick", tick, tick, format(tick)))),
    ),
    ...others.map((each) => h("th", { scope: "col" }, each)),
  );
  const table = h("table", { "aria-label": name }, h("thead", {}, head), h("tbody", {}, ...rows.map(line)));
  table.style.setProperty("--cells", `${Math.max(1, others.length)}`);
  return h("div", { class: "bars" }, table);
}
