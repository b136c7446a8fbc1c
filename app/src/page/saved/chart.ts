/** Lines with bands over a numeric axis. */

import uPlot from "uplot";
import type { Unit } from "../api";
import { colour, h, series } from "../dom";
import { figure } from "../figures";
import { tick } from "./parts";

export type Values = (number | null)[];
export type Line = { name: string; values: Values; low: Values; high: Values; runs?: number[][] };

/** Its points ascend. They decide whether it is logarithmic, unless that is stated. */
export type Axis = { name: string; logarithmic?: boolean | undefined; points: { x: number; label: string }[] };

/** A dashed line across the chart, in a shaded range if its place is uncertain. */
export type Mark = { x: number; from?: number; to?: number; label?: string };

const FONT = "11px Inter, system-ui, sans-serif";
const QUANTITIES = { COUNT: "number", TIME: "time", RATE: "rate per second", SHARE: "share" };
const WHOLE_STEPS = Array.from({ length: 16 }, (_, power) => [1, 2, 5].map((step) => step * 10 ** power)).flat();

/** Pixels that the longest of some labels needs. */
const room = (labels: string[]) => 6.5 * labels.reduce((most, label) => Math.max(most, label.length), 0);

/** Points at about equal ratios over a wide range would crowd at the left end of a linear axis. */
function isLogarithmic(xs: number[]): boolean {
  const ratios = xs.slice(1).map((x, i) => x / (xs[i] ?? 0));
  const wide = (xs[0] ?? 0) > 0 && (xs.at(-1) ?? 0) >= 30 * (xs[0] ?? 0);
  return wide && xs.length > 3 && ratios.every((ratio) => Math.abs(ratio / (ratios[0] ?? 1) - 1) < 0.3);
}

function drawMarks(plot: uPlot, marks: Mark[]): void {
  const { ctx, bbox } = plot;
  const at = (x: number) => plot.valToPos(x, "x", true);
  ctx.save();
  ctx.font = FONT.replace("11", `${11 * devicePixelRatio}`);
  ctx.textBaseline = "top";
  ctx.lineWidth = devicePixelRatio;
  ctx.setLineDash([4 * devicePixelRatio, 3 * devicePixelRatio]);
  ctx.strokeStyle = colour("--ink");
  for (const [i, { x, from = x, to = x, label = "" }] of marks.entries()) {
    ctx.fillStyle = `${colour("--quiet")}18`;
    ctx.fillRect(at(from), bbox.top, at(to) - at(from), bbox.height);
    ctx.beginPath();
    ctx.moveTo(at(x), bbox.top);
    ctx.lineTo(at(x), bbox.top + bbox.height);
    ctx.stroke();
    const side = at(x) > bbox.left + bbox.width / 2 ? -1 : 1;
    ctx.fillStyle = colour("--ink");
    ctx.textAlign = side < 0 ? "right" : "left";
    ctx.fillText(label, at(x) + 6 * side * devicePixelRatio, bbox.top + (4 + 14 * i) * devicePixelRatio);
  }
  ctx.restore();
}

/** The dots of each line are moved sideways a little, so that equal values stay visible. */
function drawRuns(plot: uPlot, xs: number[], lines: Line[]): void {
  const { ctx } = plot;
  const radius = 2 * devicePixelRatio;
  ctx.save();
  for (const [i, { runs = [] }] of lines.entries()) {
    if (!plot.series[i + 1]?.show) continue;
    ctx.fillStyle = `${colour(series(i))}a0`;
    for (const [point, x] of xs.entries()) {
      const left = plot.valToPos(x, "x", true) + radius * (2 * i + 1 - lines.length);
      for (const run of runs[point] ?? []) {
        ctx.beginPath();
        ctx.arc(left, plot.valToPos(run, "y", true), radius, 0, 2 * Math.PI);
        ctx.fill();
      }
    }
  }
  ctx.restore();
}

/** The chart is as wide as its place, and its legend has the values under the pointer. */
export function lineChart(name: string, axis: Axis, lines: Line[], unit: Unit, marks: Mark[] = []): HTMLElement {
  const element = h("div", { class: "chart", role: "figure", "aria-label": name });
  const xs = axis.points.map((point) => point.x);
  const labels = axis.points.map((point) => point.label);
  const label = (x: number | null) => (x === null ? "" : (labels[xs.indexOf(x)] ?? ""));
  const logarithmic = axis.logarithmic ?? isLogarithmic(xs);
  const [first = 0, last = 0] = [xs[0], xs.at(-1)];
  const share = (x: number) =>
    logarithmic ? Math.log(x / first) / Math.log(last / first) : (x - first) / (last - first);
  const size = () => {
    const width = Math.max(200, element.clientWidth);
    return { width, height: Math.round(Math.max(220, Math.min(380, width / 2.2))) };
  };

  /** The points whose labels have room. */
  const splits = () => {
    const least = (room(labels) + 16) / (size().width - 100);
    const kept = [first];
    for (const x of xs) if (share(x) - share(kept.at(-1) ?? first) >= least) kept.push(x);
    return kept;
  };
  const plain = {
    stroke: () => colour("--quiet"),
    grid: { stroke: () => colour("--line"), width: 1 },
    ticks: { show: false },
    font: FONT,
    labelFont: FONT,
    gap: 8,
  };
  const highestRun = lines.flatMap((line) => line.runs?.flat() ?? []).reduce((a, b) => Math.max(a, b), 0);
  const edge = { class: "edge", width: 0, points: { show: false } };
  const plot = new uPlot(
    {
      ...size(),
      padding: [8, 8 + room(labels.slice(-1)) / 2, 0, 0],
      scales: {
        x: { time: false, distr: logarithmic ? 3 : 1, range: [first, last] },
        y: { range: (_, least, most) => [Math.min(0, least), 1.05 * (Math.max(most, highestRun) || 1)] },
      },
      axes: [
        {
          ...plain,
          size: 26,
          label: logarithmic ? `${axis.name}, logarithmic` : axis.name,
          labelSize: 18,
          splits,
          filter: (_, ticks) => ticks,
          values: (_, ticks) => ticks.map(label),
        },
        {
          ...plain,
          space: 44,
          ...(unit === "COUNT" &&
            lines.some(({ values }) => values.some((value) => (value ?? 0) >= 1)) && { incrs: WHOLE_STEPS }),
          label: `${QUANTITIES[unit]}, emulated`,
          labelSize: 18,
          values: (_, ticks) => ticks.map(tick(unit)),
          size: (_, ticks) => Math.max(48, 14 + room(ticks ?? [])),
        },
      ],
      cursor: { y: false, points: { show: false }, drag: { x: false, setScale: false } },
      legend: { markers: { width: 0, fill: (_, i) => `var(${series(i - 1)})` } },
      series: [
        { class: "across", label: axis.name, value: (_, x) => label(x) },
        ...lines.map<uPlot.Series>((line, i) => ({
          label: line.name,
          value: (_, y) => (y === null ? "" : figure(y, unit)),
          stroke: () => colour(series(i)),
          width: 2,
          points: { show: xs.length <= 40, size: 6, fill: () => colour(series(i)) },
        })),
        ...lines.flatMap(() => [edge, edge]),
      ],
      bands: lines.map((_, i) => ({
        series: [lines.length + 2 * i + 2, lines.length + 2 * i + 1],
        fill: () => `${colour(series(i))}28`,
      })),
      hooks: { draw: [(drawn) => drawMarks(drawn, marks), (drawn) => drawRuns(drawn, xs, lines)] },
    },
    [xs, ...lines.map((line) => line.values), ...lines.flatMap((line) => [line.low, line.high])],
    element,
  );
  for (const row of element.querySelectorAll<HTMLElement>(".edge")) row.hidden = true;
  element.addEventListener("theme", () => plot.redraw(false, true));
  const observer = new ResizeObserver(() => {
    if (element.isConnected) return plot.setSize(size());
    observer.disconnect();
    plot.destroy();
  });
  observer.observe(element);
  return element;
}
