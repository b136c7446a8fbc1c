/** What compare wrote for base against patched: a forest plot of the change in each workload. */

import type { Grade, Unit } from "../api";
import { bars, type Tone } from "../bars";
import { h } from "../dom";
import { figure, number } from "../figures";
import { gradeCell } from "../grade";
import { term } from "../terms";
import {
  answer,
  assigned,
  behind,
  change,
  counted,
  distinct,
  legend,
  notes,
  panel,
  pValue,
  range,
  wide,
} from "./parts";

type Row = {
  workload: string;
  variant: number;
  measure: string;
  metric: string;
  unit: Unit;
  base: number | null;
  patched: number | null;
  change: number | null;
  low: number | null;
  high: number | null;
  adjustedP: number | null;
  result: string;
  regression: boolean;
  note: string;
  changes?: number[];
  grade?: Grade | null;
  /** The sign of an improvement, or 0 if the metric has none. */
  better: number;
};

export type Suite = {
  seeds: number;
  base: Record<string, string>;
  variants: Record<string, string>[];
  rows: Row[];
  /** Missing in the files of earlier releases. */
  headline?: string[];
  grades?: string[];
  league?: unknown;
};

function tone({ regression, result }: Row): Tone {
  if (regression) return "worse";
  if (["faster", "better", "avoids OOM kill", "avoids kill"].includes(result)) return "better";
  return ["higher", "lower"].includes(result) ? "plain" : "unsure";
}

export function suite({ seeds, base, variants, rows, headline, grades }: Suite): HTMLElement[] {
  /** A variant is named by the settings that tell it from the others. */
  const variant = (row: Row) =>
    assigned(
      Object.fromEntries(
        Object.entries(variants[row.variant] ?? {}).filter(([key, value]) =>
          variants.some((other) => other[key] !== value),
        ),
      ),
    );
  const label = (row: Row) => [row.workload, variant(row)].filter(Boolean).join(", ");
  const some = (wanted: Tone, noun: string) => {
    const many = rows.filter((row) => tone(row) === wanted).length;
    return many ? counted(many, noun) : `no ${noun}`;
  };
  const [largest] = rows
    .filter((row) => tone(row) !== "unsure" && row.change !== null)
    .sort((a, b) => Math.abs(b.change ?? 0) - Math.abs(a.change ?? 0));
  const subject = variants.length === 1 ? `${assigned(variants[0] ?? {}) || "The patch"} gives` : "The variants give";
  const workloads = counted(distinct(rows.map((row) => row.workload)).length, "workload");
  const unsure = rows.filter((row) => ["inconclusive", "too few seeds"].includes(row.result));
  const open = unsure.length;
  const loss = (row: Row) => -row.better * (row.change ?? Number.MAX_VALUE);
  const [worst] = unsure.filter((row) => loss(row) > 0).sort((a, b) => loss(b) - loss(a));
  const risk = worst
    ? ` The largest inconclusive loss is ${worst.change === null ? "a rise from 0 of" : change(worst.change)} ${worst.measure} in ${label(worst)}.`
    : "";
  const most = largest
    ? `; the largest change is ${change(largest.change)} ${largest.measure} in ${label(largest)}`
    : "";
  const undecided = open ? `, and ${counted(open, "result")} ${open === 1 ? "needs" : "need"} more seeds` : "";

  function card(measure: string): HTMLElement {
    const own = rows.filter((row) => row.measure === measure);
    const marks = own.map((row) => ({
      label: label(row),
      value: row.change,
      low: row.low,
      high: row.high,
      runs: row.changes,
      tone: tone(row),
      cells: [
        figure(row.base, row.unit),
        figure(row.patched, row.unit),
        change(row.change),
        h("span", { class: "verdict" }, row.result.replace("within model error", "too small")),
        ...(grades ? [gradeCell(row.grade)] : []),
      ],
    }));
    return panel(
      measure === "time" ? "Change of the elapsed time" : h("span", {}, "Change of ", term(measure)),
      legend(
        ["interval", "95 % confidence interval"],
        ["run", "single seed"],
        ["better", "improvement"],
        ["worse", "regression"],
      ),
      bars(measure, marks, {
        format: (share) => `${number(1 + share)}×`,
        heads: [
          "workload",
          "ratio to the base with its 95 % confidence interval, on a logarithmic scale",
          "base",
          "patched",
          "change",
          "result",
          ...(grades ? ["grade"] : []),
        ],
        dots: true,
        ratios: true,
      }),
      notes(own.filter((row) => row.note).map((row) => `${label(row)}: ${row.note}`)),
      behind(
        `${measure} in full`,
        ["workload", "metric", "change", "95 % CI", "adjusted p"],
        own.map((row) => [
          label(row),
          row.metric,
          change(row.change),
          range(change(row.low), change(row.high)),
          pValue(row.adjustedP),
        ]),
      ),
    );
  }

  return [
    answer(
      headline?.join(" ") ||
        `${subject} ${some("better", "improvement")} and ${some("worse", "regression")} in ${workloads}${undecided}${most}.${risk}`,
      `${counted(seeds, "seed")} · base ${assigned(base) || "unchanged"} · patched ${variants.map(assigned).join("; ")}`,
      notes(grades ?? []),
    ),
    ...distinct(rows.map((row) => row.measure)).map((measure) => wide(card(measure))),
  ];
}
