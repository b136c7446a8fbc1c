/** The fields of a message in words and units. The server names most of them as the event log does. */

import { duration } from "../figures";
import type { Step } from "./faults";

const LABELS = new Map([
  ["accesses in this message", "accesses in the batch"],
  ["area", "swap area"],
  ["entries", "swap entries"],
  ["exclusive", "not shared"],
  ["flagged", "readahead flag"],
  ["found", "pages found"],
  ["frame", "page frame"],
  ["frames", "page frames"],
  ["latencyNanos", "duration of the fault"],
  ["major", "major fault"],
  ["nanos", "duration"],
  ["present", "in zswap"],
  ["readahead", "was read ahead"],
  ["reclaims", "may reclaim"],
  ["slotKept", "keeps its swap slot"],
  ["slotsKept", "keep their swap slots"],
  ["stolen", "stolen window"],
  ["window", "pages in the window"],
]);

function label(name: string, { message }: Step): string {
  if (name === "delivered at") return message === "Touched" ? "batch answered at" : "batch sent at";
  if (name === "pages" && message.startsWith("Read")) return "pages on the device";
  return LABELS.get(name) ?? name;
}

function worded(name: string, value: string): string {
  if (/nanos$/i.test(name)) return duration(Number(value));
  if (/^-?\d+ ns$/.test(value)) return duration(Number.parseInt(value, 10), 10);
  return value === "true" ? "yes" : value === "false" ? "no" : value;
}

export const fieldsOf = (step: Step): [label: string, value: string][] =>
  Object.entries({ time: `${step.nanos} ns`, ...step.fields }).map(([name, value]) => [
    label(name, step),
    worded(name, value),
  ]);
