/** The sequence diagram of a fault: an ordered list of its messages, drawn as arrows between lifelines. */

import { h } from "../dom";
import { duration } from "../figures";
import type { Fault, Step } from "./faults";

/** Steps between which an actor works for the fault, or the task sleeps. */
type Span = { lane: number; first: number; last: number; kind: "busy" | "asleep" };

/** A pause gets room of its own from this share of the fault's latency on. */
const LONG = 0.1;
const TALLEST_PAUSE = 64;

const ANSWERS: Record<string, string> = {
  Read: "ReadCompleted",
  Load: "Loaded",
  Charge: "Charged",
  ChargeFolio: "Charged",
  ChargeMapped: "Charged",
};

const PAUSES: Record<string, string> = {
  ReadCompleted: "waiting for the device",
  Loaded: "in zswap",
  Charged: "allocating memory",
  Wake: "waiting for the page",
  OnCpu: "waiting for a CPU",
};

function spans({ steps }: Fault): Span[] {
  return steps.flatMap((step, first): Span[] => {
    const next = (wanted: (other: Step) => boolean) => steps.findIndex((other, i) => i > first && wanted(other));
    if (step.message.startsWith("Sleep"))
      return [{ lane: 0, first, last: next(({ message }) => message === "OnCpu"), kind: "asleep" }];
    const answers = (other: Step) => other.message === ANSWERS[step.message] && other.from === step.to;
    const last = step.message === "Read" ? steps.map(answers).lastIndexOf(true) : next(answers);
    return last > first ? [{ lane: step.to, first, last, kind: "busy" }] : [];
  });
}

function placed(classes: string, lanes: Record<string, number>, ...children: (Node | string)[]): HTMLElement {
  const element = h("span", { class: classes }, ...children);
  for (const [name, lane] of Object.entries(lanes)) element.style.setProperty(`--${name}`, `${lane}`);
  return element;
}

function arrow(fault: Fault, step: Step): HTMLElement[] {
  const [left, right] = [Math.min(step.from, step.to), Math.max(step.from, step.to)];
  const way = left === right ? "loop" : step.to > step.from ? "right" : "left";
  // A name that is longer than its arrow extends toward the middle of the diagram, and away from a busy actor.
  const busy = right > 2 && left < right && Object.entries(ANSWERS).flat().includes(step.message);
  const side = left + right < fault.lanes.length && !busy ? "from-left" : "from-right";
  return [
    placed(`arrow ${way}${step.batched ? " batched" : ""}`, { left, right }),
    placed(`said ${side} ${way}`, { left, right }, h("b", {}, step.message), step.label && ` ${step.label}`),
  ];
}

function row(fault: Fault, step: Step, index: number, all: Span[]): HTMLElement {
  const began = fault.steps[0]?.nanos ?? 0;
  const pause = step.nanos - (fault.steps[index - 1]?.nanos ?? began);
  const time = index === 0 ? "0" : `+${duration(step.nanos - began)}`;
  const bars = all
    .filter(({ first, last }) => first <= index && index <= last)
    .map(({ lane, first, last, kind }) =>
      placed(`bar ${kind}${first === index ? " first" : ""}${last === index ? " last" : ""}`, { left: lane }),
    );
  const track = h("span", { class: "track", "aria-hidden": "true" }, ...bars, ...arrow(fault, step));
  const share = pause / fault.latencyNanos;
  const doing = fault.steps[index - 1]?.message === "Direct reclaim" ? "in direct reclaim" : PAUSES[step.message];
  const waits = share >= LONG && doing ? `${duration(pause)} ${doing}` : "";
  const [from, to] = [fault.lanes[step.from]?.role, fault.lanes[step.to]?.role];
  const element = h(
    "button",
    { type: "button", tabindex: "-1" },
    waits && h("span", { class: "pause" }, h("span", {}, waits)),
    h("span", { class: index > 0 && pause === 0 ? "time same" : "time" }, h("span", {}, time)),
    track,
    h("span", { class: "spoken" }, ` ${step.message} from ${from} to ${to}. `),
    h("span", { class: "told" }, step.sentence, " ", h("code", {}, `${step.function}()`)),
  );
  if (waits) element.style.setProperty("--pause", `${Math.round(Math.max(26, share * TALLEST_PAUSE))}px`);
  return element;
}

export class Diagram {
  readonly element: HTMLElement;
  private readonly rows: HTMLElement[];

  constructor(fault: Fault, chosen: (step: number) => void) {
    const all = spans(fault);
    this.rows = fault.steps.map((step, index) => row(fault, step, index, all));
    this.rows.forEach((each, index) => {
      each.addEventListener("click", () => chosen(index));
    });
    const heads = fault.lanes.map(({ role, name }) =>
      h("span", { title: `${role} ${name}` }, h("b", {}, role), name && h("small", {}, name)),
    );
    this.element = h(
      "div",
      { class: "sequence" },
      h("div", { class: "heads", "aria-hidden": "true" }, ...heads),
      h("ol", { "aria-label": "Messages of the fault" }, ...this.rows.map((each) => h("li", {}, each))),
    );
    this.element.style.setProperty("--lanes", `${fault.lanes.length}`);
  }

  /** Highlights a step. The focus follows if it is in the diagram. */
  select(step: number): void {
    const focused = this.element.contains(document.activeElement);
    this.rows.forEach((each, index) => {
      each.ariaCurrent = index === step ? "step" : null;
      each.tabIndex = index === step ? 0 : -1;
    });
    if (focused) this.rows[step]?.focus();
  }
}
