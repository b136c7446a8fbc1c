/** What the server says, as the records of the package `serve` have it, and how it is asked. */

import { keptTexts } from "./editor/texts";
import { authorization } from "./token";
import { isConsistent } from "./versions";

export type Unit = "COUNT" | "TIME" | "RATE" | "SHARE";
export type Entry = { kind: string; source: string; description: string };
export type Term = { words: string[]; meaning: string };
/** `entries` are what the menu offers, and `found` is all that the directories contain. */
export type Catalogue = { entries: Entry[]; found: Entry[]; terms: Term[] };
export type Setting = {
  key: string;
  label: string;
  meaning: string;
  group: string;
  control: "menu" | "switch" | "slider";
  values: string[];
  labels: string[];
  stated: string;
  value: string;
  /** Why the setting has no effect; empty if it may have one. */
  idle: string;
};
export type Headline = { elapsedNanos: number; majorFaults: number; pressure: number; kills: number };
export type AreaMap = { slotsPerCell: number; cells: string; vmaCells: string | null };

/** Counts are sums since the beginning. */
export type Frame = {
  nanos: number;
  calls: number[];
  pages: number[];
  /** When each task last chose a window. */
  decided: number[];
  earned: number[];
  spent: number[][];
  held: number[];
  busy: number[][];
  accesses: number[];
  faults: number[];
  readAhead: number[];
  /** The pages that were read ahead, and wait for their use now. */
  ahead: number[];
  some: number;
  full: number;
  spun: number[];
  shootdowns: number;
  where: { memory: number[]; zswap: number[]; slots: number; swapped: number; areas: AreaMap[] };
};
/** By task. The groups take the colors in their order. */
export type ColorGroups = Record<string, string>;
export type Cure = { label: string; key: string; value: string };
export type Film = {
  tasks: string[];
  owners: string[];
  vmas: string[];
  devices: string[];
  areas: string[];
  lanes: { name: string; threads: number; endNanos: number }[];
  kills: { nanos: number; process: string; killer: string; why: string }[];
  contention: {
    locks: string[];
    spins: boolean;
    shootsDown: boolean;
    limit: { name: string; description: string } | null;
  };
  largestWindow: number;
  colorGroups: ColorGroups;
  frames: Frame[];
};
export type Decision = { nanos: number; task: string; window: number; stolen: boolean; why: string };
export type Episode = {
  task: string;
  fromNanos: number;
  toNanos: number;
  wide: boolean;
  windows: number;
  meanPages: number;
  lost: Record<string, number>;
};
export type CollapseEpisode = {
  task: string;
  fromNanos: number;
  toNanos: number;
  cause: "hits-spent" | "position-overwritten" | "state-changed";
  misses: number;
  missesAlone: number;
  hitsSpentByOthers: number;
  hiddenAdjacentMisses: number;
};
/** Results that an earlier version saved have no evidence. */
export type WithEvidence = { evidence?: { line: string; replays?: { faithful: boolean }[] } | null };

type Waited = { waitNanos: number };
export type CaptureAnswer = {
  groups: {
    name: string;
    verdict: string | null;
    swapIns: number;
    misses: number;
    captured: Waited;
    replayed: Waited;
  }[];
  /** Null if the run has other settings than the captured ones. */
  advice: {
    best: { commands: string[]; undo: string[]; needsReboot?: boolean } | null;
    tried: { setting: string; waitChange: number; timeChange: number; grade?: Grade }[];
  } | null;
  lacks: string[];
};

export type Summary = WithEvidence & {
  capture?: CaptureAnswer;
  version: string;
  eventHash: string | null;
  virtualNanos: number;
  marking?: string;
  vmstat: Record<string, number>;
  /** Missing in the files of earlier releases. */
  collapse?: {
    tasks: number | null;
    nanos: number | null;
    hiddenAdjacentMisses: number | null;
    timeline: CollapseEpisode[];
  };
  control?: { tasks: { name: string; confirmed: boolean }[] } | null;
  ledger: {
    crossTalk: number | null;
    bypassed?: boolean;
    readByUsedBy?: Record<string, Record<string, number>>;
    earnedBySpentBy: Record<string, Record<string, number | null>>;
  };
  tasks: {
    process: string;
    name: string;
    pattern: string;
    background: boolean;
    accesses: number;
    pgmajfault: number;
    /** Only a task that runs for a duration has it. */
    durationNanos?: number;
    /** Null if the task never ran. */
    virtualNanos: number | null;
  }[];
};
export type Finished = {
  headline: Headline;
  headlineSentences: string[];
  heuristicNote: string;
  cures: Cure[];
  summary: Summary;
  findings: string[];
  episodes: Episode[];
  toldAll: boolean;
  command: string;
  /** What must be saved before the command works. */
  file: { path: string; text: string } | null;
  experiment: string;
  settings: Record<string, string>;
};
/** How far a verdict can be trusted. The files of earlier releases have none. */
export type Grade = { level: string; explanation: string };
export type Change = {
  relative: number | null;
  low: number | null;
  high: number | null;
  significant: boolean;
  /** Whether the change counts. Missing in the files of earlier releases, like `deterministic`. */
  differs?: boolean;
  deterministic?: boolean;
  /** A lock is contended, and the change is too small for the lock model to establish. */
  withinLockError?: boolean;
  grade?: Grade | null;
};
export type Metric = {
  name: string;
  unit: Unit;
  combinations: { values: Record<string, string>; average: number | null; difference: Change | null }[];
};

/** Five seeds of two runs. `verdicts` has the judged change of each time by the name of its metric. */
export type Judged = { metrics: Metric[]; verdicts: Record<string, Verdict>; notes: string[] };
export type Verdict = { counts: boolean; words: string };

export type Parameters = Record<string, string>;

/** Runs that were given up may hold their places for some seconds; the server waits one before it says so. */
const BUSY = 429;
const TRIES = 8;

/** The server has no longer got an edited text. */
const GONE = 410;

/** The server has answered, and says what is wrong with the request. */
export class Refused extends Error {}

/** A request with a body, which is JSON, is a POST. */
async function ask(
  what: string,
  parameters: Parameters,
  signal?: AbortSignal,
  body?: string,
  tries = TRIES,
): Promise<Response> {
  const headers = { ...authorization(), ...(body && { "Content-Type": "application/json" }) };
  const request = { signal, headers, ...(body && { method: "POST", body }) };
  const response = await fetch(`/api/${what}?${new URLSearchParams(parameters)}`, request).catch(() => {
    throw new Error("The server is not responding. Check that faultline serve is still running.");
  });
  if (response.ok) {
    if (isConsistent(response, body ? { source: JSON.parse(body).source } : parameters)) return response;
    await response.body?.cancel();
    throw new Error("The experiment has changed since this page first read it.");
  }
  const why = await response.text();
  if (response.status === BUSY && tries > 1) return ask(what, parameters, signal, body, tries - 1);
  const lost = keptTexts().filter(
    ({ source }) => response.status === GONE && Object.values(parameters).includes(source),
  );
  for (const { path, text } of lost) await ask("edited", {}, signal, JSON.stringify({ path, text }));
  if (lost.length > 0 && tries > 1) return ask(what, parameters, signal, body, tries - 1);
  throw new Refused(why.trim());
}

export async function get<T>(
  what: string,
  parameters: Parameters = {},
  signal?: AbortSignal,
  body?: string,
): Promise<T> {
  return (await ask(what, parameters, signal, body)).json();
}

/** Follows a job's events to its result. EventSource would hide why a job is refused, and start it again. */
export async function job<T, P = Film>(
  what: string,
  parameters: Parameters,
  signal: AbortSignal,
  progress?: (progress: P) => void,
  body?: string,
): Promise<T> {
  const reader = (await ask(what, parameters, signal, body)).body?.pipeThrough(new TextDecoderStream()).getReader();
  const read = () => reader?.read().catch(() => undefined);
  let rest = "";
  for (let part = await read(); part && !part.done; part = await read()) {
    signal.throwIfAborted();
    const events = (rest + part.value).split("\n\n");
    rest = events.pop() ?? "";
    for (const event of events) {
      const [, name, data = "null"] = /^event: (\w+)\ndata: (.*)$/s.exec(event) ?? [];
      if (name === "done") return JSON.parse(data);
      if (name === "failed") throw new Error(`The run failed: ${JSON.parse(data)}`);
      if (name === "progress") progress?.(JSON.parse(data));
    }
  }
  throw new Error("The run was cancelled because it exceeded ten minutes or the server stopped.");
}

/** Work of which only the newest counts: beginning it anew ends what was under way, on the server too. */
export class Latest {
  private controller = new AbortController();

  constructor(private readonly failed: (why: string, retry: () => void) => void) {}

  /** The promise lasts until the work has ended in any way. */
  begin(work: (signal: AbortSignal) => Promise<void>): Promise<void> {
    this.stop();
    const { signal } = this.controller;
    return work(signal).catch((error: Error) => {
      if (!signal.aborted) this.failed(error.message, () => this.begin(work));
    });
  }

  stop(): void {
    this.controller.abort();
    this.controller = new AbortController();
  }
}
