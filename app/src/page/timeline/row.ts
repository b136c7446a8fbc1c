import type { Clock } from "../clock";
import { type Child, colour, h } from "../dom";
import { duration } from "../figures";
import type { Run } from "../run";
import { snapped } from "./surface";

/** Whose fault is meant. */
export type Picked = { run: Run; task?: string };

/** A row of the timeline. */
export interface Row {
  readonly element: HTMLElement;

  /** The range or the film has changed. */
  draw(): void;

  /** Shows the values at a moment, or those of the whole range. */
  read?(nanos: number | undefined, picked: Picked | undefined): void;

  /** What a click means; `y` is its distance from the top of the window. */
  pick?(nanos: number, y: number): Picked | undefined;
}

/** A row that may be needed. It is made anew only when its key changes, so that it keeps the focus. */
export type Plan = { key: unknown; make(): Row };

export const row = (kind: string, label: Child[], ...plot: Child[]) =>
  h("div", { class: `track ${kind}` }, h("div", { class: "label" }, ...label), h("div", { class: "plot" }, ...plot));

/** The letter of a run, where there are two. */
export const tag = (run: Run, runs: Run[]): Child => (runs.length > 1 ? h("b", { class: "tag" }, run.name) : "");

export const named = (name: string) => h("span", { class: "name", title: name }, name);

/** A moment, with enough digits to tell it from the others in the range. */
export const moment = (nanos: number, clock: Clock) =>
  duration(nanos, 4 + Math.max(0, Math.floor(Math.log10(Math.max(1, nanos) / Math.max(1, clock.span)) + 0.5)));

/** The smallest number of the form 1, 2 or 5 times a power of ten that is not below a value. */
export function round(value: number, steps = [1, 2, 5]): number {
  const power = 10 ** Math.floor(Math.log10(value));
  return power * (steps.find((step) => step * power >= value * 0.9999) ?? 10);
}

export const xOf = (clock: Clock, width: number) => (nanos: number) =>
  (width * (nanos - clock.from)) / Math.max(1, clock.span);

/** Draws the lines of the ruler's ticks, and returns their times. */
export function grid(context: CanvasRenderingContext2D, clock: Clock, width: number, height: number): number[] {
  const step = round(Math.max(1, (clock.span * (24 + 6 * moment(clock.to, clock).length)) / width));
  const x = xOf(clock, width);
  const ticks = [];
  context.fillStyle = colour("--line");
  for (let tick = Math.ceil(clock.from / step) * step; tick <= clock.to; tick += step) {
    ticks.push(tick);
    if (tick > clock.from) context.fillRect(snapped(x(tick)), 0, 1, height);
  }
  return ticks;
}
