import { type Change, type Finished, job, Latest, type Metric } from "./api";
import { h, Status, table } from "./dom";
import { figure, signed } from "./figures";
import type { Panel } from "./panel";
import { card, term } from "./terms";

const SIGNIFICANT =
  "A difference is significant if random variation alone would produce one this large less than 5 % of the time (p < 0.05). If it is not, either there is no difference or more seeds are needed to detect it.";

export const changeHeads = () => [term("difference"), term("significant?", SIGNIFICANT), term("95 % CI")];

export function changeCells(change: Change | null | undefined): string[] {
  const share = (value: number | null) => (value === null ? "-" : signed(value));
  return change
    ? [
        share(change.relative),
        change.significant ? "yes" : change.low === 0 && change.high === 0 ? "equal" : "no",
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
export class Versus {
  private readonly tables = h("div", { class: "pair" });
  private readonly status = new Status();
  private readonly seeds = new Latest((why) => this.status.say(why, true));
  readonly element = card(
    "A compared with B",
    "The tables show the settings that differ and each metric's mean over five seeds. The seeds run in the background.",
    this.tables,
    this.status.element,
  );

  show(a: Panel, b: Panel): void {
    this.seeds.stop();
    this.element.hidden = b.element.hidden;
    this.tables.replaceChildren();
    const settings = a.finished && b.finished && differences(a.finished, b.finished);
    if (!settings?.length) {
      this.status.say(
        settings
          ? "Both runs have the same settings. Move a slider to compare them."
          : "The comparison starts when both runs have finished.",
      );
      return;
    }
    this.tables.append(table("Settings that differ", ["setting", "A", "B"], settings));
    this.status.say("Running five seeds for A and B ...");
    this.seeds.begin(async (signal) => {
      const other = Object.entries(b.link.all()).map(([key, value]) => [`b.${key}`, value]);
      const metrics = await job<Metric[]>("chance", { ...a.link.all(), ...Object.fromEntries(other) }, signal);
      const rows = metrics.map(({ name, unit, combinations }) => [
        term(name),
        ...combinations.map((run) => figure(run.average, unit)),
        ...changeCells(combinations[1]?.difference),
      ]);
      this.tables.append(table("Means of five seeds", ["metric", "A", "B", ...changeHeads()], rows));
      this.status.say("");
    });
  }
}
