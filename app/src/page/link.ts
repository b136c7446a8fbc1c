/** The state of the page stands in its address, so that a link holds it, and Back returns to it. */

import type { Parameters } from "./api";

/** Changes of one control that follow each other this closely, as with a held key, are one step. */
const GESTURE_MILLIS = 400;

const current = () => new URLSearchParams(location.hash.slice(1));

let last = { control: "", at: -Infinity };

/** Once the address is another step's, the old view must not write to it any more. */
let leaving = false;

function keep(state: URLSearchParams): void {
  if (!leaving) history.replaceState(null, "", `#${state}`);
}

/** A view is made from its link, so it is made again for each step of the history. */
export function followHistory(): void {
  addEventListener("hashchange", () => {
    leaving = true;
    location.reload();
  });
}

/** Comes before a change that Back should undo. */
export function step(control = ""): void {
  const continues = control !== "" && control === last.control && performance.now() - last.at < GESTURE_MILLIS;
  last = { control, at: performance.now() };
  if (!continues && !leaving) history.pushState(null, "", location.href);
}

/** Opens another view, so that Back returns to this one. */
export function go(prefix: string, parameters: Parameters): void {
  location.hash = address(prefix, parameters);
}

export const prefixed = (prefix: string, parameters: Parameters): Parameters =>
  Object.fromEntries(Object.entries(parameters).map(([key, value]) => [prefix + key, value]));

export const address = (prefix: string, parameters: Parameters) =>
  `#${new URLSearchParams(prefixed(prefix, parameters))}`;

/** The keys that begin with a prefix: "a." and "b." of the two runs, "t." of time. */
export class Link {
  constructor(private readonly prefix: string) {}

  all(): Parameters {
    const own = [...current()].filter(([key]) => key.startsWith(this.prefix));
    return Object.fromEntries(own.map(([key, value]) => [key.slice(this.prefix.length), value]));
  }

  set(key: string, value: string): void {
    this.replace({ ...this.all(), [key]: value });
  }

  /** Removes a key that is meant for one use, and returns its value. */
  take(key: string): string | undefined {
    const { [key]: value, ...others } = this.all();
    if (value !== undefined) this.replace(others);
    return value;
  }

  replace(parameters: Parameters): void {
    const state = current();
    for (const key of Object.keys(this.all())) state.delete(this.prefix + key);
    for (const [key, value] of Object.entries(parameters)) state.set(this.prefix + key, value);
    keep(state);
  }
}
