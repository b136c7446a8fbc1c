import uPlot from "uplot";
import { colour, h } from "./dom";

export type Values = (number | null)[];
export type Line = {
  name: string;
  colour: string;
  values: Values;
  dashed?: boolean;
  dots?: boolean;
  band?: [Values, Values];
};
export type Format = (value: number) => string;

/** Pixels that the longest of an axis's labels needs. */
const room = (labels: string[]) => 8 * Math.max(0, ...labels.map((label) => label.length));

/** Lines over one axis, with their values under the pointer; as wide as its place. */
export class Chart {
  readonly element: HTMLElement;
  protected plot?: uPlot;
  private shape = "";

  constructor(
    name: string,
    private readonly across: string,
    private readonly x: Format,
    private readonly y: Format,
  ) {
    this.element = h("div", { class: "chart", role: "figure", "aria-label": name });
    new ResizeObserver(() => {
      if (!this.element.isConnected) this.clear();
      else if (this.plot?.width !== this.size().width) this.plot?.setSize(this.size());
    }).observe(this.element);
    this.element.addEventListener("theme", () => this.plot?.redraw(false, true));
  }

  show(xs: number[], lines: Line[]): void {
    const banded = lines.filter((line) => line.band);
    const data: uPlot.AlignedData = [
      xs,
      ...lines.map((line) => line.values),
      ...banded.flatMap((line) => line.band ?? []),
    ];
    const shape = JSON.stringify(lines.map((line) => [line.name, line.colour]));
    if (this.plot && shape === this.shape) {
      this.plot.setData(data);
      return;
    }
    this.clear();
    this.shape = shape;
    const options = this.options(lines, xs);
    options.bands = banded.map((line) => {
      const edge = { class: "edge", width: 0, points: { show: false } };
      const high = options.series.push(edge, edge) - 1;
      return { series: [high, high - 1], fill: () => `${colour(line.colour)}30` };
    });
    this.plot = new uPlot(options, data, this.element);
    for (const row of this.element.querySelectorAll<HTMLElement>(".edge")) row.hidden = true;
  }

  protected options(lines: Line[], xs: number[]): uPlot.Options {
    const grid = { stroke: () => colour("--grid"), width: 1 };
    const axis = (format: Format): uPlot.Axis => ({
      stroke: () => colour("--quiet"),
      grid,
      ticks: { show: false },
      values: (_, ticks) => ticks.map(format),
    });
    const legend =
      (format: Format, none = "-") =>
      (_: uPlot, value: number | null) =>
        typeof value === "number" ? format(value) : none;
    const whole = xs.every(Number.isInteger) && xs.length <= 12;
    return {
      ...this.size(),
      padding: [8, Math.max(24, whole ? room(xs.slice(-1).map(this.x)) / 2 : 0), 0, 0],
      scales: { x: { time: false }, y: { range: (_, least, most) => [Math.min(0, least), 1.05 * (most || 1)] } },
      axes: [
        {
          ...axis(this.x),
          size: 28,
          gap: 8,
          space: 70,
          label: this.across,
          labelSize: 18,
          splits: whole ? xs : undefined,
        },
        { ...axis(this.y), gap: 8, size: (_, labels) => Math.max(64, 8 + room(labels ?? [])) },
      ],
      cursor: { y: false, points: { show: false }, drag: { x: false, setScale: false } },
      legend: { markers: { stroke: "transparent", fill: (_, i) => `var(${lines[i - 1]?.colour})` } },
      series: [
        { label: this.across, value: legend(this.x, "hover over the chart") },
        ...lines.map((line) => ({
          label: line.name,
          value: legend(this.y),
          stroke: () => colour(line.colour),
          dash: line.dashed ? [6, 4] : [],
          width: 2,
          ...(line.dots && {
            paths: () => null,
            points: {
              show: true,
              size: line.dashed ? 13 : 7,
              width: 2,
              fill: () => colour(line.dashed ? "--paper" : line.colour),
            },
          }),
        })),
      ],
    };
  }

  private size() {
    const width = Math.max(200, this.element.clientWidth);
    return { width, height: Math.round(Math.max(190, Math.min(360, width / 3.2))) };
  }

  private clear(): void {
    this.plot?.destroy();
    this.plot = undefined;
  }
}
