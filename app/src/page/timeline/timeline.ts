import type { Clock } from "../clock";
import { h } from "../dom";
import type { Run } from "../run";
import { Screen } from "../screen";

export class Timeline {
  readonly element = h("div", { class: "cards" });
  private readonly screen: Screen;

  constructor(clock: Clock, _follow: (run: Run, nanos: number, task?: string) => void) {
    this.screen = new Screen(clock);
    this.element.append(...this.screen.cards);
  }

  show(runs: Run[]): void {
    this.screen.show(runs.at(-1)?.film);
  }
}
