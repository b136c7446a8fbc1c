import type { Frame } from "../api";
import { h, table } from "../dom";
import { count, sum } from "../figures";
import type { Colours } from "./colours";

const SVG = "http://www.w3.org/2000/svg";
const minus = (later: number[], earlier: number[] = []) => later.map((value, i) => value - (earlier[i] ?? 0));
const spent = (from: Frame, to: Frame) => to.spent.map((row, earner) => minus(row, from.spent[earner]));
const columns = (rows: number[][]) => rows.map((_, spender) => sum(rows.map((row) => row[spender] ?? 0)));

/** The most hits that one task earns or spends from one frame to another. */
export function mostHits(from: Frame, to: Frame): number {
  const hits = spent(from, to);
  return Math.max(1, ...hits.map(sum), ...columns(hits));
}

/** Hits from one frame to another, as ribbons from earners to spenders. `most` hits have the full width. */
export function flow(
  name: string,
  tasks: string[],
  colours: Colours,
  from: Frame,
  to: Frame,
  most: number,
): HTMLElement[] {
  const hits = spent(from, to);
  const scale = 0.8 / most;
  const tops = (totals: number[]) => totals.map((total, task) => task + 0.5 - (scale * total) / 2);
  const left = tops(hits.map(sum));
  const right = tops(columns(hits));
  const svg = document.createElementNS(SVG, "svg");
  svg.setAttribute("viewBox", `0 0 2 ${tasks.length}`);
  svg.setAttribute("preserveAspectRatio", "none");
  svg.ariaHidden = "true";
  for (const [earner, row] of hits.entries()) {
    for (const [spender, moved] of row.entries()) {
      const [a, b, width] = [left[earner] ?? 0, right[spender] ?? 0, moved * scale];
      const ribbon = svg.appendChild(document.createElementNS(SVG, "path"));
      ribbon.setAttribute("d", `M0 ${a}C1 ${a} 1 ${b} 2 ${b}v${width}C1 ${b + width} 1 ${a + width} 0 ${a + width}z`);
      ribbon.style.fill = `var(${colours.task(tasks[earner] ?? "")})`;
      ribbon.style.opacity = earner === spender ? "0.3" : "0.85";
      ribbon.appendChild(document.createElementNS(SVG, "title")).textContent =
        `${tasks[spender]} spent ${count(moved)} hits earned by ${tasks[earner]}`;
      left[earner] = a + width;
      right[spender] = b + width;
    }
  }
  const side = (verb: string, counts: number[]) =>
    h("div", {}, ...tasks.map((task, i) => h("span", {}, h("b", {}, task), `${verb} ${count(counts[i] ?? 0)}`)));
  const picture = h(
    "div",
    { class: "flow" },
    side("earned", minus(to.earned, from.earned)),
    svg,
    side("spent", columns(hits)),
  );
  const many = tasks.length > 3;
  return [
    picture,
    table(
      name,
      ["earned by", ...tasks.map((task, i) => `spent by ${many ? i + 1 : task}`)],
      hits.map((row, i) => [many ? `${i + 1}: ${tasks[i]}` : `${tasks[i]}`, ...row.map(count)]),
    ),
  ];
}
