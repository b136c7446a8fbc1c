import type { Unit } from "../api";
import { Chart } from "../chart";
import { h, select, series, slider, table } from "../dom";
import { figure, sum } from "../figures";
import type { Link } from "../link";
import { card, term } from "../terms";

/** A row has the values of the axes, then the figures. */
export type Sweep = { axes: string[]; metrics: string[]; units: Unit[]; rows: (string | number | null)[][] };

/** A slider for each axis chooses a point; each axis has a chart that goes through it. */
export function showSweep({ axes, metrics, units, rows }: Sweep, place: HTMLElement, link: Link): void {
  const values = axes.map((_, axis) => [...new Set(rows.map((row) => `${row[axis]}`))]);
  const linked = (key: string, among: string[]) => among.find((each) => each === link.all()[key]) ?? among[0] ?? "";
  const point = () => values.map((among, axis) => linked(`axis${axis}`, among));

  /** Mean, least and most; of rates the harmonic mean, as everywhere. */
  const spread = (runs: Sweep["rows"], metric: number) => {
    const figures = runs
      .map((row) => row[axes.length + metric])
      .filter((each) => typeof each === "number")
      .sort((a, b) => a - b);
    const turned = (each: number) => (units[metric] === "RATE" ? 1 / each : each);
    return [
      figures.length ? turned(sum(figures.map(turned)) / figures.length) : null,
      figures[0] ?? null,
      figures.at(-1) ?? null,
    ];
  };

  const draw = () => {
    const at = point();
    const name = linked("metric", metrics);
    const metric = metrics.indexOf(name);
    const along = (free: number) =>
      rows.filter((row) => at.every((value, axis) => axis === free || row[axis] === value));
    while (controls.nextSibling) controls.nextSibling.remove();
    for (const [axis, among] of values.entries()) {
      const runs = along(axis);
      const spreads = among.map((value) =>
        spread(
          runs.filter((row) => row[axis] === value),
          metric,
        ),
      );
      const line = (which: number) => spreads.map((each) => each[which] ?? null);
      const title = `${name} by ${axes[axis]}`;
      const chart = new Chart(
        title,
        axes[axis] ?? "",
        (i) => among[i] ?? "",
        (y) => figure(y, units[metric] ?? "COUNT"),
      );
      place.append(
        card(
          title,
          "The other axes are fixed at their slider values. The shaded area spans the minimum to the maximum over all seeds.",
          chart.element,
        ),
      );
      chart.show([...among.keys()], [{ name: "mean", colour: series(0), values: line(0), band: [line(1), line(2)] }]);
    }
    const runs = along(-1);
    const failed = runs.filter((row) => row.slice(axes.length).every((each) => each === null)).length;
    place.append(
      card(
        "Selected combination",
        `Runs: ${runs.length}; failed: ${failed}.`,
        table(
          "Results",
          ["metric", "mean", "min", "max"],
          metrics.map((each, i) => [term(each), ...spread(runs, i).map((value) => figure(value, units[i] ?? "COUNT"))]),
        ),
      ),
    );
  };

  const change = (key: string) => (value: string) => {
    link.set(key, value);
    draw();
  };
  const sliders = values.map((among, axis) =>
    slider(term(axes[axis] ?? ""), among, point()[axis] ?? "", change(`axis${axis}`)),
  );
  const controls = h(
    "div",
    { class: "card controls whole" },
    h("div", { class: "sliders" }, ...sliders),
    h("p", {}, select("Metric", metrics, linked("metric", metrics), change("metric"))),
  );
  place.append(controls);
  draw();
}
