import type { Clock } from "../clock";
import { h } from "../dom";
import type { Run } from "../run";
import type { Pane } from "../tabs";

export class FaultPane implements Pane {
  readonly name = "Follow a fault";
  readonly element = h("div");

  constructor(readonly clock: Clock) {}

  show(_runs: Run[]): boolean {
    return false;
  }

  follow(_run: Run, _nanos: number, _task?: string): void {}
}
