/** Finished work, from the files that the commands wrote. */

import type { Metric, Summary, Unit } from "../api";
import { Chart } from "../chart";
import { h, series, table } from "../dom";
import { figure, number, percent, signed } from "../figures";
import type { Link } from "../link";
import { card, explained, term } from "../terms";
import { changeCells, changeHeads } from "../versus";
import { type Sweep, showSweep } from "./sweep";

type Point = { x: number; label: string; average: number | null; low: number | null; high: number | null };
type Curve = {
  title: string;
  x: string;
  xUnit: string;
  metric: string;
  unit: Unit;
  seeds: number;
  lines: { name: string; points: Point[] }[];
  crossovers: { lowerBefore: string; lowerAfter: string; x: number }[];
};
type Comparison = { experiment: string; seeds: number; metrics: Metric[]; failures: unknown[] };
type Cell = { row: string; column: string; published: number; emulated: number; relativeError: number; role: string };
type Reproduction = {
  name: string;
  scale: number;
  cells: Cell[];
  medianPredictedError: number | null;
  description?: string;
  style?: { title: string; rows: string; values: string; lines: boolean };
};

export type Work =
  | { kind: "run"; content: Summary }
  | { kind: "sweep"; content: Sweep }
  | { kind: "curve"; content: Curve }
  | { kind: "comparison"; content: Comparison }
  | { kind: "reproduction"; content: Reproduction };

const lead = (sentence: string) => h("p", { class: "whole" }, ...explained(sentence));

function showCurve(curve: Curve, place: HTMLElement): void {
  const across = curve.xUnit ? `${curve.x} (${curve.xUnit})` : curve.x;
  const labels = new Map(curve.lines.flatMap((line) => line.points.map((point) => [point.x, point.label] as const)));
  const xs = [...labels.keys()].sort((a, b) => a - b);
  const lines = curve.lines.map(({ name, points }, i) => {
    const values = (key: "average" | "low" | "high") =>
      xs.map((x) => points.find((point) => point.x === x)?.[key] ?? null);
    return {
      name: name === "as it is" ? "unchanged" : name,
      colour: series(i),
      values: values("average"),
      low: values("low"),
      high: values("high"),
    };
  });
  const chart = new Chart(
    curve.title,
    across,
    (x) => labels.get(x) ?? number(x),
    (y) => figure(y, curve.unit),
  );
  place.append(
    card(
      curve.title,
      `Each line shows the mean of ${curve.metric} over ${curve.seeds} seeds. The shaded area is its 95 % confidence interval.`,
      chart.element,
      ...curve.crossovers.map((each) =>
        h(
          "p",
          {},
          `The lines cross where ${across} is ${number(each.x)}. Below that, “${each.lowerBefore}” is lower. Above it, “${each.lowerAfter}” is lower.`,
        ),
      ),
    ),
    card(
      term(curve.metric),
      "The table lists the values plotted in the chart.",
      table(
        "Points",
        [across, ...lines.map((line) => line.name)],
        xs.map((x, i) => [labels.get(x) ?? "", ...lines.map((line) => figure(line.values[i], curve.unit))]),
      ),
    ),
  );
  chart.show(
    xs,
    lines.map((line) => ({ ...line, band: [line.low, line.high] })),
  );
}

function showComparison({ experiment, seeds, metrics, failures }: Comparison, place: HTMLElement): void {
  place.append(
    lead(
      `The experiment “${experiment}” ran with ${seeds} seeds per setting. ${failures.length ? "Some runs" : "No runs"} failed. Differences are relative to the baseline, which is the row with dashes.`,
    ),
  );
  for (const { name, unit, combinations } of metrics) {
    const rows = combinations.map((each) => [
      Object.values(each.values).join(", "),
      figure(each.average, unit),
      ...changeCells(each.difference),
    ]);
    place.append(
      card(
        term(name),
        "",
        table(
          name,
          [Object.keys(combinations[0]?.values ?? {}).join(", ") || "setting", term("mean"), ...changeHeads()],
          rows,
        ),
      ),
    );
  }
}

function showReproduction(
  { name, scale, cells, medianPredictedError, description, style }: Reproduction,
  place: HTMLElement,
): void {
  place.append(
    lead(
      `${description ?? name}. Emulated at ${scale === 1 ? "full size" : `1/${scale} of its size`}.${typeof medianPredictedError === "number" ? ` The median error of the predicted cells is ${percent(medianPredictedError)}.` : ""} A cell is marked calibrated if a parameter was fitted to it.`,
    ),
  );
  for (const column of new Set(cells.map((cell) => cell.column))) {
    const own = cells.filter((cell) => cell.column === column);
    const brief = own.every((cell) => cell.row.length <= 4);
    const chart = new Chart(column, style?.rows ?? "row", (i) => (brief ? (own[i]?.row ?? "") : `${i + 1}`), number);
    const rows = own.map((cell, i) => [
      brief ? cell.row : `${i + 1}. ${cell.row}`,
      number(cell.published),
      number(cell.emulated),
      signed(cell.relativeError),
      cell.role,
    ]);
    place.append(
      card(
        `${style?.title ?? "Column"}: ${column}`,
        `This is the column “${column}” of the published table${style ? `: ${style.values} by ${style.rows}` : ""}.`,
        chart.element,
        table(
          column,
          ["row", "published", "emulated", "error", "role"].map((word) => term(word)),
          rows,
        ),
      ),
    );
    chart.show(
      [...own.keys()],
      (["published", "emulated"] as const).map((key, i) => ({
        name: key,
        colour: series(i),
        dashed: i === 0,
        dots: !style?.lines,
        values: own.map((cell) => cell[key]),
      })),
    );
  }
}

export function showWork(work: Work, place: HTMLElement, link: Link): void {
  if (work.kind === "sweep") showSweep(work.content, place, link);
  else if (work.kind === "curve") showCurve(work.content, place);
  else if (work.kind === "comparison") showComparison(work.content, place);
  else if (work.kind === "reproduction") showReproduction(work.content, place);
}
