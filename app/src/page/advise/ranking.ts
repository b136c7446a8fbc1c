/** The candidates of an answer as bars. */

import { type Bar, bars } from "../bars";
import { h } from "../dom";
import { mebibytes, signed } from "../figures";
import { card } from "./parts";
import type { Answered, Candidate, Shift, Verdict } from "./types";

const whole = (share: number) => `${Number((100 * share).toPrecision(3))}\u00a0%`;
const fine = (share: number | null) => (share === null ? "killed" : `${(100 * share).toFixed(2)}\u00a0%`);

export const interval = ({ low, high }: Shift) =>
  high - low < 1e-9 ? "all seeds agree" : `${signed(low).replace("\u00a0%", "")} to ${signed(high)}`;

function bar({ settings, role, reference, shift, tie, killed }: Candidate): Bar {
  const label = h(
    "span",
    { class: "candidate" },
    h("span", {}, settings),
    " ",
    ...(role === "current" ? [] : [h("span", { class: role === "recommended" ? "chip chosen" : "chip" }, role), " "]),
    ...(tie ? [h("span", { class: "chip tie", title: `The difference is ${tie}.` }, "tie"), " "] : []),
    ...(killed.length > 0 ? [h("span", { class: "chip kills" }, `${killed.join(", ")} killed`)] : []),
  );
  if (!shift) return { label, value: null, cells: ["–", "–"] };
  return {
    label,
    value: 1 + shift.change,
    low: 1 + shift.low,
    high: 1 + shift.high,
    cells: reference ? ["reference", "–"] : [signed(shift.change), interval(shift)],
    tone: role === "recommended" ? "better" : tie ? "unsure" : role === "current" ? "baseline" : "plain",
  };
}

/** Every limit that the goal `small` has tried, against its bound. */
function limits({ sizes }: Verdict, bound: number): HTMLElement {
  const rows = sizes.map(({ bytes, some, addedWait }): Bar => {
    const value = some === null || addedWait === null ? null : Math.max(some, addedWait);
    const tone = value !== null && value <= bound ? "better" : "worse";
    return { label: mebibytes(bytes / 2 ** 20), value, cells: [fine(some), fine(addedWait)], tone };
  });
  const heads = ["memory.high", "The larger of both", "Pressure", "Added wait"];
  return card(
    "Limits that were tried",
    h("p", { class: "hint" }, `The larger of pressure and added wait, with one seed. The dashed line is the bound.`),
    bars("Limits", rows, { format: whole, heads, reference: bound }),
  );
}

export function ranking({ candidates, indifference }: Answered, verdict: Verdict): HTMLElement[] {
  const { goal, sizes, seeds } = verdict;
  if (goal.maxPressure !== null) return sizes.length > 0 ? [limits(verdict, goal.maxPressure)] : [];
  if (candidates.length < 2) return [];
  const fast = goal.name === "fast";
  const measure = fast ? "Elapsed time" : "Wait time";
  const against = verdict.set.length > 0 ? "the recommendation" : "the current settings";
  const band = `${fast ? "model error" : "smallest gain that counts"}, ±${Math.round(100 * goal.minimumGain)}\u00a0%`;
  const timed = candidates.some((each) => each.shift);
  return [
    card(
      "Candidates",
      h(
        "p",
        { class: "hint" },
        timed
          ? `${measure} as a share of that with ${against}, over ${seeds} seeds. The shaded band is the ${band}.`
          : "A kill leaves no times to compare.",
      ),
      bars("Candidates", candidates.map(bar), {
        format: whole,
        heads: ["Settings", measure, "Difference", "95\u00a0% CI"],
        ...(timed && { reference: 1, band: [1 - goal.minimumGain, 1 + goal.minimumGain] }),
      }),
      ...[...candidates.map((each) => each.objections), ...indifference]
        .filter((line) => line !== "")
        .map((line) => h("p", { class: "hint" }, line)),
    ),
  ];
}
