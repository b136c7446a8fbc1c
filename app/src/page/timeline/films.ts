/** A film has at most 256 frames. For a short range, the server makes a finer one. */

import { type Film, type Frame, job, Latest } from "../api";
import type { Clock } from "../clock";
import type { Run } from "../run";

type Cut = { from: number; to: number; film: Film };

/** A cut reaches this share of the range beyond each side, so that a short pan stays inside it. */
const MARGIN = 0.2;

/** A cut that is longer than so many ranges is too coarse. */
const COARSEST = 1.9;

const MOST_CUTS = 8;
const SETTLE_MILLIS = 200;

/** The finer films of each complete film. */
const cuts = new WeakMap<Film, Cut[]>();

export const endOf = (film: Film) => film.frames.at(-1)?.nanos ?? 0;

function finest(film: Film, clock: Clock): Cut {
  const whole = { from: 0, to: endOf(film), film };
  return (cuts.get(film) ?? [])
    .filter(({ from, to }) => from <= clock.from && to >= Math.min(clock.to, whole.to))
    .reduce((best, cut) => (cut.to - cut.from < best.to - best.from ? cut : best), whole);
}

/** The finest frames that cover the range, from the last one before it to the first one after it. */
export function framesOf(run: Run, clock: Clock): Frame[] {
  const frames = run.film ? finest(run.film, clock).film.frames : [];
  const first = frames.findLastIndex(({ nanos }) => nanos <= clock.from);
  const last = frames.findIndex(({ nanos }) => nanos >= clock.to);
  return frames.slice(Math.max(0, first), last < 0 ? undefined : last + 1);
}

export const frameAt = (frames: Frame[], nanos: number) => frames.findLast((each) => each.nanos <= nanos) ?? frames[0];

/** Fetches the finer films that the clock's range needs, one run at a time. */
export class Refiner {
  private readonly fetching: Latest;
  private asked = "";

  constructor(
    private readonly clock: Clock,
    private readonly busy: (is: boolean) => void,
    failed: (why: string, retry: () => void) => void,
  ) {
    this.fetching = new Latest((why, retry) => {
      busy(false);
      failed(why, retry);
    });
  }

  refine(runs: Run[]): void {
    const { clock } = this;
    const coarse = runs.flatMap(({ name, film, finished, parameters }) => {
      if (!film || !finished || clock.from >= endOf(film)) return [];
      const { from, to } = finest(film, clock);
      return to - from > COARSEST * clock.span ? { name, film, parameters } : [];
    });
    const next = coarse.at(-1);
    const asked = next ? JSON.stringify([next.name, next.parameters, clock.from, clock.to]) : "";
    if (asked === this.asked) return;
    this.asked = asked;
    this.fetching.stop();
    this.busy(next !== undefined);
    if (!next) return;
    const margin = Math.floor(MARGIN * clock.span);
    const [from, to] = [Math.max(0, clock.from - margin), clock.to + margin];
    this.fetching.begin(async (signal) => {
      await new Promise((settled) => setTimeout(settled, SETTLE_MILLIS));
      signal.throwIfAborted();
      const film = await job<Film>("film", { ...next.parameters, from: `${from}`, to: `${to}` }, signal);
      cuts.set(next.film, [...(cuts.get(next.film) ?? []), { from, to, film }].slice(-MOST_CUTS));
      clock.tell();
    });
  }
}
