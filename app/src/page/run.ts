import { type Film, type Finished, job, Latest, type Parameters } from "./api";
import { Link, prefixed } from "./link";

/** What the views know of a run. */
export type Run = { name: "A" | "B"; parameters: Parameters; film?: Film; finished?: Finished; failure?: string };

/** A change that follows another this closely waits a little, so that a held arrow key starts few runs. */
const REPEAT_MILLIS = 300;
const SETTLE_MILLIS = 100;

/** Keeps one run in step with its part of the link. */
export class Runner implements Run {
  readonly link: Link;
  parameters: Parameters = {};
  film?: Film;
  finished?: Finished;
  failure?: string;

  /** Whether the film is still that of the settings before. */
  stale = false;

  private changedAt = -Infinity;
  private readonly running = new Latest((why) => {
    this.failure = why;
    this.film = undefined;
    this.stale = false;
    this.changed();
  });

  constructor(
    readonly name: "A" | "B",
    private readonly changed: () => void,
  ) {
    this.link = new Link(`${name.toLowerCase()}.`);
  }

  get isOpen(): boolean {
    return this.parameters.source !== undefined;
  }

  get isRunning(): boolean {
    return this.isOpen && !this.finished && !this.failure;
  }

  /** Runs these parameters unless it has already; without a source it closes. */
  open(parameters: Parameters): void {
    if (JSON.stringify(parameters) === JSON.stringify(this.parameters) && !this.failure) return;
    if (parameters.source !== this.parameters.source) this.film = undefined;
    this.parameters = parameters;
    this.finished = undefined;
    this.failure = undefined;
    this.stale = this.film !== undefined;
    this.running.stop();
    if (this.isOpen) this.running.begin((signal) => this.run(signal));
  }

  private async run(signal: AbortSignal): Promise<void> {
    const repeated = performance.now() - this.changedAt < REPEAT_MILLIS;
    this.changedAt = performance.now();
    if (repeated) await new Promise((settled) => setTimeout(settled, SETTLE_MILLIS));
    this.finished = await job<Finished>("run", this.parameters, signal, (film: Film) => {
      this.film = film;
      this.stale = false;
      this.changed();
    });
    this.changed();
  }
}

/** The parameters of a request about two runs. */
export const paired = (a: Run, b: Run): Parameters => ({
  ...a.parameters,
  ...prefixed("b.", b.parameters),
});
