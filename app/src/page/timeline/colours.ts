import type { ColorGroups } from "../api";
import { h, series } from "../dom";
import type { Run } from "../run";

/** The variable of the style sheet for a name. It is the same in both runs. */
export type Colours = Record<"task" | "owner" | "device", (name: string) => string>;

export const union = <T>(lists: (T[] | undefined)[]) => [...new Set(lists.flatMap((list) => list ?? []))];

const groupsOf = (all: ColorGroups[]) => union(all.map((groups) => Object.values(groups)));

/** Tasks without a group share the last color. */
export function taskColour(all: ColorGroups[], task: string): string {
  const group = all.find((groups) => task in groups)?.[task];
  return series(group ? Math.min(7, groupsOf(all).indexOf(group)) : 7);
}

/** An owner of memory has the colour of its first task, or one that no task has. */
export function coloursOf(runs: Run[]): Colours {
  const tasks = union(runs.map((run) => run.film?.tasks));
  const groups = runs.map((run) => run.film?.colorGroups ?? {});
  const taskOf = (owner: string) => tasks.find((task) => task.startsWith(`${owner}.`) || task === `build ${owner}`);
  const idle = union(runs.map((run) => run.film?.owners)).filter((owner) => !taskOf(owner));
  const devices = union(runs.map((run) => run.film?.devices));
  return {
    device: (name) => series(22 - devices.indexOf(name)),
    task: (name) => (tasks.includes(name) ? taskColour(groups, name) : "--quiet"),
    owner: (name) =>
      idle.includes(name)
        ? series(Math.min(7, groupsOf(groups).length + idle.indexOf(name)))
        : taskColour(groups, taskOf(name) ?? ""),
  };
}

export function swatch(colour: string): HTMLElement {
  const element = h("span", { class: "swatch" });
  element.style.background = `var(${colour})`;
  return element;
}
