import { Link } from "./link";

/** The virtual time that all charts show: a stretch, and a moment in it. Infinity stands for the end of the runs. */
export class Clock {
  private readonly link = new Link("t.");
  private readonly listeners: (() => void)[] = [];
  private wanted = { from: 0, to: Infinity, at: Infinity };
  private end = 0;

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

  get at(): number {
    return Math.max(this.from, Math.min(this.wanted.at, this.to));
  }

  get isWhole(): boolean {
    return this.from === 0 && this.to === this.end;
  }

  /** Where a moment lies in the stretch, 0 to 1. */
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

  select(from: number, to: number): void {
    if (to - from < 1) return;
    this.wanted = { from: Math.round(from), to: Math.round(to), at: Infinity };
    this.remember();
    this.tell();
  }

  /** Not with every picture: browsers limit how often an address may change. */
  remember(): void {
    const stated = Object.entries(this.wanted).filter(([key, nanos]) => nanos !== (key === "from" ? 0 : Infinity));
    this.link.replace(Object.fromEntries(stated.map(([key, nanos]) => [key, `${nanos}`])));
  }

  private tell(): void {
    for (const listener of this.listeners) listener();
  }
}
