import { button, h } from "../dom";
import { count, signed } from "../figures";
import { list, sentence } from "./parts";
import type { Standing } from "./types";

/** How far the search is, and the button that ends it. */
export class Progress {
  private readonly stage = h("h2", { "aria-live": "polite" }, "Starting");
  private readonly bar = h("progress", { "aria-label": "Estimated progress", max: "1" });
  private readonly runs = h("b", {}, "0");
  private readonly seconds = h("b", {}, "0 s");
  private readonly best = h("dd", {}, h("b", {}, "–"));
  private readonly notes = h("div");
  private readonly start = performance.now();
  readonly cancel: HTMLButtonElement;
  readonly element: HTMLElement;

  constructor(cancel: () => void) {
    this.cancel = button("Cancel", cancel);
    this.element = h(
      "section",
      { class: "card searching", "aria-label": "Progress" },
      h("div", { class: "heading" }, this.stage, this.cancel),
      this.bar,
      h(
        "dl",
        { class: "numbers" },
        h("div", {}, h("dt", {}, "Runs so far"), h("dd", {}, this.runs)),
        h("div", {}, h("dt", {}, "Time so far"), h("dd", {}, this.seconds)),
        h("div", { class: "best" }, h("dt", {}, "Best so far, with one seed"), this.best),
      ),
      this.notes,
    );
  }

  show({ stages, runs, share, best, change, notes }: Standing): void {
    const stage = stages.at(-1) ?? "Starting";
    if (this.stage.textContent !== stage) this.stage.textContent = stage;
    this.bar.value = share;
    this.runs.textContent = count(runs);
    this.seconds.textContent = `${Math.round((performance.now() - this.start) / 1000)} s`;
    if (best) this.best.replaceChildren(...(change === null ? [] : [h("b", {}, signed(change))]), h("span", {}, best));
    this.notes.replaceChildren(...list(notes.map(sentence)));
  }
}
