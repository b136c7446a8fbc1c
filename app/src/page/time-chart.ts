import uPlot from "uplot";
import { Chart, type Format, type Line } from "./chart";
import type { Clock } from "./clock";
import { h } from "./dom";
import { duration } from "./figures";

/** A chart over the clock's stretch. Dragging selects another; playing moves a veil, and draws nothing anew. */
export class TimeChart extends Chart {
  private readonly future = h("div", { class: "future" });
  private frame = 0;

  constructor(
    name: string,
    y: Format,
    private readonly clock: Clock,
  ) {
    super(name, "virtual time", (nanos) => duration(nanos, 4), y);
  }

  follow(frame: number): void {
    const { plot, clock } = this;
    if (!plot) return;
    if (plot.scales.x?.min !== clock.from || plot.scales.x?.max !== clock.to)
      plot.setScale("x", { min: clock.from, max: clock.to });
    this.future.style.left = `${100 * clock.share(clock.at)}%`;
    if (frame !== this.frame) {
      this.frame = frame;
      this.showMoment(plot);
    }
  }

  /** Without a pointer the legend has the values of the clock's moment. */
  private showMoment(plot: uPlot): void {
    if ((plot.cursor.left ?? -1) < 0) plot.setLegend({ idx: this.frame }, false);
  }

  protected override options(lines: Line[], xs: number[]): uPlot.Options {
    const options = super.options(lines, xs);
    for (const line of options.series.slice(1))
      Object.assign(line, { paths: uPlot.paths.stepped?.({ align: -1 }), points: { show: false }, width: 1.5 });
    Object.assign(options.axes?.[0] ?? {}, { label: undefined, splits: undefined });
    return {
      ...options,
      padding: [8, 24, 0, 0],
      scales: { ...options.scales, x: { time: false, range: () => [this.clock.from, Math.max(1, this.clock.to)] } },
      cursor: {
        ...options.cursor,
        drag: { x: true, setScale: false, dist: 4 },
        sync: { key: "time", filters: { pub: (type) => type === "mousemove", sub: () => true } },
      },
      hooks: {
        init: [(plot) => plot.over.append(this.future)],
        draw: [(plot) => queueMicrotask(() => this.showMoment(plot))],
        setCursor: [(plot) => this.showMoment(plot)],
        setSelect: [(plot) => this.selected(plot)],
      },
    };
  }

  private selected(plot: uPlot): void {
    const { left, width } = plot.select;
    for (const each of uPlot.sync("time").plots) each.setSelect({ left: 0, top: 0, width: 0, height: 0 }, false);
    this.clock.select(plot.posToVal(left, "x"), plot.posToVal(left + width, "x"));
  }
}
