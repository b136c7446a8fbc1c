import { type Decision, job, Latest } from "../api";
import type { Clock } from "../clock";
import { button, h, type Status } from "../dom";
import { duration } from "../figures";
import type { Run } from "../run";

/** At speed 1 the range takes so long. */
const MILLIS = 12_000;

const SPEEDS = [0.25, 1, 4];

/** The diagram of messages, which sets the pace while it is shown. */
export interface Reel {
  readonly isShown: boolean;

  /**
   * Shows the next message, and returns for how many milliseconds it should stay; undefined at the end.
   * If the visitor has moved the cursor, it continues from there in the given run.
   */
  advance(run: Run | undefined, pause: () => void): number | undefined;

  stop(): void;
}

/** Moves the cursor: by playing, or from one readahead decision to the next. */
export class Player {
  private readonly pairs: { play: HTMLElement; menu: HTMLSelectElement }[] = [];
  private speed = 1;
  readonly next = button("Next decision", () => this.step(), { title: "Move to the next readahead decision" });
  private readonly fetching = new Latest((why, retry) => this.status.fail(why, retry));
  private request = 0;

  /** The decisions that follow a moment of a run. */
  private ahead = { run: "", nanos: Number.NaN, decisions: [] as Decision[] };

  constructor(
    private readonly clock: Clock,
    private readonly reel: Reel,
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

  /** A button and a menu of speeds. The timeline and the diagram each have a pair. */
  controls(): HTMLElement[] {
    const play = button("Play", () => this.toggle(), { class: "play" });
    const speeds = SPEEDS.map((speed) => new Option(`${speed}×`, `${speed}`, false, speed === this.speed));
    const menu = h("select", { "aria-label": "Speed" }, ...speeds);
    menu.addEventListener("change", () => {
      this.speed = Number(menu.value);
      this.showControls();
    });
    this.pairs.push({ play, menu });
    return [play, menu];
  }

  toggle(): void {
    if (this.isPlaying) this.pause();
    else this.start();
  }

  pause(): void {
    cancelAnimationFrame(this.request);
    this.request = 0;
    this.showControls();
    this.reel.stop();
    this.clock.remember();
    this.clock.tell();
  }

  private showControls(): void {
    for (const { play, menu } of this.pairs) {
      play.textContent = this.isPlaying ? "Pause" : "Play";
      menu.value = `${this.speed}`;
    }
  }

  private start(): void {
    const { clock, reel } = this;
    let last = performance.now();
    let due = 0;
    const advance = (millis: number) => {
      // Another view has replaced this one, and owns the link now.
      if (!this.next.isConnected) return;
      const passed = (millis - last) * this.speed;
      last = millis;
      let goesOn = true;
      if (reel.isShown) {
        due -= passed;
        const stay = due > 0 ? due : reel.advance(this.run(), () => this.pause());
        goesOn = stay !== undefined;
        due = stay ?? 0;
      } else {
        clock.moveTo(clock.at + Math.max(1, (passed * clock.span) / MILLIS));
        goesOn = clock.at < clock.to;
      }
      if (goesOn) this.request = requestAnimationFrame(advance);
      else this.pause();
    };
    if (!reel.isShown && clock.at === clock.to) clock.moveTo(clock.from);
    this.forget();
    this.request = requestAnimationFrame(advance);
    this.showControls();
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
