/** What the counter tracks show. */

import type { Film, Frame } from "../api";
import { series } from "../dom";
import { count, number, percent, sum } from "../figures";
import type { Colours } from "./colours";

export type Series = {
  name: string;
  colour: string;
  task?: string;
  filled?: boolean;

  /** `before` is the frame before, or for a total the first frame of the range. */
  value(frame: Frame, before: Frame): number;

  /** When the value arose, if that can be long before its frame. */
  since?(frame: Frame): number | undefined;
};

export type Track = {
  name: string;
  unit?: string;
  meaning: string;

  /**
   * A mean describes the time before its frame. The others are valid until the next frame: a level is found there,
   * a total is counted from the start of the range, and a decision is missing from frames without one.
   */
  kind: "mean" | "level" | "total" | "decision";
  stacked?: boolean;
  format(value: number): string;
  series(film: Film, colours: Colours): Series[];

  /** The vertical scale reaches at least this value. */
  ceiling?(film: Film): number;

  /** Whether a run needs the track. If one of two runs does, both are drawn. */
  matters?(film: Film): boolean;

  /** A remark on the whole run, and its explanation. */
  note?(film: Film): { text: string; meaning: string } | null;
};

const PAGE_BYTES = 4096;

/** There are more lock classes than colours of series. */
const lockColour = (lock: number) => ["--several", "--reclaim", "--ink"][lock - 8] ?? series(lock);

function bytes(value: number): string {
  const step = Math.max(1, Math.min(3, Math.floor(Math.log2(value) / 10)));
  return value === 0 ? "0" : `${number(value / 1024 ** step)} ${["KiB", "MiB", "GiB"][step - 1]}`;
}

const growth = (of: (frame: Frame) => number | undefined) => (frame: Frame, before: Frame) =>
  (of(frame) ?? 0) - (of(before) ?? 0);
const ratio = (of: (frame: Frame) => number | undefined, per: typeof of): Series["value"] => {
  const [above, below] = [growth(of), growth(per)];
  return (frame, before) => above(frame, before) / below(frame, before);
};
const time = (frame: Frame) => frame.nanos;
const crossTalk = ({ spent }: Frame) => sum(spent.map((hits, earner) => sum(hits) - (hits[earner] ?? 0)));
const eachTask = (film: Film, colours: Colours, value: (task: number) => Series["value"]) =>
  film.tasks.map((name, i) => ({ name, task: name, colour: colours.task(name), value: value(i) }));

/** The share of a run from which its headline names memory pressure. */
const NOTABLE_PRESSURE = 0.1;

/** Whether memory and pressure say more about a run than readahead does. */
export function isShortOfMemory({ kills, frames }: Film): boolean {
  const last = frames.at(-1);
  return kills.length > 0 || (last !== undefined && last.some > NOTABLE_PRESSURE * last.nanos);
}

/** Whether pages only come back from swap. Memory and swap then repeat the progress of the tasks. */
function onlySwapsIn({ owners, frames }: Film): boolean {
  const pages = ({ where }: Frame) => where.swapped + sum(where.memory.slice(0, owners.length + 1));
  return frames.every((frame, i) => {
    const before = frames[i - 1] ?? frame;
    return pages(frame) === pages(before) && frame.where.swapped <= before.where.swapped;
  });
}

/** Whether nine in ten values are within a third of the highest, which leaves room for the start and the end. */
function isFlat({ frames }: Film, value: Series["value"]): boolean {
  const values = frames.map((frame, i) => value(frame, frames[i - 1] ?? frame)).filter(Number.isFinite);
  const low = (2 / 3) * Math.max(...values);
  return values.filter((each) => each < low).length <= values.length / 10;
}

const queue = (device: number) => ratio((frame) => frame.held[device], time);

export const WINDOWS: Track = {
  name: "Readahead window",
  unit: "pages",
  meaning:
    "The number of pages that one miss may read. Where decisions are close together, the line is their mean. What a policy reads on hits is not part of a window.",
  kind: "decision",
  ceiling: (film) => film.largestWindow,
  format: number,
  series: (film, colours) =>
    eachTask(film, colours, (task) =>
      ratio(
        (frame) => frame.pages[task],
        (frame) => frame.calls[task],
      ),
    ).map((series, task) => ({ ...series, since: (frame) => frame.decided[task] })),
};

/** Whether more was read ahead than the windows of the misses had. Otherwise their track says the same. */
export function readsOnHits({ frames }: Film): boolean {
  const [first, last] = [frames[0], frames.at(-1)];
  return !!first && !!last && sum(last.readAhead) - sum(first.readAhead) > sum(last.pages);
}

export const AHEAD: Track = {
  name: "Read ahead",
  unit: "pages",
  meaning:
    "The pages that a task has read ahead, and that nobody has used yet. It stops waiting for the drive if they are the pages that it needs next, and arrive in time. A lead that only grows is waste.",
  kind: "level",
  format: number,
  series: (film, colours) => eachTask(film, colours, (task) => (frame) => frame.ahead[task] ?? 0),
  matters: ({ frames }) => frames.some(({ ahead }) => sum(ahead) > 0),
};

export const HITS: Track = {
  name: "Hits earned",
  meaning:
    "A task earns a hit when it uses a page that was read ahead. With Linux's heuristic, the next major fault spends the hits to size its window. The lines count from the start of the range.",
  kind: "total",
  format: count,
  series: (film, colours) => [
    ...eachTask(film, colours, (task) => growth((frame) => frame.earned[task])),
    { name: "spent by others", colour: "--cross-talk", filled: true, value: growth(crossTalk) },
  ],
};

export const MEMORY: Track[] = [
  {
    name: "Memory",
    meaning:
      "Resident memory, stacked by process. The swap cache counts only pages that no process maps: they were read ahead or are being swapped out. Compressed is the memory that zswap and zram use.",
    kind: "level",
    stacked: true,
    format: bytes,
    series: (film, colours) =>
      [
        ...film.owners.map((name) => ({ name, colour: colours.owner(name) })),
        { name: "page cache", colour: "--several" },
        { name: "compressed", colour: "--compressed" },
        { name: "swap cache", colour: "--swap-cache" },
        { name: "page tables", colour: "--page-tables" },
      ].map((each, i) => ({ ...each, value: ({ where }) => PAGE_BYTES * (where.memory[i] ?? 0) })),
    matters: (film) => !onlySwapsIn(film),
  },
  {
    name: "Swap",
    meaning:
      "The slots in use in all swap areas, and the pages among them that no process maps. A page can keep its slot after it is swapped in. A page in zswap or zram has a slot too.",
    kind: "level",
    format: bytes,
    series: () => [
      { name: "slots in use", colour: "--series-7", value: ({ where }) => PAGE_BYTES * where.slots },
      { name: "swapped out", colour: "--series-5", filled: true, value: ({ where }) => PAGE_BYTES * where.swapped },
    ],
    matters: (film) => !onlySwapsIn(film),
  },
  {
    name: "zswap",
    meaning: "The compressed size of each process's pages in zswap, excluding pool overhead.",
    kind: "level",
    stacked: true,
    format: bytes,
    series: (film, colours) =>
      film.owners.map((name, i) => ({ name, colour: colours.owner(name), value: ({ where }) => where.zswap[i] ?? 0 })),
  },
  {
    name: "Pressure (PSI)",
    meaning:
      "The share of time in which some tasks, or all tasks with work (full), were stalled on memory, as in /proc/pressure/memory.",
    kind: "mean",
    format: percent,
    series: () =>
      (["some", "full"] as const).map((name) => {
        const share = ratio((frame) => frame[name], time);
        const colour = name === "some" ? "--series-4" : "--reclaim";
        return {
          name,
          colour,
          filled: name === "full",
          value: (...frames) => Math.max(0, Math.min(1, share(...frames))),
        };
      }),
    matters: ({ frames }) => frames.slice(-1).some(({ some, nanos }) => percent(some / nanos) !== percent(0)),
  },
];

export const WAITS: Track[] = [
  {
    name: "Spinning on locks",
    unit: "CPUs",
    meaning:
      "The mean number of CPUs that wait for a spinlock, stacked by lock class. Waits are counted a batch at a time, so a short range can show spikes.",
    kind: "mean",
    stacked: true,
    format: (cpus) => number(Number(cpus.toFixed(2))),
    series: ({ contention }) =>
      contention.locks.map((name, i) => ({
        name,
        colour: lockColour(i),
        value: ratio((frame) => frame.spun[i], time),
      })),
    matters: ({ contention }) => contention.spins,
    note: ({ contention: { limit } }) =>
      limit && {
        text: `Longest on ${limit.name}`,
        meaning: `CPUs spin longest on ${limit.description}. The Bottlenecks tab tests whether it limits the run.`,
      },
  },
  {
    name: "TLB shootdowns",
    meaning:
      "How often reclaim interrupts other CPUs to flush their TLBs, after it has unmapped pages that they may use.",
    kind: "mean",
    format: (rate) => (rate < 1000 ? number(rate) : rate < 1e6 ? `${number(rate / 1e3)}k` : `${number(rate / 1e6)}M`),
    series: () => [{ name: "per second", colour: "--series-3", value: ratio((frame) => 1e9 * frame.shootdowns, time) }],
    matters: ({ contention }) => contention.shootsDown,
  },
  {
    name: "Device queue",
    unit: "requests",
    meaning: "The mean number of requests that are queued or in flight on each device.",
    kind: "mean",
    format: number,
    series: (film, colours) =>
      film.devices.map((name, i) => ({
        name,
        colour: colours.device(name),
        value: queue(i),
      })),
    matters: (film) => film.devices.some((_, i) => !isFlat(film, queue(i))),
  },
];
