/** The state of the page stands in its address, so that a link holds it. */

import type { Parameters } from "./api";

const current = () => new URLSearchParams(location.hash.slice(1));

function keep(state: URLSearchParams): void {
  history.replaceState(null, "", `#${state}`);
}

/** Opens another view, so that Back returns to this one. */
export function go(prefix: string, parameters: Parameters): void {
  location.hash = address(prefix, parameters);
}

export const address = (prefix: string, parameters: Parameters) =>
  `#${new URLSearchParams(Object.entries(parameters).map(([key, value]) => [prefix + key, value]))}`;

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

  replace(parameters: Parameters): void {
    const state = current();
    for (const key of Object.keys(this.all())) state.delete(this.prefix + key);
    for (const [key, value] of Object.entries(parameters)) state.set(this.prefix + key, value);
    keep(state);
  }
}
