import { job, Latest, type Parameters } from "../api";
import type { Batch } from "./faults";

/** The next batch is asked for when so few faults are left, because its replay can take seconds. */
const RESERVE = 12;

/** Fetches the batch that follows the one that is being played. */
export class NextBatch {
  private readonly fetching: Latest;
  private after?: Batch;
  private next?: Batch;

  constructor(failed: (why: string) => void) {
    this.fetching = new Latest(failed);
  }

  /** Undefined until it has arrived. */
  of(batch: Batch, index: number, query: Parameters): Batch | undefined {
    const last = batch.faults.at(-1);
    if (batch !== this.after && last && batch.later && batch.faults.length - index <= RESERVE) {
      this.forget();
      this.after = batch;
      this.fetching.begin(async (signal) => {
        this.next = await job<Batch>("faults", { ...query, "fault.number": `${last.number + 1}` }, signal);
      });
    }
    return batch === this.after ? this.next : undefined;
  }

  forget(): void {
    this.fetching.stop();
    this.after = this.next = undefined;
  }
}
