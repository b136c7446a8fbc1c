import type { Tested } from "./answer";
import { type Change, type Finished, type Judged, job, Latest, type Parameters } from "./api";
import { WHOLE_RUN } from "./contrast";
import { button, h, Status, save, table } from "./dom";
import { figure, signed } from "./figures";
import { gradeSuffix } from "./grade";
import { paired, type Run } from "./run";
import type { Pane } from "./tabs";
import { term } from "./terms";

const SIGNIFICANT =
  "A difference is significant if random variation alone would produce one this large less than 5 % of the time (p < 0.05). If it is not, either there is no difference or more seeds are needed to detect it.";

const MOST_TASKS = 8;

export const changeHeads = () => [term("difference"), term("significant?", SIGNIFICANT), term("95 % CI")];

function significance(change: Change): string {
  if (change.withinLockError) return "within lock error";
  if (change.significant) return "yes";
  if (change.low === 0 && change.high === 0) return "equal";
  return change.deterministic ? "deterministic" : "no";
}

export function changeCells(change: Change | null | undefined): string[] {
  const share = (value: number | null) => (value === null ? "-" : signed(value));
  return change
    ? [
        share(change.relative) + gradeSuffix(change.grade),
        significance(change),
        change.low === null ? "-" : `${share(change.low)} to ${share(change.high)}`,
      ]
    : ["-", "-", "-"];
}

/** A process, a device or the like that only one of two runs has is one row, not one for each of its keys. */
function differences(a: Finished, b: Finished): string[][] {
  const rows = new Map<string, string[]>();
  const whole = (key: string) => key.split(".", 2).join(".");
  const parts = [a, b].map((run) => new Set(Object.keys(run.settings).map(whole)));
  for (const key of Object.keys({ ...a.settings, ...b.settings }).sort()) {
    const has = parts.map((each) => each.has(whole(key)));
    if (has.includes(false) && key !== whole(key))
      rows.set(
        whole(key),
        has.map((there) => (there ? "present" : "-")),
      );
    else if (a.settings[key] !== b.settings[key]) rows.set(key, [a.settings[key] ?? "-", b.settings[key] ?? "-"]);
  }
  return [...rows].map(([key, values]) => [key, ...values]);
}

/** What differs between the two runs, and whether that is more than chance. */
export class Versus implements Pane {
  readonly name = "A against B";
  readonly element = h("div", { class: "pair versus" });
  private readonly seeds = new Latest((failure, retry) => this.tell({ failure, retry }));
  private readonly status = new Status();
  private readonly saving = new Latest(this.status.fail);
  private shown: (Finished | undefined)[] = [];

  /** The result for the runs that were shown last. */
  tested: Tested = {};

  constructor(private readonly changed: () => void) {}

  private tell(tested: Tested): void {
    this.tested = tested;
    this.changed();
  }

  show([a, b]: Run[]): boolean {
    if (this.shown[0] !== a?.finished || this.shown[1] !== b?.finished) {
      this.shown = [a?.finished, b?.finished];
      this.seeds.stop();
      this.saving.stop();
      this.status.say("");
      this.tested = {};
      this.element.replaceChildren();
      const settings = a?.finished && b?.finished ? differences(a.finished, b.finished) : [];
      if (a && b && settings.length > 0) this.compare(a, b, settings);
    }
    return this.element.firstChild !== null;
  }

  private compare(a: Run, b: Run, settings: string[][]): void {
    this.element.append(table("Settings that differ", ["setting", "A", "B"], settings));
    // A run with a kill does less work, so its figures cannot be compared.
    if ([a, b].some((run) => run.finished?.headline.kills)) return;
    this.seeds.begin(async (signal) => {
      const both = paired(a, b);
      const judged = await job<Judged>("versus", both, signal);
      const { metrics } = judged;
      const ofTasks = metrics.filter(({ name }) => name.startsWith("tasks."));
      const listed = metrics.filter((metric) => ofTasks.length <= MOST_TASKS || !metric.name.startsWith("tasks."));
      const rows = listed.map(({ name, unit, combinations }) => [
        name === WHOLE_RUN ? "elapsed time" : term(name.replace(/^tasks\.(.*)\.virtualNanos$/, "$1: time")),
        ...combinations.map((run) => figure(run.average, unit)),
        ...changeCells(combinations[1]?.difference),
      ]);
      this.element.prepend(table("Means of five seeds", ["mean of five seeds", "A", "B", ...changeHeads()], rows));
      this.element.prepend(
        h(
          "div",
          { class: "row saving" },
          button("Save comparison.html", () => this.save(both)),
          this.status.element,
        ),
      );
      this.tell({ judged });
    });
  }

  private save(both: Parameters): void {
    this.saving.begin(async (signal) => {
      this.status.say("Creating the file ...");
      save("comparison.html", await job<string>("comparison", both, signal));
      this.status.say("");
    });
  }
}
