/** Notices what changes in the served directories, and that the server has stopped. */

import { type Catalogue, type Entry, get, type Parameters, Refused } from "./api";
import { h } from "./dom";
import { Link } from "./link";
import { relist } from "./picker";
import { poll } from "./poll";
import { readSources, renew } from "./versions";

/** By source: a text that changes when the file does. */
export type Stamps = Record<string, string>;

const LOOK_MILLIS = 2000;

/** A large directory takes long to search, so the page rests in proportion. */
const REST_FACTOR = 20;

const isSweep = (stamp?: string) => stamp === "sweep" || stamp === "unfinished";

/** A file may also have changed through what it includes, which only reading it again shows. */
async function check(before: Stamps, now: Stamps): Promise<void> {
  const linked = new Link("").all();
  for (const source of [linked["a.source"], linked["b.source"]])
    if (source && before[source] !== now[source] && !(isSweep(before[source]) && isSweep(now[source])))
      return renew(source);
  const again = (run: Parameters) =>
    get("settings", run).catch((error) => error instanceof Refused && renew(run.source ?? ""));
  await Promise.all(readSources().map(again));
}

export function watch(menu: Entry[], first: Stamps, before: HTMLElement): void {
  const lost = h("p", { role: "status", class: "edited" });
  let stamps = first;
  const look = async () => {
    const began = performance.now();
    try {
      const now = await get<Stamps>("stamps");
      if (JSON.stringify(now) !== JSON.stringify(stamps)) {
        relist(menu, (await get<Catalogue>("catalogue")).entries);
        await check(stamps, now);
        stamps = now;
      }
      lost.remove();
      return Math.max(LOOK_MILLIS, Math.min(5 * LOOK_MILLIS, REST_FACTOR * (performance.now() - began)));
    } catch (error) {
      const { message } = error as Error;
      if (lost.textContent !== message) lost.textContent = message;
      if (!lost.isConnected) before.before(lost);
      return LOOK_MILLIS;
    }
  };
  setTimeout(() => poll(look), LOOK_MILLIS);
}
