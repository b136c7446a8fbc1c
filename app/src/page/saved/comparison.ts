/** What compare wrote: for each metric a bar per combination. */

import type { Change, Unit } from "../api";
import { bars, type Tone } from "../bars";
import { h } from "../dom";
import { figure, percent } from "../figures";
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
  spoken,
  tick,
  wide,
} from "./parts";

type Combination = {
  values: Record<string, string>;
  average: number | null;
  low: number | null;
  high: number | null;
  runs?: number[];
  difference: (Change & { adjustedP: number | null; differs?: boolean }) | null;
  /** Missing in the files of earlier releases, as is `differs`. */
  result?: string | null;
};

/** `better` is the sign of an improvement, or 0 if the metric has none. */
type Metric = { name: string; unit: Unit; better: number; combinations: Combination[] };

export type Comparison = {
  experiment: string;
  seeds: number;
  baseline: Record<string, string>;
  metrics: Metric[];
  failures: unknown[];
  /** Missing in the files of earlier releases. */
  headline?: string[];
  grades?: string[];
};

/** As in the findings of compare, smaller changes come last. */
const ALIKE = 0.01;

export function comparison({
  experiment,
  seeds,
  baseline,
  metrics,
  failures,
  headline,
  grades,
}: Comparison): HTMLElement[] {
  const isBaseline = (each: Combination) => assigned(each.values) === assigned(baseline);
  const base = (metric: Metric) => metric.combinations.find(isBaseline);
  const rise = (metric: Metric, each: Combination) => (each.average ?? 0) - (base(metric)?.average ?? 0);

  /** Earlier releases made no test against a baseline of 0, so there the interval of the mean decides. */
  const differs = (metric: Metric, each: Combination) =>
    each.difference
      ? (each.difference.differs ?? beyondChance(each))
      : !each.result && base(metric)?.high === 0 && (each.low ?? 0) > 0;
  const beyondChance = ({ difference }: Combination) =>
    difference &&
    !difference.withinLockError &&
    (difference.significant || (difference.deterministic && difference.relative !== 0));

  function verdict(metric: Metric, each: Combination): [Tone, string] {
    if (isBaseline(each)) return ["baseline", "baseline"];
    if (each.average === null) return ["unsure", "no value"];
    if (each.difference?.withinLockError) return ["unsure", "within lock error"];
    if (each.result && !each.difference) return ["unsure", each.result];
    if (!differs(metric, each) && beyondChance(each)) return ["unsure", "too small"];
    if (!differs(metric, each)) return ["unsure", rise(metric, each) === 0 ? "equal" : "not significant"];
    const gain = metric.better * rise(metric, each);
    if (gain === 0) return ["plain", rise(metric, each) > 0 ? "higher" : "lower"];
    return gain > 0 ? ["better", "better"] : ["worse", "worse"];
  }

  function sentence(): string {
    const [first] = metrics;
    if (first?.combinations.length === 1)
      return `Nothing was varied, and ${spoken(first.name)} is ${figure(first.combinations[0]?.average, first.unit)} on average.`;
    const found = metrics.flatMap((metric) => {
      const merit = (each: Combination) => metric.better * rise(metric, each) || Math.abs(rise(metric, each));
      const differing = metric.combinations.filter((each) => differs(metric, each));
      return differing.sort((a, b) => merit(b) - merit(a)).map((each) => ({ metric, each }));
    });
    const told = found.find(({ each }) => Math.abs(each.difference?.relative ?? 1) >= ALIKE) ?? found[0];
    if (!told && metrics.some((metric) => metric.combinations.some((each) => each.difference?.withinLockError)))
      return `The differences from the baseline, ${assigned(baseline)}, are within the error of the lock model.`;
    if (!told && metrics.some((metric) => metric.combinations.some(beyondChance)))
      return `No metric differs from the baseline, ${assigned(baseline)}, by enough to count.`;
    if (!told) return `No metric differs significantly from the baseline, ${assigned(baseline)}.`;
    const { metric, each } = told;
    const relative = each.difference?.relative;
    const own = Object.entries(each.values).filter(([key, value]) => baseline[key] !== value);
    const how =
      typeof relative === "number"
        ? `${percent(Math.abs(relative))} ${relative < 0 ? "lower" : "higher"} than in the baseline`
        : `${figure(each.average, metric.unit)} instead of 0`;
    const unproven = first && !found.some((one) => one.metric === first);
    const but = unproven ? `, but ${spoken(first.name)} does not differ significantly` : "";
    return `With ${assigned(Object.fromEntries(own))}, ${spoken(metric.name)} is ${how}${but}.`;
  }

  const short = distinct(Object.keys(baseline).map((key) => key.replace(/^.*\./, "")));
  const keys = (short.length === Object.keys(baseline).length ? short : Object.keys(baseline)).join(", ") || "setting";
  const label = (each: Combination) => Object.values(each.values).join(", ") || experiment;

  function card(metric: Metric, caption: HTMLElement | string): HTMLElement {
    const { name, unit, combinations } = metric;
    const rows = combinations.map((each) => {
      const [tone, word] = verdict(metric, each);
      return {
        label: label(each),
        value: each.average,
        // version 0.1 wrote intervals that reach below 0
        low: each.low === null ? null : Math.max(0, each.low),
        high: each.high ?? Infinity,
        runs: each.runs,
        tone,
        cells: [
          figure(each.average, unit),
          isBaseline(each) ? "" : change(each.difference?.relative),
          h("span", { class: "verdict" }, word),
          ...(grades ? [gradeCell(each.difference?.grade)] : []),
        ],
      };
    });
    const heads = [
      keys,
      "mean with its 95 % confidence interval",
      "mean",
      "change",
      "result",
      ...(grades ? ["grade"] : []),
    ];
    return panel(
      term(name),
      caption,
      bars(name, rows, { format: tick(unit), counts: unit === "COUNT", heads, reference: base(metric)?.average }),
      behind(
        `${name} in full`,
        [keys, "mean", "95 % CI", "change", "95 % CI of the change", "adjusted p"],
        combinations.map(({ difference, ...each }, i) => [
          rows[i]?.label ?? "",
          figure(each.average, unit),
          range(figure(each.low, unit), figure(each.high, unit)),
          change(difference?.relative),
          range(change(difference?.low), change(difference?.high)),
          difference?.deterministic ? "deterministic" : pValue(difference?.adjustedP),
        ]),
      ),
    );
  }

  const isEqual = ({ combinations }: Metric) =>
    combinations.length > 1 && combinations.every((each) => each.average === combinations[0]?.average);
  const [first, ...others] = metrics;
  const equal = others.filter(isEqual);
  const marks = legend(
    ["reference", "baseline"],
    ["interval", "95 % confidence interval"],
    ["run", "single run"],
    ["better", "significantly better"],
    ["worse", "significantly worse"],
    ["unsure", "not significant"],
  );
  const failed = failures.length ? `${counted(failures.length, "run")} failed` : "";
  const basis = [experiment, counted(seeds, "seed"), assigned(baseline) && `baseline ${assigned(baseline)}`, failed];
  const same = equal.map(({ name, unit, combinations }) =>
    h("span", { class: "chip" }, term(name), h("b", {}, figure(combinations[0]?.average, unit))),
  );
  return [
    answer(headline?.join(" ") || sentence(), basis.filter(Boolean).join(" · "), notes(grades ?? [])),
    ...(first ? [wide(card(first, marks))] : []),
    ...others.filter((metric) => !isEqual(metric)).map((metric) => card(metric, "")),
    ...(same.length ? [wide(panel("Equal in all combinations", "", h("div", { class: "row" }, ...same)))] : []),
  ];
}
