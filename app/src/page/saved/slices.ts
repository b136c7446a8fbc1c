/** A sweep in slices. A slice is the chart of one axis through the chosen combination. */

import { get, Latest } from "../api";
import { bars } from "../bars";
import { h, Status, select, slider, table } from "../dom";
import { figure } from "../figures";
import { type Link, step } from "../link";
import { redraw, rewrite } from "../redraw";
import { term } from "../terms";
import { lineChart } from "./chart";
import { answer, assigned, behind, legend, notes, panel, spoken, tally, tick, wide } from "./parts";
import type { Axis, Shown, Spread, Sweep } from "./sweep-types";

/** One line for each category of another axis stays readable up to here. The server sends no more. */
const MOST_LINES = 6;

const NO_MAP =
  "This sweep varies two axes. A map needs a third for its two sides, such as readahead.scope = [global, task].";

const MISSING = { value: null, low: null, high: null, runs: [] };

export function slices(first: Sweep, axes: Axis[], usualAxis: string | undefined, basis: string, link: Link): Shown {
  const { metrics, units } = first;
  const varied = axes.filter((axis) => axis.values.length > 1);
  const choices = varied.map((axis) => axis.name);
  const chosenAxis = () => choices.find((name) => name === link.all().along) ?? usualAxis;
  const chosen = { metric: first.metric, at: [...first.at] };
  let latest = first;

  const named = (at: string[], among = axes) =>
    assigned(Object.fromEntries(among.map(({ name, index }) => [name, `${at[index]}`])));
  const selection = () => Object.fromEntries(chosen.at.map((value, i) => [`axis${i}`, value]));
  const source = link.all().source ?? "";
  const others = h("div", {});
  const evidence = h("p", { class: "hint" });
  const status = new Status();
  const fail = (why: string) => {
    say(["The results could not be read."]);
    status.fail(why, () => choose({ metric: chosen.metric }));
  };
  const asking = new Latest(fail);
  const loading = new Latest((why) => {
    // The old charts would stand below the new choices.
    charts.replaceChildren();
    aside.replaceChildren();
    figures.ariaBusy = null;
    asking.stop();
    fail(why);
  });

  function say([first = "", ...rest]: string[]): void {
    const [headline = "", ...details] = first.split(/(?<=\.) (?=It )/);
    rewrite(lead, () => {
      lead.querySelector("h2")?.replaceChildren(headline);
      others.replaceChildren(notes([...details, ...rest]));
    });
    status.say("");
    lead.removeAttribute("aria-busy");
  }

  /** The server makes the tests, so the answer is that of report --along. */
  async function compare(): Promise<void> {
    const [axis, { metric }] = [chosenAxis(), chosen];
    if (axis) return asking.begin(async (signal) => say(await get("along", { source, axis, metric }, signal)));
    const index = metrics.indexOf(metric);
    const mean = figure(latest.selected.spreads[index]?.value, units[index] ?? "COUNT");
    say([`Nothing was varied, and ${spoken(metric)} is ${mean} on average.`]);
  }

  function compareAnew(): Promise<void> {
    say([`Comparing along ${chosenAxis()}…`]);
    lead.setAttribute("aria-busy", "true");
    return compare();
  }

  function chart(axis: Axis, { metric, cells: known, at }: Sweep): HTMLElement {
    const { name, index, scale, values } = axis;
    const unit = units[metrics.indexOf(metric)] ?? "COUNT";
    const title = `${metric} by ${name}`;
    const few = varied.filter((other) => other !== axis && other.values.length <= MOST_LINES);
    const split = scale && (few.find((other) => other.name === chosenAxis()) ?? few.find((other) => !other.scale));
    const fixed = named(
      at,
      axes.filter((other) => other !== axis && other !== split),
    );
    const cells = ({ value, low, high }: Spread) => [value, low, high].map((y) => figure(y, unit));
    const byPlace = new Map(known.map((cell) => [JSON.stringify(cell.at), { ...cell.spread, runs: cell.runs }]));
    const along = (from: string[]) =>
      values.map((label) => ({ label, ...(byPlace.get(JSON.stringify(from.with(index, label))) ?? MISSING) }));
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

  const charts = h("div", { class: "cards" });
  const aside = h("div", { class: "aside" });
  const figures = h("div", { class: "cards whole" }, charts, aside);

  function draw(sweep: Sweep): void {
    latest = sweep;
    evidence.textContent = sweep.evidence;
    const { at, selected } = sweep;
    const results = metrics.map((name, i) => {
      const { value, low, high } = selected.spreads[i] ?? MISSING;
      return [term(name), ...[value, low, high].map((each) => figure(each, units[i] ?? "COUNT"))];
    });
    const caption = [named(at), tally(selected)].filter(Boolean).join(" · ");
    redraw(figures, () => {
      charts.replaceChildren(...varied.map((axis) => wide(chart(axis, sweep))));
      aside.replaceChildren(
        panel("Selected combination", caption, table("Results", ["metric", "mean", "min", "max"], results)),
      );
    });
  }

  function choose(changed: Record<string, string>): void {
    step(Object.keys(changed).length ? "" : "combination");
    link.replace({ ...link.all(), ...selection(), ...changed });
    chosen.metric = changed.metric ?? chosen.metric;
    if (Object.keys(changed).length) compareAnew();
    if (changed.along) draw(latest);
    else load();
  }

  function load(): void {
    figures.ariaBusy = "true";
    loading.begin(async (signal) => {
      draw(await get("sweep", { source, metric: chosen.metric, ...selection() }, signal));
      figures.ariaBusy = null;
    });
  }

  const controls = axes.map(({ name, index, scale, values }) => {
    const changed = (value: string) => {
      chosen.at[index] = value;
      choose({});
    };
    const value = chosen.at[index] ?? "";
    return scale ? slider(term(name), values, value, changed) : select(name, values, value, changed);
  });
  const lead = answer(
    "",
    basis,
    status.element,
    others,
    h(
      "div",
      { class: "choices" },
      select("Metric", metrics, chosen.metric, (metric) => choose({ metric })),
      ...(choices.length > 1
        ? [select("Compare along", choices, chosenAxis() ?? "", (along) => choose({ along }))]
        : []),
      ...controls,
    ),
    varied.length === 2 && !first.hasLeague ? h("p", { class: "hint" }, NO_MAP) : "",
    evidence,
  );
  draw(first);
  return {
    elements: [lead, figures],
    drawn: compareAnew(),
    choices: () => ({ metric: chosen.metric, ...selection() }),
    async refresh(sweep, basis) {
      // The visitor may have chosen something else while this was on its way.
      if (sweep.metric === chosen.metric && sweep.at.every((value, i) => value === chosen.at[i])) draw(sweep);
      await compare();
      lead.querySelector("p")?.replaceChildren(basis);
    },
  };
}
