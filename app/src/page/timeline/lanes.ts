import type { Frame } from "../api";
import type { Clock } from "../clock";
import { colour, h } from "../dom";
import { count, duration, sum } from "../figures";
import type { Run } from "../run";
import { term } from "../terms";
import { type Colours, swatch, union } from "./colours";
import { frameAt, framesOf } from "./films";
import { grid, named, type Picked, type Plan, type Row, row, tag, xOf } from "./row";
import { Surface, snapped } from "./surface";

/** In the order of the enum `Activity`. */
const ACTIVITIES = [
  { name: "running", short: "runs", colour: "--running" },
  { name: "waiting for a CPU", short: "queued", colour: "--runnable" },
  { name: "waiting for I/O", short: "I/O", colour: "--io" },
  { name: "reclaiming or throttled", short: "reclaim", colour: "--reclaim" },
];
const MEANING =
  "Each lane divides a task's time among its states. Zoom in to see single waits. The line is its progress through its accesses, and a triangle marks each moment at which it reads ahead, unless those are too dense. Click a lane to choose the task whose fault you follow.";

const MOST_READ_MARKS = 64;

const whole = (share: number) => `${Math.round(100 * share)}\u00a0%`;

/** A legend, and a lane for each task of each run. kswapd has one if it ran. */
export function lanes(runs: Run[], colours: Colours, clock: Clock): Plan[] {
  const names = union([...runs.map((run) => run.film?.tasks), ["kswapd"]]);
  const plans = names.flatMap((name) =>
    runs.flatMap((run) => {
      const index = run.film?.lanes.findIndex((lane) => lane.name === name && lane.endNanos > 0) ?? -1;
      const key = [name, run.name, runs.length, index, colours.task(name)];
      return index < 0 ? [] : { key, make: () => new Lane(run, runs, index, name, colours.task(name), clock) };
    }),
  );
  const used = ACTIVITIES.filter((_, i) => runs.some((run) => run.film?.frames.at(-1)?.busy.some((lane) => lane[i])));
  const readsAhead = runs.some((run) => run.film?.frames.some(({ ahead }) => sum(ahead) > 0));
  const legend = (): Row => {
    const keys = used.map((each) => h("li", {}, swatch(each.colour), each.name));
    const reads = readsAhead ? [h("li", {}, h("span", { class: "read-mark" }), "reads ahead")] : [];
    const list = h("ul", {}, ...keys, h("li", {}, h("span", { class: "stroke" }), "progress"), ...reads);
    return { element: row("states", [h("h3", {}, term("Tasks", MEANING))], list), draw: () => {} };
  };
  return plans.length ? [{ key: [used, readsAhead], make: legend }, ...plans] : [];
}

/** What the threads of one task do, as shares of each frame's time. */
class Lane implements Row {
  readonly element: HTMLElement;
  private readonly surface = new Surface((...area) => this.paint(...area));
  private readonly value = h("span", { class: "value" });
  private frames: Frame[] = [];

  constructor(
    private readonly run: Run,
    private readonly runs: Run[],
    private readonly index: number,
    private readonly name: string,
    shade: string,
    private readonly clock: Clock,
  ) {
    const label = h("div", {}, swatch(shade), tag(run, runs), named(name), this.value);
    this.element = row("lane", [label], this.surface.element);
  }

  private get lane() {
    return this.run.film?.lanes[this.index] ?? { threads: 1, endNanos: 0 };
  }

  draw(): void {
    const { clock, run, index } = this;
    this.frames = framesOf(run, clock);
    const [first, last] = [this.frames[0], frameAt(this.frames, clock.to)];
    const faults = (last?.faults[index] ?? 0) - (first?.faults[index] ?? 0);
    const parts = this.overall().flatMap((share, i) => (share > 0 ? `${ACTIVITIES[i]?.name} ${whole(share)}` : []));
    const ahead = (last?.readAhead[index] ?? 0) - (first?.readAhead[index] ?? 0);
    if (ahead > 0) parts.push(`${count(ahead)} pages read ahead`);
    if (faults > 0) parts.push(`${count(faults)} major faults`);
    if (run.finished) parts.push(this.ending);
    const text = `${this.name}${this.runs.length > 1 ? ` in run ${run.name}` : ""}: ${parts.join(", ")}`;
    this.surface.element.ariaLabel = text;
    this.value.title = text;
    this.surface.paint();
  }

  /** Names the state that takes most of the time. */
  read(nanos: number | undefined, picked: Picked | undefined): void {
    const next = this.frames.findIndex((frame, i) => i > 0 && frame.nanos > (nanos ?? 0));
    const shares = nanos === undefined ? this.overall() : this.shares(this.frames[next - 1], this.frames[next]);
    const most = Math.max(0, ...shares);
    const over = this.run.finished && this.isTask && (nanos ?? this.clock.from) >= this.lane.endNanos;
    const state = most > 0 ? `${ACTIVITIES[shares.indexOf(most)]?.short} ${whole(most)}` : "idle";
    this.value.textContent = over ? "ended" : state;
    this.element.classList.toggle("picked", picked?.run === this.run && picked.task === this.name);
  }

  pick(): Picked {
    return { run: this.run, task: this.isTask ? this.name : undefined };
  }

  private get isTask(): boolean {
    return this.index < (this.run.film?.tasks.length ?? 0);
  }

  private get isKilled(): boolean {
    const { name, lane, run } = this;
    return run.film?.kills.some((kill) => name.startsWith(`${kill.process}.`) && kill.nanos <= lane.endNanos) ?? false;
  }

  private get ending(): string {
    return `${this.isKilled ? "killed" : this.isTask ? "ends" : "last active"} at ${duration(this.lane.endNanos)}`;
  }

  /** The time of a frame, or the end of the task if that is earlier. */
  private until(frame?: Frame): number {
    return Math.min(frame?.nanos ?? 0, this.isTask ? this.lane.endNanos : Infinity);
  }

  private shares(from?: Frame, to?: Frame): number[] {
    const nanos = this.until(to) - (from?.nanos ?? 0);
    const busy = nanos > 0 ? (to?.busy[this.index] ?? []) : [];
    return busy.map((each, i) => (each - (from?.busy[this.index]?.[i] ?? 0)) / nanos / this.lane.threads);
  }

  private overall(): number[] {
    return this.shares(this.frames[0], this.frames.at(-1));
  }

  /** Reads in most frames would only form a band. */
  private paintReads(context: CanvasRenderingContext2D, x: (nanos: number) => number): void {
    const { frames, index } = this;
    const reads = frames.filter(
      (frame, i) => (frame.readAhead[index] ?? 0) > (frames[i - 1]?.readAhead[index] ?? Infinity),
    );
    context.globalAlpha = 1;
    context.fillStyle = colour("--ink");
    context.beginPath();
    for (const { nanos } of reads.length > MOST_READ_MARKS ? [] : reads) {
      context.moveTo(x(nanos) - 4, 0);
      context.lineTo(x(nanos) + 4, 0);
      context.lineTo(x(nanos), 7);
    }
    context.fill();
  }

  private paint(context: CanvasRenderingContext2D, width: number, height: number): void {
    const { frames, clock, index, run } = this;
    const x = xOf(clock, width);
    const inside = (nanos: number) => snapped(Math.max(-1, Math.min(width + 1, x(nanos))));
    const y = (share: number) => height - 2 - (height - 4) * share;
    const fills = ACTIVITIES.map((each) => colour(each.colour));
    grid(context, clock, width, height);
    context.globalAlpha = run === this.runs.at(-1) ? 1 : 0.6;
    for (const [i, frame] of frames.entries()) {
      const before = frames[i - 1] ?? frame;
      const shares = this.shares(before, frame);
      const [left, right] = [inside(before.nanos), inside(this.until(frame))];
      for (const [state, share] of shares.entries()) {
        const bottom = sum(shares.slice(0, state));
        context.fillStyle = fills[state] ?? "";
        context.fillRect(left, y(bottom + share), right - left, y(bottom) - y(bottom + share));
      }
    }
    this.paintReads(context, inside);
    // the number of accesses is known only if the task has made them all
    const accesses = run.film?.frames.at(-1)?.accesses[index];
    if (!run.finished || !this.isTask) return;
    const { endNanos } = this.lane;
    context.fillStyle = context.strokeStyle = colour("--ink");
    context.globalAlpha = 0.75;
    context.setLineDash(run === this.runs.at(-1) ? [] : [3, 3]);
    context.beginPath();
    for (const frame of accesses && !this.isKilled ? frames : [])
      context.lineTo(inside(this.until(frame)), y((frame.accesses[index] ?? 0) / (accesses ?? 1)));
    context.stroke();
    if (endNanos < clock.from || endNanos > clock.to) return;
    const end = inside(endNanos);
    context.fillRect(end - 2, 1, 2, height - 2);
    const text = this.ending;
    if (end + 8 + context.measureText(text).width < width) context.fillText(text, end + 6, height / 2 + 0.5);
  }
}
