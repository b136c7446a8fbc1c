import { h, series } from "../dom";
import type { Run } from "../run";

/** The variable of the style sheet for a name. It is the same in both runs. */
export type Colours = Record<"task" | "owner" | "device", (name: string) => string>;

export const union = <T>(lists: (T[] | undefined)[]) => [...new Set(lists.flatMap((list) => list ?? []))];

/** An owner of memory has the colour of its first task, or one that no task has. */
export function coloursOf(runs: Run[]): Colours {
  const tasks = union(runs.map((run) => run.film?.tasks));
  const taskOf = (owner: string) =>
    tasks.findIndex((task) => task.startsWith(`${owner}.`) || task === `build ${owner}`);
  const idle = union(runs.map((run) => run.film?.owners)).filter((owner) => taskOf(owner) < 0);
  const devices = union(runs.map((run) => run.film?.devices));
  return {
    device: (name) => series(22 - devices.indexOf(name)),
    task: (name) => (tasks.includes(name) ? series(tasks.indexOf(name)) : "--quiet"),
    owner: (name) => series(idle.includes(name) ? Math.min(7, tasks.length + idle.indexOf(name)) : taskOf(name)),
  };
}

export function swatch(colour: string): HTMLElement {
  const element = h("span", { class: "swatch" });
  element.style.background = `var(${colour})`;
  return element;
}
