/** What curve wrote: lines with their confidence intervals and crossovers. */

import type { Grade, Unit } from "../api";
import { bars } from "../bars";
import { table } from "../dom";
import { figure, number } from "../figures";
import { gradeSuffix } from "../grade";
import { isVersion } from "./axes";
import { type Line, lineChart } from "./chart";
import { answer, counted, legend, notes, panel, spoken, tick, wide } from "./parts";

type Point = {
  x: number;
  label: string;
  average: number | null;
  low: number | null;
  high: number | null;
  runsWithKill?: number;
  runs?: number[];
  outcomes?: { fast: Outcome; slow: Outcome } | null;
};

type Outcome = { runs: number; medianNanos: number };

type Lead = {
  line: string;
  highest: boolean;
  from: string;
  to: string;
  small: boolean;
  wins: number;
  notSignificantAt: string[];
  grade?: Grade | null;
};

export type Curve = {
  title: string;
  experiment: string;
  x: string;
  xUnit: string;
  xLogarithmic?: boolean;
  metric: string;
  unit: Unit;
  seeds: number;
  lines: { name: string; points: Point[]; course?: { endsDiffer: boolean } }[];
  leads?: Lead[];
  notes?: string[];
  grades?: string[];
  crossovers: { lowerBefore: string; lowerAfter: string; x: number; from: number; to: number }[];
  failedRuns: number;
};

const named = (line: string) => (line === "as it is" ? "unchanged" : line);

export function curve({
  title,
  experiment,
  x,
  xUnit,
  metric,
  unit,
  seeds,
  crossovers,
  ...saved
}: Curve): HTMLElement[] {
  const all = saved.lines.flatMap((line) => line.points);
  const points = [...new Map(all.map((point) => [point.x, point])).values()].sort((a, b) => a.x - b.x);
  const lines = saved.lines.map<Line>((line) => {
    const own = points.map((point) => line.points.find((each) => each.x === point.x));
    return {
      name: named(line.name),
      values: own.map((point) => point?.average ?? null),
      // version 0.1 wrote intervals that reach below 0
      low: own.map((point) => (typeof point?.low === "number" ? Math.max(0, point.low) : null)),
      high: own.map((point) => point?.high ?? null),
      runs: own.map((point) => point?.runs ?? []),
    };
  });
  const place = (at: number) => `${number(at)}${xUnit && ` ${xUnit}`}`;
  const crossings = crossovers.map(
    (each) =>
      `Up to ${x} = ${place(each.x)}, ${spoken(metric)} is lower with “${named(each.lowerBefore)}”; above that, with “${named(each.lowerAfter)}”.`,
  );

  const leads = (saved.leads ?? []).flatMap(({ line, highest, from, to, small, wins, notSignificantAt, grade }) => {
    const open = notSignificantAt.join(", ");
    const how = `${open && `, in all ${wins} paired runs`}${small ? ", but by too little to count" : ""}`;
    return [
      `At ${x} = ${from === to ? from : `${from} to ${to}`}, ${spoken(metric)} is ${highest ? "highest" : "lowest"} with “${named(line)}”${how}${gradeSuffix(grade)}.`,
      ...(open ? [`Taken alone, the lead at ${open} is not significant with ${counted(seeds, "seed")}.`] : []),
    ];
  });
  const group = ({ runs, medianNanos }: Outcome) => `${figure(medianNanos, unit)} in ${counted(runs, "run")}`;
  const split = saved.lines.flatMap(({ name, points }) =>
    points.flatMap(({ label, outcomes }) =>
      outcomes
        ? `At ${x} = ${label}, “${named(name)}” has two outcomes: ${group(outcomes.fast)} and ${group(outcomes.slow)}.`
        : [],
    ),
  );

  /** Curves up to version 0.3 store no tests. There, a difference needs confidence intervals that are apart. */
  function sentence(): string {
    const isBelow = (one: Line, i: number, other: Line, j: number) =>
      (one.high?.[i] ?? Infinity) < (other.low?.[j] ?? -Infinity);
    const known = points.flatMap((_, i) => (lines.some((line) => line.values[i] !== null) ? i : []));
    const [[first], last, [only]] = [known, known.at(-1), lines];
    if (first === undefined || last === undefined || !only) return "No run produced a result.";
    if (lines.length === 1) {
      const span = `From ${x} = ${points[first]?.label} to ${points[last]?.label}`;
      const [from, to] = [first, last].map((i) => figure(only.values[i], unit));
      return (saved.lines[0]?.course?.endsDiffer ??
        (isBelow(only, first, only, last) || isBelow(only, last, only, first)))
        ? `${span}, ${spoken(metric)} goes from ${from} to ${to}.`
        : `${span}, ${spoken(metric)} shows no clear change between the two ends.`;
    }
    if (saved.leads) return "No line is significantly ahead at any point.";
    const lowest = lines.find((line) =>
      known.every((i) =>
        lines.every((other) => other === line || other.values[i] === null || isBelow(line, i, other, i)),
      ),
    );
    return lowest
      ? `At every point, ${spoken(metric)} is lowest with “${lowest.name}”.`
      : "The lines do not cross significantly, and no line is clearly the lowest at every point.";
  }

  const axis = { name: xUnit ? `${x} (${xUnit})` : x, logarithmic: saved.xLogarithmic, points };
  const marks = crossovers.map((each) => ({
    ...each,
    label: `crossover at ${place(each.x)} (${number(each.from)} to ${number(each.to)})`,
  }));
  const rows = points.flatMap((point, i) =>
    lines.map(({ name, values, low, high, runs }) => ({
      label: lines.length > 1 ? `${point.label}, ${name}` : point.label,
      value: values[i] ?? null,
      low: low[i],
      high: high[i],
      runs: runs?.[i],
      cells: [figure(values[i], unit)],
    })),
  );
  const kills = all.reduce((runs, point) => runs + (point.runsWithKill ?? 0), 0);
  const basis = [
    experiment,
    counted(seeds, "seed"),
    saved.failedRuns && `${counted(saved.failedRuns, "run")} failed`,
    kills && `${counted(kills, "run")} with a kill`,
  ];
  const [headline = sentence(), ...more] = [...crossings, ...leads];
  const remarks = [...more, ...split, ...(saved.notes ?? []), ...(saved.grades ?? [])];
  return [
    answer(headline, basis.filter(Boolean).join(" · "), notes(remarks)),
    wide(
      panel(
        title,
        legend([isVersion(x) ? "interval" : "band", `95 % confidence interval of ${metric}`], ["run", "single run"]),
        isVersion(x)
          ? bars(title, rows, {
              format: tick(unit),
              counts: unit === "COUNT",
              heads: [x, "mean with its 95 % confidence interval", "mean"],
            })
          : lineChart(title, axis, lines, unit, marks),
      ),
    ),
    panel(
      "Points",
      `mean of ${metric}`,
      table(
        "Points",
        [axis.name, ...lines.map((line) => line.name)],
        points.map(({ label }, i) => [label, ...lines.map((line) => figure(line.values[i], unit))]),
      ),
    ),
  ];
}
