import type { Frame } from "../api";
import type { Clock } from "../clock";
import { colour, h } from "../dom";
import { sum } from "../figures";
import type { Run } from "../run";
import { term } from "../terms";
import { type Colours, swatch, union } from "./colours";
import { frameAt, framesOf } from "./films";
import { grid, named, type Picked, type Plan, type Row, round, row, tag, xOf } from "./row";
import { Surface } from "./surface";
import type { Series, Track } from "./tracks";

/** A value and the time for which it is valid. In a stack it is drawn from `bottom` up. */
type Step = { from: number; to: number; value: number; bottom: number };
type Line = { run: Run; series: Series; cell: HTMLElement; steps: Step[]; overall?: number };

/** A narrower step is drawn as one point of a line. */
const STEP_PIXELS = 7;
const PADDING = 4;

/** The track with the series that are not zero throughout; none if there is no such series. */
export function counter(track: Track, runs: Run[], colours: Colours, clock: Clock): Plan[] {
  if (!runs.some(({ film }) => film && (track.matters?.(film) ?? true))) return [];
  const all = runs.map(({ film }) => (film ? track.series(film, colours) : []));
  const used = (series: Series, frames: Frame[] = []) =>
    frames.some((frame, i) => series.value(frame, frames[i - 1] ?? frame) > 0);
  const shown = union(all.map((list, i) => list.filter((each) => used(each, runs[i]?.film?.frames)).map(identity)));
  const lists = all.map((list) => list.filter((each) => shown.includes(identity(each))));
  const key = [track.name, shown, all.map((list) => list.map(identity)), runs.map((run) => noteOf(track, run))];
  return shown.length ? [{ key, make: () => new Counter(track, runs, lists, clock) }] : [];
}

const noteOf = (track: Track, { film }: Run) => film && track.note?.(film);

/** A process may be called "compressed". */
const identity = ({ name, colour }: Series) => `${colour} ${name}`;

function stepsOf({ kind }: Track, { value, since }: Series, frames: Frame[]): Step[] {
  const points = frames
    .map((frame, i) => {
      const before = frames[kind === "total" ? 0 : i - 1] ?? frame;
      const from = kind === "mean" ? before.nanos : Math.min(frame.nanos, since?.(frame) ?? Infinity);
      return { from, to: frame.nanos, value: value(frame, before) };
    })
    .filter((point) => Number.isFinite(point.value));
  return points.map((point, i) => ({ ...point, to: points[i + 1]?.from ?? point.to, bottom: 0 }));
}

const stepAt = (steps: Step[], nanos: number) => steps.findLast(({ from, to }) => from <= nanos && nanos <= to);

/** Lines or a stack over time. Of two runs, A is dashed and B is solid. */
class Counter implements Row {
  readonly element: HTMLElement;
  private readonly surface = new Surface((...area) => this.paint(...area));
  private readonly scale = h("small", { title: "The vertical scale" });
  private readonly lines: Line[];
  private top = 1;

  constructor(
    private readonly track: Track,
    private readonly runs: Run[],
    lists: Series[][],
    private readonly clock: Clock,
  ) {
    const cell = () => h("span", { class: "value" }, "–");
    this.lines = runs.flatMap((run, i) => (lists[i] ?? []).map((series) => ({ run, series, cell: cell(), steps: [] })));
    const keys = [...new Map(lists.flat().map((series) => [identity(series), series]))].map(([key, series]) => {
      const lines = this.lines.filter((line) => identity(line.series) === key);
      const cells = runs.map((run) => lines.find((line) => line.run === run)?.cell ?? cell());
      return h("div", {}, swatch(series.colour), named(series.name), ...cells);
    });
    const notes = runs.flatMap((run) => {
      const note = noteOf(track, run);
      return note ? h("div", { class: "note" }, tag(run, runs), term(note.text, note.meaning)) : [];
    });
    const title = h("h3", {}, term(track.name, track.meaning), this.scale);
    this.element = row(`counter is-${track.kind}`, [title, ...notes, ...keys], this.surface.element);
  }

  draw(): void {
    const { track, clock } = this;
    for (const run of this.runs) {
      const frames = framesOf(run, clock);
      let below: Step[] = [];
      for (const line of this.lines.filter((each) => each.run === run)) {
        line.steps = stepsOf(track, line.series, frames);
        line.overall = this.overall(line, frames);
        if (!track.stacked) continue;
        for (const [i, step] of line.steps.entries()) step.bottom = (below[i]?.bottom ?? 0) + (below[i]?.value ?? 0);
        below = line.steps;
      }
    }
    const most = Math.max(0, ...this.lines.flatMap(({ steps }) => steps.map((step) => step.bottom + step.value)));
    // sizes are rounded in their own unit
    const unit = track.kind === "level" ? 1024 ** Math.floor(Math.log2(most || 1) / 10) : 1;
    const ceiling = Math.max(0, ...this.runs.map(({ film }) => (film && track.ceiling?.(film)) ?? 0));
    this.top = most <= ceiling ? ceiling : unit * round(most / unit, [1, 1.5, 2, 3, 4, 5, 6, 8]);
    this.scale.textContent = this.top ? `0–${track.format(this.top).replace(/\.0(?=\s)/, "")} ${track.unit ?? ""}` : "";
    this.surface.element.ariaLabel = `${track.name}. ${this.lines.map((line) => this.described(line)).join(" ")}`;
    this.surface.paint();
  }

  read(nanos: number | undefined): void {
    for (const { cell, steps, overall } of this.lines) {
      const value = nanos === undefined ? overall : this.valueAt(steps, nanos);
      cell.textContent = value === undefined || Number.isNaN(value) ? "–" : this.track.format(value);
    }
  }

  /** The task whose line is nearest. */
  pick(nanos: number, y: number): Picked | undefined {
    const { top, height } = this.surface.element.getBoundingClientRect();
    const distance = ({ steps }: Line) => Math.abs(top + this.y(stepAt(steps, nanos)?.value ?? 0, height) - y);
    const [nearest] = this.lines
      .filter(({ series, steps }) => series.task && stepAt(steps, nanos))
      .sort((one, other) => distance(one) - distance(other));
    return nearest && { run: nearest.run, task: nearest.series.task };
  }

  /** A total stays when its run has ended. */
  private valueAt(steps: Step[], nanos: number): number | undefined {
    return (this.track.kind === "total" ? steps.findLast(({ from }) => from <= nanos) : stepAt(steps, nanos))?.value;
  }

  /** The total of the range, or its mean. */
  private overall({ series, steps }: Line, frames: Frame[]): number | undefined {
    const { clock } = this;
    const { kind } = this.track;
    const [first, last] = [frames[0], kind === "mean" ? frames.at(-1) : frameAt(frames, clock.to)];
    if (kind !== "level") return first && last && series.value(last, first);
    const weight = ({ from, to }: Step) => clock.share(to) - clock.share(from);
    return sum(steps.map((step) => step.value * weight(step))) / sum(steps.map(weight));
  }

  private described({ run, series, steps, overall = Number.NaN }: Line): string {
    const { format, kind } = this.track;
    const name = this.runs.length > 1 ? `${series.name} in run ${run.name}` : series.name;
    if (Number.isNaN(overall) || steps.length === 0) return `${name}: none.`;
    if (kind === "total") return `${name}: ${format(overall)}.`;
    const values = steps.map(({ value }) => value);
    return `${name}: ${format(Math.min(...values))} to ${format(Math.max(...values))}, mean ${format(overall)}.`;
  }

  private y(value: number, height: number): number {
    return height - 1.5 - ((height - 1.5 - PADDING) * value) / (this.top || 1);
  }

  private paint(context: CanvasRenderingContext2D, width: number, height: number): void {
    const { track, clock } = this;
    const x = xOf(clock, width);
    const edge = (steps: Step[], level: (step: Step) => number) =>
      steps.flatMap((step, i): [number, number][] => {
        const [left, right] = [Math.max(-9, x(step.from)), Math.min(width + 9, x(step.to))];
        const outer = i === 0 || i === steps.length - 1;
        const xs = outer || right - left >= STEP_PIXELS ? [left, right] : [(left + right) / 2];
        return xs.map((each) => [each, this.y(level(step), height)]);
      });
    const trace = (points: [number, number][]) => {
      context.beginPath();
      for (const point of points) context.lineTo(...point);
    };
    grid(context, clock, width, height);
    context.lineJoin = "round";
    // in a stack, the edge of an empty layer must not hide that of the layer below
    // The first color is that of a foreground task, which the others must not hide.
    const rank = ({ series }: Line) => Number(!!series.task && series.colour === "--series-0");
    const lines = this.runs
      .flatMap((run) => this.lines.filter((line) => line.run === run).reverse())
      .sort((one, other) => rank(one) - rank(other));
    for (const { run, series, steps } of lines) {
      const quiet = run !== this.runs.at(-1);
      const upper = edge(steps, (step) => step.bottom + step.value);
      context.fillStyle = context.strokeStyle = colour(series.colour);
      if (!quiet && (track.stacked || series.filled)) {
        context.globalAlpha = track.stacked ? 0.24 : 0.14;
        trace([...upper, ...edge(steps, (step) => step.bottom).reverse()]);
        context.fill();
      }
      context.globalAlpha = quiet ? 0.85 : 1;
      context.lineWidth = quiet ? 1 : 1.4;
      context.setLineDash(quiet ? [3, 3] : []);
      trace(upper);
      context.stroke();
      if (track.kind !== "decision" || steps.length > width / 12) continue;
      for (const step of steps) {
        context.beginPath();
        context.arc(x(step.from), this.y(step.value, height), quiet ? 1.5 : 2.2, 0, 2 * Math.PI);
        context.fill();
      }
    }
  }
}
