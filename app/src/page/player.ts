import { type Decision, job, Latest, type Parameters } from "./api";
import type { Clock } from "./clock";
import { button, h, Status, select } from "./dom";
import { duration } from "./figures";

/** At speed 1 the stretch takes so long. */
const MILLIS = 12_000;
const STEPS = 1000;

/** Moves the clock: by playing, by hand, or from one window decision of run A to the next. */
export class Player {
  readonly element: HTMLElement;
  private readonly status = new Status();
  private readonly play = button("Play", () => (this.request ? this.pause() : this.start()), { class: "play" });
  private readonly fetching = new Latest((why) => this.status.say(why, true));
  private request = 0;
  private speed = 1;

  /** The decisions that follow a moment of a run. */
  private ahead = { run: "", nanos: Number.NaN, decisions: [] as Decision[] };

  constructor(
    private readonly clock: Clock,
    private readonly run: () => Parameters,
  ) {
    const now = h("span", { class: "now" });
    const position = h("input", { type: "range", max: `${STEPS}`, "aria-label": "Virtual time" });
    // each of these buttons disables itself, and would take the focus with it
    const zoom = (from: number, to: number) => {
      clock.select(from, to);
      position.focus({ preventScroll: true });
    };
    const whole = button("Whole run", () => zoom(0, Infinity));
    const from = button("From here", () => zoom(clock.at, clock.to));
    const to = button("Up to here", () => zoom(clock.from, clock.at));
    position.addEventListener("input", () => {
      this.status.say("");
      clock.moveTo(clock.from + ((clock.to - clock.from) * position.valueAsNumber) / STEPS);
    });
    position.addEventListener("change", () => clock.remember());
    clock.listen(() => {
      now.textContent = duration(clock.at, 4);
      position.valueAsNumber = STEPS * clock.share(clock.at);
      position.ariaValueText = now.textContent;
      whole.disabled = clock.isWhole;
      from.disabled = clock.at === clock.from || clock.at === clock.to;
      to.disabled = from.disabled;
      this.element.hidden = clock.to === 0;
    });
    const speed = select("Speed", ["0.25×", "1×", "4×"], "1×", (value) => {
      this.speed = Number.parseFloat(value);
    });
    this.element = h(
      "section",
      { class: "player", "aria-label": "Player", hidden: "" },
      this.status.element,
      h(
        "div",
        { class: "row" },
        this.play,
        button("Next decision", () => this.step()),
        speed,
        position,
        now,
        h("span", { class: "row" }, from, to, whole),
      ),
    );
  }

  /** What was said of a decision holds for its run alone. */
  forget(): void {
    this.fetching.stop();
    this.status.say("");
  }

  private start(): void {
    const { clock } = this;
    let last = performance.now();
    const advance = (millis: number) => {
      clock.moveTo(clock.at + Math.max(1, ((millis - last) * this.speed * (clock.to - clock.from)) / MILLIS));
      last = millis;
      if (clock.at < clock.to) this.request = requestAnimationFrame(advance);
      else this.pause();
    };
    if (clock.at === clock.to) clock.moveTo(clock.from);
    this.forget();
    this.play.textContent = "Pause";
    this.request = requestAnimationFrame(advance);
  }

  private pause(): void {
    cancelAnimationFrame(this.request);
    this.request = 0;
    this.play.textContent = "Play";
    this.clock.remember();
  }

  private step(): void {
    const { clock } = this;
    const run = JSON.stringify(this.run());
    this.pause();
    this.fetching.begin(async (signal) => {
      if (this.ahead.run !== run || this.ahead.nanos !== clock.at || this.ahead.decisions.length === 0) {
        const nanos = clock.at === clock.to ? clock.from - 1 : clock.at;
        this.status.say("Replaying to this time ...");
        this.ahead = { run, nanos, decisions: await job("decisions", { ...this.run(), after: `${nanos}` }, signal) };
      }
      const next = this.ahead.decisions.shift();
      if (!next || next.nanos > clock.to)
        return this.status.say("There are no more readahead decisions in this time range.");
      this.ahead.nanos = next.nanos;
      clock.moveTo(next.nanos);
      clock.remember();
      this.status.say(
        `Run A, ${duration(next.nanos, 7)}: ${next.task} gets a window of ${next.window}${next.stolen ? " that it did not earn" : ""}: ${next.why}.`,
      );
    });
  }
}
