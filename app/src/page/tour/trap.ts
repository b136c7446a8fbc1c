/** The trap, its cause, its cure and the limits of that cure. test/tour.ts checks each claim with several seeds. */
import type { Finished } from "../api";
import { count, elapsed } from "../figures";
import type { Step } from "./steps";

/** Each run of this tour has one task in the foreground. */
export const foreground = (run?: Finished) => run?.summary.tasks.find(({ background }) => !background);

function written(value: number | null | undefined, format: (value: number) => string): string {
  return typeof value === "number" ? format(value) : "…";
}
const time = (run?: Finished) => written(foreground(run)?.virtualNanos, elapsed);
const faults = (run?: Finished) => written(foreground(run)?.pgmajfault, count);

const TRAP = { source: "trap" };
const PATCH = { "patches.proposed-readahead": "on" };
const SHORT_LOOKUP = { source: "contention/waste", accesses: "128" };

export const STEPS: Step[] = [
  {
    title: "The trap",
    a: TRAP,
    b: { ...TRAP, counter: "task" },
    tell: (a, b) =>
      "A scan reads a swapped-out table in order, while four lookups read random pages. Linux should read ahead for the " +
      `scan, but all shared memory has one readahead state. With one seed, the scan takes ${time(a)} and ${faults(a)} major faults. ` +
      `With a state of its own, it takes ${time(b)} and ${faults(b)} major faults.`,
    look: "The readahead window of report.scan stays at 1 page in run A, and opens to 8 pages in run B. With a few other seeds, the scan escapes early.",
  },
  {
    title: "The cause",
    a: TRAP,
    pane: "Follow a fault",
    tell: () =>
      "Without hits, a window opens only if a miss is next to the previous position. The lookups overwrite that " +
      "position while the scan waits for the drive. The scan then reads nothing ahead, so it earns no hits either.",
    look: "In the diagram below, the highlighted message of a lookup overwrites the position last.",
  },
  {
    title: "One lookup is not enough",
    a: TRAP,
    b: { ...TRAP, random: "1" },
    setting: "random",
    tell: (a, b) =>
      "On a real drive, threads do not stay in step, so the scan soon misses twice while a single lookup still waits. That opens its " +
      `window. Several busy lookups rarely leave such a gap. With one seed, the scan takes ${time(a)} next to four lookups, and ${time(b)} next to one.`,
    look: "In run B, the window of report.scan opens to 8 pages. Move the slider Random tasks to find where the trap begins.",
  },
  {
    title: "The cure",
    a: TRAP,
    b: { ...TRAP, ...PATCH },
    tell: (a, b) =>
      "With Faultline's proposed patch, each thread also sizes a window from its own faults. It still borrows the " +
      `shared window if that is larger, because sharing can help. With one seed, the scan takes ${time(b)} instead of ${time(a)}.`,
    look: "Run B has no collapse, and the window of report.scan opens to 8 pages.",
  },
  {
    title: "The limits of the cure",
    a: SHORT_LOOKUP,
    b: { ...SHORT_LOOKUP, ...PATCH },
    tell: (a, b) =>
      "Here a short lookup runs next to three scans, and borrows their windows for pages that it does not use. The " +
      "patch stops lending only after 512 unused pages, which is too late for 128 accesses. With one seed, the lookup takes " +
      `${time(b)} with the patch, and ${time(a)} without it.`,
    look: "In run B, lookup.t gets wide readahead windows, and ends later than in run A.",
  },
];

export const CONCLUSION = {
  title: "What you have seen",
  story:
    "A few busy lookups can make a scan several times slower by overwriting a shared position, but one is not enough here. A window for each thread " +
    "frees the scan, but it slows some other workloads. Kernel developers argued about this shared state in 2012.",
  source: "trap",
  other: { name: "2012", label: "Follow the argument of 2012" },
};
