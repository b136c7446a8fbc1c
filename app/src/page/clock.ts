import { Link } from "./link";

const SHORTEST_NANOS = 1000;
const REMEMBER_MILLIS = 200;

/** The virtual time that all views show: a range, and a cursor in it. Infinity stands for the end of the runs. */
export class Clock {
  private readonly link = new Link("t.");
  private readonly listeners: (() => void)[] = [];
  private wanted = { from: 0, to: Infinity, at: Infinity };
  private end = 0;
  private remembering = 0;

  constructor() {
    for (const key of ["from", "to", "at"] as const) {
      const nanos = Number(this.link.all()[key]);
      if (nanos >= (key === "to" ? 1 : 0)) this.wanted[key] = nanos;
    }
  }

  get to(): number {
    return Math.min(this.wanted.to, this.end);
  }

  get from(): number {
    return this.wanted.from < this.to ? this.wanted.from : 0;
  }

  get span(): number {
    return this.to - this.from;
  }

  /** Undefined if there is none in the range. */
  get cursor(): number | undefined {
    const { at } = this.wanted;
    return at >= this.from && at <= this.to ? at : undefined;
  }

  /** The cursor, or else the end of the range. */
  get at(): number {
    return this.cursor ?? this.to;
  }

  get isWhole(): boolean {
    return this.from === 0 && this.to === this.end;
  }

  /** Where a moment is in the range, 0 to 1. */
  share(nanos: number): number {
    return Math.max(0, Math.min(1, (nanos - this.from) / Math.max(1, this.to - this.from)));
  }

  listen(listener: () => void): void {
    this.listeners.push(listener);
  }

  endsAt(nanos: number): void {
    this.end = nanos;
    this.tell();
  }

  moveTo(nanos: number): void {
    this.wanted.at = nanos < this.to ? Math.round(nanos) : Infinity;
    this.tell();
  }

  select(from: number, to: number, at = Infinity): void {
    if (to - from < 1) return;
    this.wanted = { from: Math.round(from), to: Math.round(to), at };
    this.remember();
    this.tell();
  }

  /** Scales the range, and leaves one moment where it is. */
  zoom(factor: number, around = this.cursor ?? this.from + this.span / 2): void {
    const span = Math.min(this.end, Math.max(SHORTEST_NANOS, this.span * factor));
    this.view(around - span * this.share(around), span);
  }

  pan(nanos: number): void {
    this.view(this.from + nanos, this.span);
  }

  /** Moves the cursor, and the range with it if necessary. */
  reveal(nanos: number): void {
    this.pan(nanos < this.from ? nanos - this.from : Math.max(0, nanos + 1 - this.to));
    this.moveTo(Math.max(this.from, Math.min(nanos, this.to - 1)));
  }

  private view(start: number, span: number): void {
    const from = Math.round(Math.max(0, Math.min(start, this.end - span)));
    const to = from + Math.round(span);
    this.wanted = { from, to: to < this.end ? to : Infinity, at: this.wanted.at };
    clearTimeout(this.remembering);
    this.remembering = window.setTimeout(() => this.remember(), REMEMBER_MILLIS);
    this.tell();
  }

  /** Not with every picture: browsers limit how often an address may change. */
  remember(): void {
    const stated = Object.entries(this.wanted).filter(([key, nanos]) => nanos !== (key === "from" ? 0 : Infinity));
    this.link.replace(Object.fromEntries(stated.map(([key, nanos]) => [key, `${nanos}`])));
  }

  /** Has all views look again. */
  tell(): void {
    for (const listener of this.listeners) listener();
  }
}
