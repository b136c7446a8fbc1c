import { type Decision, job, Latest } from "../api";
import type { Clock } from "../clock";
import { button, h, type Status } from "../dom";
import { duration } from "../figures";
import type { Run } from "../run";

/** At speed 1 the range takes so long. */
const MILLIS = 12_000;

/** Moves the cursor: by playing, or from one readahead decision to the next. */
export class Player {
  private readonly play = button("Play", () => this.toggle(), { class: "play" });
  private readonly speed = h(
    "select",
    { "aria-label": "Speed" },
    ...[0.25, 1, 4].map((speed) => new Option(`${speed}×`, `${speed}`, false, speed === 1)),
  );
  readonly next = button("Next decision", () => this.step(), { title: "Move to the next readahead decision" });
  readonly controls = [this.play, this.speed, this.next];
  private readonly fetching = new Latest((why) => this.status.say(why, true));
  private request = 0;

  /** The decisions that follow a moment of a run. */
  private ahead = { run: "", nanos: Number.NaN, decisions: [] as Decision[] };

  constructor(
    private readonly clock: Clock,
    private readonly status: Status,
    private readonly run: () => Run | undefined,
    private readonly decided: (run: Run, task: string) => void,
  ) {}

  get isPlaying(): boolean {
    return this.request !== 0;
  }

  /** What was said of a decision is true only of its run and its moment. */
  forget(): void {
    this.fetching.stop();
    this.status.say("");
  }

  toggle(): void {
    if (this.isPlaying) this.pause();
    else this.start();
  }

  pause(): void {
    cancelAnimationFrame(this.request);
    this.request = 0;
    this.play.textContent = "Play";
    this.clock.remember();
    this.clock.tell();
  }

  private start(): void {
    const { clock } = this;
    let last = performance.now();
    const advance = (millis: number) => {
      clock.moveTo(clock.at + Math.max(1, ((millis - last) * Number(this.speed.value) * clock.span) / MILLIS));
      last = millis;
      if (clock.at < clock.to) this.request = requestAnimationFrame(advance);
      else this.pause();
    };
    if (clock.at === clock.to) clock.moveTo(clock.from);
    this.forget();
    this.play.textContent = "Pause";
    this.request = requestAnimationFrame(advance);
  }

  private step(): void {
    const { clock } = this;
    const run = this.run();
    if (!run) return;
    const asked = JSON.stringify(run.parameters);
    this.pause();
    this.fetching.begin(async (signal) => {
      if (this.ahead.run !== asked || this.ahead.nanos !== clock.cursor || this.ahead.decisions.length === 0) {
        const nanos = clock.cursor ?? clock.from - 1;
        this.status.say("Looking for the next decision ...");
        const decisions = await job<Decision[]>("decisions", { ...run.parameters, after: `${nanos}` }, signal);
        this.ahead = { run: asked, nanos, decisions };
      }
      const next = this.ahead.decisions.shift();
      if (!next) return this.status.say(`Run ${run.name} has no more readahead decisions.`);
      this.ahead.nanos = next.nanos;
      this.decided(run, next.task);
      clock.reveal(next.nanos);
      this.status.say(
        `Run ${run.name}, ${duration(next.nanos, 7)}: ${next.task} gets a window of ${next.window}${next.stolen ? " that it did not earn" : ""}: ${next.why}.`,
      );
    });
  }
}
