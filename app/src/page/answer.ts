import type { Cure, Finished, Judged, Metric, Setting } from "./api";
import { captureDetails } from "./capture";
import { doSameWork, haveSameSpan, ofKills, ofTimes, WHOLE_RUN } from "./contrast";
import { button, type Child, h, Status } from "./dom";
import { labelOfSource } from "./editor/texts";
import { count, elapsed, percent, signed } from "./figures";
import type { Runner } from "./run";
import { labelOf } from "./settings";
import { term } from "./terms";
import { SHOW_START, type ShowStart, worstCollapse } from "./timeline/collapse";

/** A setting that differs from the experiment's, or from that of run A. */
export type Difference = { setting: Setting; before: string; undo: () => void };

/** What five seeds of two runs gave, or why they could not be run. */
export type Tested = { judged?: Judged; failure?: string; retry?: () => void };

const points = (a: number, b: number) => `${b > a ? "+" : ""}${(100 * (b - a)).toFixed(1)}\u00a0points`;
function relative(a: number, b: number): string {
  if (a === 0) return "more";
  return b >= 3 * a ? `${(b / a).toFixed(1)}×` : signed(b / a - 1);
}

/** The headline numbers. For each of them, lower is better. */
const NUMBERS = [
  {
    key: "elapsedNanos",
    metric: WHOLE_RUN,
    label: "Elapsed time",
    format: elapsed,
    change: relative,
    meaning: "The emulated time from the start of the measured phase until the last task has finished.",
  },
  {
    key: "majorFaults",
    metric: "pgmajfault",
    label: "Major faults",
    format: (faults: number) => count(Math.round(faults)),
    change: relative,
    meaning: "Page faults that had to read their page from swap or from a file (pgmajfault).",
  },
  {
    key: "pressure",
    metric: "pressure",
    label: "Memory pressure",
    format: percent,
    change: points,
    meaning: "The share of the time in which at least one task was stalled for lack of memory (PSI some).",
  },
  {
    key: "kills",
    metric: "kills",
    label: "Kills",
    format: count,
    change: (a: number, b: number) => `${b > a ? "+" : ""}${b - a}`,
    meaning: "Processes that the OOM killer, a daemon or SIGBUS killed.",
  },
] as const;

/** Names what sets run B apart, if that is one thing. */
function cause(a: Runner, b: Runner, differences: Difference[]): string {
  const [only, second] = differences;
  if (a.parameters.source !== b.parameters.source) return ` (${labelOfSource(b.parameters.source ?? "")})`;
  return only && !second ? ` (${only.setting.label}: ${labelOf(only.setting).replace(/ \(.*/, "")})` : "";
}

function compared(a: Finished, b: Finished, cause: string, { judged, failure }: Tested): [string, string?] {
  if (a.experiment === b.experiment)
    return ["Both runs have the same settings. Change a setting of run B to compare them."];
  if (a.headline.kills + b.headline.kills > 0) return [ofKills(a, b, cause)];
  if (failure) return [`Run B${cause} could not be compared with run A.`];
  return judged ? ofTimes(a, b, cause, judged) : [`Comparing run B${cause} with run A over five seeds ...`];
}

function doubt(runs: Runner[]): string {
  const faithful = runs.flatMap((run) => run.finished?.summary.evidence?.replays ?? []).every((each) => each.faithful);
  return [
    ...(faithful ? [] : ["Do not trust this prediction, because the replay of the captured settings is not faithful."]),
    ...runs.flatMap(({ name, finished }) => (finished?.heuristicNote ? `Run ${name}: ${finished.heuristicNote}` : [])),
  ].join("\n");
}

/** The headline and its numbers, on top of the page. */
export class Answer {
  private readonly sentence = h("h2", { "aria-live": "polite" });
  private readonly more = h("p", { class: "more" });
  private readonly capture = h("div", { class: "capture" });
  private readonly changes = h("div", { class: "row" });
  private readonly numbers = h("dl", { class: "numbers" });
  private readonly evidence = h("p", { class: "hint" });
  private readonly failure = new Status();
  private readonly basis = new Status();

  readonly element = h(
    "section",
    { class: "card answer", "aria-label": "Answer" },
    this.sentence,
    this.more,
    this.capture,
    this.failure.element,
    this.changes,
    this.numbers,
    this.evidence,
  );
  private shown: unknown[] = [];

  constructor(
    private readonly showStart: ShowStart,
    private readonly tryCure: (cure: Cure) => void,
    private readonly retry: () => void,
    nextStep: HTMLElement,
  ) {
    this.numbers.before(nextStep);
  }

  show(runs: Runner[], differences: Difference[], tested: Tested): void {
    const inputs = [differences, tested, ...runs.flatMap((run) => [run.finished, run.failure, run.parameters])];
    if (inputs.length === this.shown.length && inputs.every((input, i) => input === this.shown[i])) return;
    this.shown = inputs;
    const [a, b] = runs;
    const failed = runs.find((run) => run.failure);
    const all = runs.flatMap((run) => run.finished ?? []);
    const [first, second] = all.length === runs.length ? all : [];
    const idle = differences.flatMap(({ setting }) => (setting.idle ? h("p", { class: "idle" }, setting.idle) : []));
    if (failed?.failure) this.failure.fail(failed.failure, this.retry);
    else if (tested.failure && tested.retry) this.failure.fail(tested.failure, tested.retry);
    else this.failure.say("");
    this.numbers.hidden = failed !== undefined;
    const collapse = a && !b && worstCollapse(a);
    const start = collapse ? [button(SHOW_START, () => this.showStart(a, collapse), { class: "primary" })] : [];
    const single = b ? undefined : first;
    const cures = (single?.cures ?? []).map((cure) =>
      button(cure.label, () => this.tryCure(cure), { class: "primary" }),
    );
    if (first || failed) this.more.textContent = single?.headlineSentences.slice(1).join("\n") ?? doubt(runs);
    this.capture.replaceChildren(...(single?.summary.capture ? captureDetails(single.summary.capture) : []));
    this.changes.replaceChildren(
      ...start,
      ...cures,
      ...differences.map(chip),
      ...idle,
      ...(b ? [this.basis.element] : []),
    );
    for (const part of [this.sentence, this.more, this.numbers]) part.classList.toggle("stale", !failed && !first);
    const [sentence, basis] =
      a && b && first && second
        ? compared(first, second, cause(a, b, differences), tested)
        : [first?.headlineSentences[0]];
    this.basis.say(basis ?? "");
    if (failed)
      this.sentence.textContent = b ? `Run ${failed.name} could not be run.` : "The experiment could not be run.";
    else if (sentence) this.sentence.textContent = sentence;
    else this.sentence.textContent ||= "Running ...";
    const lines = [...new Set(runs.flatMap((run) => run.finished?.summary.evidence?.line ?? []))];
    const means = second && tested.judged?.metrics;
    const seeds = !first ? "" : means ? "These are means of five seeds. " : "These are the figures of one seed. ";
    if (first || failed)
      this.evidence.textContent =
        seeds + (lines.length > 1 ? `Run A: ${lines[0]} Run B: ${lines[1]}` : (lines[0] ?? ""));
    if (first || !this.numbers.firstChild) this.numbers.replaceChildren(...tiles(first, second, means));
  }
}

function chip({ setting, before, undo }: Difference): HTMLElement {
  const text = `${setting.label}: ${before} → ${labelOf(setting)}`;
  return button(text, undo, { class: "chip", title: "Undo this change", "aria-label": `Undo ${text}` });
}

/** The two sides of a number over five seeds. */
const sides = (metrics: Metric[], metric: string) => metrics.find(({ name }) => name === metric)?.combinations ?? [];

/** The numbers are the means of five seeds once there are any. A change is shown only if it counts, and a 0 in all runs not at all. */
function tiles(first?: Finished, second?: Finished, metrics: Metric[] = []): HTMLElement[] {
  const values = ({ key, metric }: (typeof NUMBERS)[number]) =>
    [first, second].map((run, i) => run && (sides(metrics, metric)[i]?.average ?? run.headline[key]));
  const used = NUMBERS.filter((each) =>
    first
      ? values(each).some((value) => value !== undefined && each.format(value) !== each.format(0))
      : each.key === "majorFaults",
  );
  return [...new Set([NUMBERS[0], ...used])].map((each) => {
    const { metric, label, meaning, format, change } = each;
    const [a, b] = values(each);
    const now = b ?? a;
    const parts: Child[] = [h("b", {}, now === undefined ? "–" : format(now))];
    if (a !== undefined && b !== undefined && first && second) {
      const same = format(a) === format(b);
      const comparable = (metric === WHOLE_RUN ? haveSameSpan : doSameWork)(first, second);
      if (!same && comparable && sides(metrics, metric)[1]?.difference?.differs)
        parts.push(h("span", { class: b < a ? "better" : "worse" }, change(a, b)));
      parts.push(h("small", {}, same ? "same as A" : `A: ${format(a)}`));
    }
    return h("div", {}, h("dt", {}, term(label, meaning)), h("dd", {}, ...parts));
  });
}
