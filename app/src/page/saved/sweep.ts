/** What sweep wrote, as a map or in slices. A slice is the chart of one axis through the chosen combination. */

import { get, Latest, type Unit } from "../api";
import { bars } from "../bars";
import { button, h, select, slider, table } from "../dom";
import { figure, sum } from "../figures";
import { go, type Link } from "../link";
import { term } from "../terms";
import { numeric } from "./axes";
import { lineChart } from "./chart";
import { answer, assigned, behind, counted, distinct, legend, notes, panel, spoken, tick, wide } from "./parts";
import { sweepMap } from "./sweep-map";

/** The values of the axes, then the figures. */
type Row = (string | number | null)[];

export type Sweep = { axes: string[]; metrics: string[]; units: Unit[]; rows: Row[] };

/** One line for each category of another axis stays readable up to here. */
const MOST_LINES = 6;

const FIRST_METRICS = ["slowest", "throughput", "pgmajfault"];

function viewSwitch(sliced: boolean, link: Link): HTMLElement {
  const to = (label: string, shown: string, pressed: boolean) =>
    button(label, () => go("a.", { ...link.all(), shown }), { "aria-pressed": `${pressed}` });
  const both = [to("Map", "map", !sliced), to("Slices", "slices", sliced)];
  return h(
    "div",
    { class: "row whole" },
    h("div", { class: "segmented", role: "group", "aria-label": "View" }, ...both),
  );
}

export function sweep({ axes: names, metrics, units, rows }: Sweep, link: Link): HTMLElement[] {
  const axes = names.map((name, index) => {
    const stated = distinct(rows.map((row) => `${row[index]}`));
    const scale = numeric(name, stated);
    return { name, index, scale, values: scale?.points.map((point) => point.label) ?? stated };
  });
  const key = (values: Row) => JSON.stringify(values.slice(0, axes.length));
  const combinations = new Map<string, Row[]>();
  for (const row of rows) combinations.get(key(row))?.push(row) ?? combinations.set(key(row), [row]);

  const figuresOf = (at: Row, metric: number) =>
    (combinations.get(key(at)) ?? [])
      .map((row) => row[axes.length + metric])
      .filter((each) => typeof each === "number")
      .sort((a, b) => a - b);

  /** Over the seeds of a combination. Of rates the mean is harmonic, as everywhere. */
  function spread(at: Row, metric: number) {
    const figures = figuresOf(at, metric);
    const turned = (each: number) => (units[metric] === "RATE" ? 1 / each : each);
    const value = figures.length ? turned(sum(figures.map(turned)) / figures.length) : null;
    return { value, low: figures[0] ?? null, high: figures.at(-1) ?? null };
  }

  /** The combinations that have a metric, by its mean. */
  const ranked = (metric: number) =>
    [...combinations.values()]
      .flatMap(([at = []]) => {
        const { value } = spread(at, metric);
        return value === null ? [] : { at, value };
      })
      .sort((a, b) => a.value - b.value);

  const varies = (name: string) => {
    const all = metrics.includes(name) ? ranked(metrics.indexOf(name)) : [];
    return all[0]?.value !== all.at(-1)?.value;
  };
  const usual = [...FIRST_METRICS, ...metrics].find(varies) ?? metrics[0] ?? "";
  const linked = (name: string, among: string[]) => among.find((each) => each === link.all()[name]);
  const chosenMetric = () => linked("metric", metrics) ?? usual;
  const bestFirst = (metric: number) => (units[metric] === "RATE" ? ranked(metric).reverse() : ranked(metric));

  /** A map needs two axes besides the compared one. The runs of several models are never compared. */
  const varied = axes.filter((axis) => axis.values.length > 1);
  const hasMap = varied.length >= 3 && !names.includes("model number");

  /** Without a linked axis, slices start at the best combination. Those of a map start where it breaks down. */
  const isLinked = axes.some(({ index }) => `axis${index}` in link.all());
  const start = isLinked ? [] : (bestFirst(metrics.indexOf(chosenMetric())).at(hasMap ? -1 : 0)?.at ?? []);
  const at = axes.map(({ index, values }) => linked(`axis${index}`, values) ?? `${start[index] ?? values[0]}`);
  const named = (at: Row, among = axes) =>
    assigned(Object.fromEntries(among.map(({ name, index }) => [name, `${at[index]}`])));

  /** Categories, such as algorithms, are usually the alternatives, and amounts are the conditions. */
  const settings = varied.filter((axis) => axis.name !== "experiment");
  const choices = varied.map((axis) => axis.name);
  const categories = settings.filter((axis) => !axis.scale);
  const alternatives = categories.find(({ name }) => name.startsWith("readahead")) ?? categories[0];
  const chosenAxis = () => linked("along", choices) ?? (alternatives ?? settings[0] ?? varied[0])?.name;
  const others = h("div", {});
  const asking = new Latest((why) => say([why]));

  function say([first = "", ...rest]: string[]): void {
    const [headline = "", ...details] = first.split(/(?<=\.) (?=It )/);
    lead.querySelector("h2")?.replaceChildren(headline);
    others.replaceChildren(notes([...details, ...rest]));
    lead.removeAttribute("aria-busy");
  }

  /** The server makes the tests, so the answer is that of report --along. */
  function compare(): void {
    const [axis, metric] = [chosenAxis(), chosenMetric()];
    const index = metrics.indexOf(metric);
    const mean = figure(spread(at, index).value, units[index] ?? "COUNT");
    say([axis ? `Comparing along ${axis}…` : `Nothing was varied, and ${spoken(metric)} is ${mean} on average.`]);
    if (!axis) return;
    lead.setAttribute("aria-busy", "true");
    asking.begin(async (signal) => say(await get("along", { source: link.all().source ?? "", axis, metric }, signal)));
  }

  function chart(axis: (typeof axes)[number], metric: number): HTMLElement {
    const { name, index, scale, values } = axis;
    const unit = units[metric] ?? "COUNT";
    const title = `${metrics[metric]} by ${name}`;
    const few = varied.filter((other) => other !== axis && other.values.length <= MOST_LINES);
    const split = scale && (few.find((other) => other.name === chosenAxis()) ?? few.find((other) => !other.scale));
    const fixed = named(
      at,
      axes.filter((other) => other !== axis && other !== split),
    );
    const cells = ({ value, low, high }: ReturnType<typeof spread>) => [value, low, high].map((y) => figure(y, unit));
    const along = (from: string[]) =>
      values.map((label) => ({
        label,
        ...spread(from.with(index, label), metric),
        runs: figuresOf(from.with(index, label), metric),
      }));
    const caption = h(
      "div",
      { class: "row" },
      fixed && `at ${fixed}`,
      legend([scale ? "band" : "interval", "range of the seeds"], ["run", "single run"]),
    );
    if (!scale) {
      const marks = along(at).map((each) => ({ ...each, cells: cells(each) }));
      const heads = [name, "mean and range", "mean", "min", "max"];
      return panel(title, caption, bars(title, marks, { format: tick(unit), counts: unit === "COUNT", heads }));
    }
    const lines = split?.values.map((value) => ({ name: value, points: along(at.with(split.index, value)) })) ?? [
      { name: "mean", points: along(at) },
    ];
    const drawn = lines.map(({ name, points }) => ({
      name,
      values: points.map((point) => point.value),
      low: points.map((point) => point.low),
      high: points.map((point) => point.high),
      runs: points.map((point) => point.runs),
    }));
    const selected = scale.points
      .filter((point) => point.label === at[index])
      .map(({ x }) => ({ x, label: "selected" }));
    return panel(
      title,
      caption,
      lineChart(title, scale, drawn, unit, selected),
      behind(
        title,
        [split ? `${name}, ${split.name}` : name, "mean", "min", "max"],
        lines.flatMap((line) =>
          line.points.map((each) => [split ? `${each.label}, ${line.name}` : each.label, ...cells(each)]),
        ),
      ),
    );
  }

  const failed = (runs: Row[]) => runs.filter((row) => row.slice(axes.length).every((each) => each === null)).length;
  const tally = (runs: Row[]) => `${counted(runs.length, "run")}${failed(runs) ? `, ${failed(runs)} failed` : ""}`;
  const basis = `${counted(combinations.size, "combination")} · ${tally(rows)}`;
  const sliced = link.all().shown === "slices" || (isLinked && link.all().shown !== "map");
  const views = hasMap ? [viewSwitch(sliced, link)] : [];
  if (hasMap && !sliced)
    return [...views, ...sweepMap(varied, metrics, { along: chosenAxis() ?? "", metric: chosenMetric() }, basis, link)];
  const charts = h("div", { class: "cards" });
  const selection = h("div", { class: "aside" });

  function draw(): void {
    const metric = metrics.indexOf(chosenMetric());
    const results = metrics.map((name, i) => [
      term(name),
      ...Object.values(spread(at, i)).map((value) => figure(value, units[i] ?? "COUNT")),
    ]);
    charts.replaceChildren(...varied.map((axis) => wide(chart(axis, metric))));
    const caption = [named(at), tally(combinations.get(key(at)) ?? [])].filter(Boolean).join(" · ");
    selection.replaceChildren(
      panel("Selected combination", caption, table("Results", ["metric", "mean", "min", "max"], results)),
    );
  }

  function choose(changed: Record<string, string>): void {
    link.replace({ ...link.all(), ...Object.fromEntries(at.map((value, i) => [`axis${i}`, value])), ...changed });
    draw();
    if (Object.keys(changed).length) compare();
  }

  const controls = axes.map(({ name, index, scale, values }) => {
    const changed = (value: string) => {
      at[index] = value;
      choose({});
    };
    const value = at[index] ?? "";
    return scale ? slider(term(name), values, value, changed) : select(name, values, value, changed);
  });
  const lead = answer(
    "",
    basis,
    others,
    h(
      "div",
      { class: "choices" },
      select("Metric", metrics, chosenMetric(), (metric) => choose({ metric })),
      ...(choices.length > 1
        ? [select("Compare along", choices, chosenAxis() ?? "", (along) => choose({ along }))]
        : []),
      ...controls,
    ),
  );
  draw();
  compare();
  return [...views, lead, charts, selection];
}
