/** The menus of the goal. They offer only what the server has found to fit the workload. */

import { h } from "../dom";
import { field } from "./parts";
import type { Preview, Question } from "./types";

type Aim = Pick<Question, "goal" | "process" | "maxPressure">;

const GOALS: Record<string, string> = {
  fast: "Shortest elapsed time",
  responsive: "Keep a process responsive",
  small: "Lowest memory limit",
};
const BOUNDS = ["0.1", "0.5", "1", "2", "5", "10"];
const USUAL_BOUND = "1";

/** Fills a menu, and selects the first of the wanted values that it has. */
function fill(menu: HTMLSelectElement, values: string[], label: (value: string) => string, wanted: unknown[]): void {
  menu.replaceChildren(...values.map((value) => new Option(label(value), value)));
  menu.selectedIndex = wanted.map((value) => values.indexOf(value as string)).find((index) => index >= 0) ?? 0;
}

export class AimMenus {
  private readonly goal = h("select");
  private readonly process = h("select");
  private readonly bound = h("select");
  private readonly fields = [field("Goal", this.goal), field("For", this.process), field("Pressure", this.bound)];
  private preview?: Preview;
  readonly element = h("div", { class: "fields" }, ...this.fields);

  constructor(
    private wanted: Aim,
    changed: () => void,
  ) {
    this.element.addEventListener("change", () => {
      this.wanted = { goal: this.goal.value, process: this.process.value, maxPressure: this.bound.value };
      this.show(this.preview);
      changed();
    });
    this.show();
  }

  /** Another workload starts with its own goal. */
  reset(): void {
    this.wanted = {};
    this.show();
  }

  show(preview?: Preview): void {
    this.preview = preview;
    const offers = preview?.offers ?? [{ goal: "fast", processes: [""] }];
    const goals = offers.map((offer) => offer.goal);
    fill(this.goal, goals, (goal) => GOALS[goal] ?? goal, [this.wanted.goal, preview?.goal]);
    const processes = offers[this.goal.selectedIndex]?.processes ?? [];
    const usual = this.goal.value === "fast" ? "" : preview?.process;
    fill(this.process, processes, (name) => name || "All processes", [this.wanted.process, usual]);
    fill(this.bound, BOUNDS, (bound) => `At most ${bound} %`, [this.wanted.maxPressure, USUAL_BOUND]);
    this.goal.disabled = this.process.disabled = !preview;
    this.fields[2]?.toggleAttribute("hidden", this.goal.value !== "small");
  }

  /** Only what differs from the defaults, so that the command stays short. */
  aim(): Aim {
    if (!this.preview) return {};
    const [goal, process, maxPressure] = [this.goal.value, this.process.value, this.bound.value];
    const usual = goal === this.preview.goal && process === this.preview.process;
    return {
      ...(goal !== this.preview.goal && { goal }),
      ...(!usual && process !== "" && { process }),
      ...(goal === "small" && maxPressure !== USUAL_BOUND && { maxPressure }),
    };
  }
}
