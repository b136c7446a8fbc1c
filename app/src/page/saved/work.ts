/** Saved results, from the files that the commands wrote. */

import { job, type Summary, type WithEvidence } from "../api";
import { button, h } from "../dom";
import type { Link } from "../link";
import { type Comparison, comparison } from "./comparison";
import { type Curve, curve } from "./curve";
import { LeagueView } from "./league";
import { curveMap, type Growth } from "./map";
import { answer } from "./parts";
import { showRecording } from "./recording";
import { type Reproduction, reproduction } from "./reproduction";
import { type Suite, suite } from "./suite";

export type Work =
  | { kind: "run"; content: Summary }
  | { kind: "curve"; content: Curve }
  | { kind: "map" | "plan"; content: string }
  | { kind: "comparison"; content: Comparison }
  | { kind: "suite"; content: Suite }
  | { kind: "reproduction"; content: Reproduction }
  | { kind: "recording"; content: string };

/** Makes the runs of a curve file that has lines, and no map. */
async function emulate(source: string, place: HTMLElement, link: Link): Promise<void> {
  const runs = new AbortController();
  const bar = h("progress", { "aria-label": "Share of the runs that are done" });
  const stop = button("Stop", () => runs.abort());
  place.append(answer("Drawing the curve…", "", h("div", { class: "row running" }, bar, stop)));
  const content = await job<Curve, Growth>("curve", { source }, runs.signal, ({ share }) => {
    bar.value = share;
  }).catch((error) => Promise.reject(runs.signal.aborted ? new Error("You have stopped the curve.") : error));
  place.replaceChildren();
  showWork({ kind: "curve", content }, source, place, link);
}

/** The changes of each workload follow the league. Many variants have hundreds, so they start folded. */
function showLeague(content: Suite, source: string, place: HTMLElement, link: Link): Promise<void> {
  const league = new LeagueView(source, link);
  const [, ...changes] = suite(content);
  const title = h("summary", {}, "The change on each workload");
  const folded = h("details", { class: "whole folded" }, title, h("div", { class: "cards" }, ...changes));
  folded.open = content.variants.length === 1;
  place.append(league.element, folded);
  return league.draw();
}

/** Throws if a file lacks what its kind has. The promise of a recording or a curve file lasts until that is emulated. */
export function showWork(work: Work, source: string, place: HTMLElement, link: Link): Promise<void> | undefined {
  if (work.kind === "recording") return showRecording(work.content, place, link);
  if (work.kind === "plan") return emulate(source, place, link);
  if (work.kind === "suite" && work.content.league) return showLeague(work.content, source, place, link);
  if (work.kind === "curve") place.append(...curve(work.content));
  else if (work.kind === "map") place.append(...curveMap(source, link));
  else if (work.kind === "comparison") place.append(...comparison(work.content));
  else if (work.kind === "suite") place.append(...suite(work.content));
  else if (work.kind === "reproduction") place.append(...reproduction(work.content));
  const line = (work.content as WithEvidence).evidence?.line;
  // A map has its own.
  if (line && !place.querySelector(".of-map")) place.querySelector(".answer")?.append(h("p", { class: "hint" }, line));
}
