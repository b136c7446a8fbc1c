import type { Clock } from "../clock";
import { colour, h } from "../dom";
import { duration } from "../figures";
import type { Run } from "../run";
import { grid, moment, type Plan, type Row, row, xOf } from "./row";
import { Surface } from "./surface";

export const ruler = (runs: Run[], clock: Clock): Plan => ({
  key: ["ruler", runs.length],
  make: () => new Ruler(runs, clock),
});

/** The time axis. Its label says which time the values below it belong to. */
class Ruler implements Row {
  readonly element: HTMLElement;
  private readonly when = h("span", { class: "name when" });
  private readonly surface = new Surface((context, width, height) => {
    const { clock } = this;
    const ticks = grid(context, clock, width, height);
    context.fillStyle = colour("--quiet");
    for (const tick of ticks) {
      const [text, x] = [moment(tick, clock), xOf(clock, width)(tick) + 5];
      if (x + context.measureText(text).width < width) context.fillText(text, x, height / 2 + 1);
    }
    this.surface.element.ariaLabel = `Virtual time from ${moment(clock.from, clock)} to ${moment(clock.to, clock)}`;
  });

  constructor(
    runs: Run[],
    private readonly clock: Clock,
  ) {
    const heads = runs.length > 1 ? runs.map((run) => h("span", { class: "value" }, run.name)) : [];
    this.element = row("ruler", [h("div", {}, this.when, ...heads)], this.surface.element);
  }

  draw(): void {
    this.surface.paint();
  }

  read(nanos: number | undefined): void {
    const { clock } = this;
    this.when.textContent = nanos === undefined ? `Over ${duration(clock.span)}` : `At ${moment(nanos, clock)}`;
  }
}
