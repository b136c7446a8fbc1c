/** What the view of a sweep shares with its map and its slices. */

import type { Parameters, Unit } from "../api";
import type { numeric } from "./axes";

/** The mean and the range of the seeds. */
export type Spread = { value: number | null; low: number | null; high: number | null };

/** What `/api/sweep` answers. The `cells` have one `metric`, and lie on the slices through the combination `at`. */
export type Sweep = {
  axes: { name: string; values: string[] }[];
  metrics: string[];
  units: Unit[];
  hasMap: boolean;
  hasLeague: boolean;
  combinations: number;
  runs: number;
  failed: number;
  evidence: string;
  metric: string;
  at: string[];
  cells: { at: string[]; spread: Spread; runs: number[] }[];
  selected: { runs: number; failed: number; spreads: Spread[] };
};

export type Axis = { name: string; index: number; scale: ReturnType<typeof numeric>; values: string[] };

/** The map or the slices. Their controls outlive a refresh. */
export type Shown = {
  elements: HTMLElement[];
  drawn: Promise<void>;
  choices(): Parameters;
  refresh(sweep: Sweep, basis: string): Promise<void>;
};
