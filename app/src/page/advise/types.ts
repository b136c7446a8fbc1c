/** A question and its answer, as `Posted`, `Inquiry`, `Question` and `Reply` have them. */

import type { Parameters } from "../api";

export type Pasted = { name: string; text: string };
export type Question = { source: string; files: Pasted[]; goal?: string; process?: string; maxPressure?: string };

export type Preview = {
  machine: string;
  workload: string;
  goal: string;
  process: string;
  offers: { goal: string; processes: string[] }[];
  recognized: { file: string; line: number; key: string; value: string }[];
  notes: string[];
};

export type Standing = {
  stages: string[];
  runs: number;
  share: number;
  best: string;
  change: number | null;
  notes: string[];
};

export type Shift = { change: number; low: number; high: number };
export type Outcome = { some: number; waitNanos: number | null; kills: unknown[] };

/** The part of `advise --format json` that a recommendation has. */
export type Verdict = {
  set: unknown[];
  effects: (Shift & { name: string; nowNanos: number; advisedNanos: number })[];
  why: { name: string; now: number; advised: number }[];
  runs: number;
  seeds: number;
  overall: Shift | null;
  modelError: { median: number };
  commands: { audience: string; warnings: string[]; tryNow: string[]; persist: string[]; undo: string[] } | null;
  goal: { name: string; process: string | null; minimumGain: number; maxPressure: number | null };
  pressure: { now: Outcome; advised: Outcome };
  sizes: { bytes: number; some: number | null; addedWait: number | null }[];
};
export type SelfCheck = {
  agrees: boolean;
  rates: { name: string; observed: number; emulated: number; factor: number }[];
};

export type Diagnosis = { sentences: string[]; command?: string };

export type Candidate = {
  settings: string;
  role: string;
  reference: boolean;
  shift: Shift | null;
  tie: string;
  killed: string[];
  objections: string;
};

export type Answered = {
  advice: {
    selfCheck: SelfCheck | null;
    evidence: { line: string };
    headroom: unknown;
    ranges?: unknown;
    diagnosis?: Diagnosis;
    scenario?: { question: string; sentences: string[] };
  } & (Verdict | { goal?: undefined });
  text: string;
  sentence: string;
  findings: string[];
  candidates: Candidate[];
  indifference: string[];
  caveats: string[];
  command: string;
  notes: string[];
  advised: Parameters | null;
};
