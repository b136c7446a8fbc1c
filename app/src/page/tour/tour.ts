import type { Parameters } from "../api";
import { h } from "../dom";
import type { Run } from "../run";

/** What the tour directs. */
export interface Stage {
  /** Shows one run or two, and a tab by its name. */
  open(a: Parameters, b?: Parameters, pane?: string): void;
}

export class Tour {
  readonly element = h("section");

  constructor(readonly stage: Stage) {}

  show(_runs: Run[]): void {}
}
