/** The answer to a question: a sentence and its numbers, the candidates, the steps and the caveats. */

import { copyable } from "../copyable";
import { type Child, h, table } from "../dom";
import { count, duration, number, percent, signed } from "../figures";
import { card, list, sentence } from "./parts";
import { interval, ranking } from "./ranking";
import type { Answered, Diagnosis, Question, SelfCheck, Verdict } from "./types";

const tile = (label: string, ...parts: Child[]) => h("div", {}, h("dt", {}, label), h("dd", {}, ...parts));

/** Four numbers at most. Each is that of the recommendation, followed by the current one. */
function numbers({ set, overall, effects, why, goal, pressure: { now, advised } }: Verdict): HTMLElement {
  const pair = (label: string, before: number | null, after: number, format: (value: number) => string) =>
    tile(
      label,
      h("b", {}, format(after)),
      ...(set.length > 0 && before !== null ? [h("small", {}, `currently ${format(before)}`)] : []),
    );
  const time = (nanos: number) => duration(nanos);
  const tiles: HTMLElement[] = [];
  if (overall && goal.name === "fast") {
    const gain = h("b", { class: "better" }, signed(overall.change));
    const range = interval(overall).replace(/^[^a]/, "95\u00a0% CI $&");
    tiles.push(tile(`Elapsed time${goal.process ? ` of ${goal.process}` : ""}`, gain, h("small", {}, range)));
  }
  if (advised.waitNanos !== null) tiles.push(pair(`${goal.process} waits`, now.waitNanos, advised.waitNanos, time));
  if (now.kills.length + advised.kills.length > 0)
    tiles.push(pair("Kills", now.kills.length, advised.kills.length, count));
  const own = effects.filter((effect) => effect.name === goal.process);
  for (const effect of (own.length > 0 ? own : effects).slice(0, 3 - tiles.length))
    tiles.push(pair(`${effect.name} takes`, effect.nowNanos, effect.advisedNanos, time));
  tiles.push(pair("Memory pressure", now.some, advised.some, percent));
  const faults = why.find((cause) => cause.name === "major faults");
  if (faults) tiles.push(pair("Major faults", faults.now, faults.advised, (each) => count(Math.round(each))));
  return h("dl", { class: "numbers" }, ...tiles.slice(0, 4));
}

function steps({ commands }: Verdict): HTMLElement[] {
  if (!commands) return [];
  if (commands.tryNow.length === 0) return [card("Steps", h("p", {}, commands.audience))];
  const step = (title: string, hint: string, lines: string[]) =>
    copyable(h("h4", {}, title), hint, `the ${title.replace(/.*: /, "")} step`, lines.join("\n"));
  return [
    card(
      "Steps",
      // the rest is about an option of the command line
      h("p", { class: "hint" }, commands.audience.replace(/\. .*/, ".")),
      ...list(commands.warnings.map((warning) => `Warning: ${warning}`)),
      step("Step 1: Apply", "Lasts until the next reboot.", commands.tryNow),
      step("Step 2: Persist", "Takes effect by the next reboot.", commands.persist),
      step("Undo", "Reverts both. If you have rebooted since step 2, reboot again.", commands.undo),
    ),
  ];
}

function selfCheck({ agrees, rates }: SelfCheck): HTMLElement {
  const rows = rates.map(({ name, observed, emulated, factor }) => {
    const format = name.includes("pressure") ? percent : number;
    return [name, format(observed), format(emulated), factor.toFixed(2)];
  });
  return card(
    "Self-check",
    h("p", { class: "hint" }, `The emulation ${agrees ? "agrees" : "disagrees"} with what the machine did.`),
    table("Self-check", ["Rate", "Observed", "Emulated", "Factor"], rows),
  );
}

function diagnosis({ sentences: [cause = "", ...figures], command }: Diagnosis): HTMLElement {
  const hint = "Run this on the machine, and paste its output too.";
  return card(
    "Diagnosis",
    h("p", {}, h("b", {}, cause)),
    ...list(figures),
    ...(command ? [copyable(h("h4", {}, "More evidence"), hint, "the command for more evidence", command)] : []),
  );
}

function comparison(source: string, { advised }: Answered): HTMLElement[] {
  if (!advised) return [];
  const state = new URLSearchParams({ "a.source": source, "b.source": source });
  for (const [key, value] of Object.entries(advised)) state.set(`b.${key}`, value);
  // in a new tab, because leaving would lose an answer that took minutes
  return [h("a", { class: "button", href: `#${state}`, target: "_blank" }, "Compare both runs")];
}

export function reply(question: Question, answered: Answered): HTMLElement[] {
  const { advice, findings, caveats, notes, command, text } = answered;
  const verdict = advice.goal ? advice : undefined;
  // A healthy machine and an unknown workload get no times.
  const timed = advice.headroom || advice.ranges ? undefined : verdict;
  const saved = question.files.length > 0 ? "Save the pasted files under their names first." : "";
  const [direct, ...details] = advice.scenario?.sentences ?? [];
  const headline = (text: string) => h("h2", { tabindex: "-1" }, text);
  return [
    ...(advice.diagnosis ? [diagnosis(advice.diagnosis)] : []),
    h(
      "section",
      { class: "card answer", "aria-label": "Answer" },
      ...(advice.scenario ? [h("p", { class: "asked" }, advice.scenario.question)] : []),
      ...(direct ? [h("div", { class: "direct" }, headline(direct), h("p", {}, details.join(" ")))] : []),
      h(
        "div",
        { class: "heading" },
        direct ? h("h3", {}, answered.sentence) : headline(answered.sentence),
        ...comparison(question.source, answered),
      ),
      ...(timed ? [numbers(timed)] : []),
      ...list(findings),
      h("p", { class: "hint" }, advice.evidence.line),
    ),
    ...(timed ? ranking(answered, timed) : []),
    ...(advice.selfCheck ? [selfCheck(advice.selfCheck)] : []),
    ...(caveats.length + notes.length > 0 ? [card("Caveats", ...list([...caveats, ...notes.map(sentence)]))] : []),
    ...(verdict ? steps(verdict) : []),
    card(
      "On the command line",
      copyable(h("h4", {}, "Command"), saved, "the command", command),
      h("details", {}, h("summary", {}, "The answer as text"), h("pre", { class: "command" }, text)),
    ),
  ];
}
