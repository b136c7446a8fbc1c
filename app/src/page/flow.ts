import type { Frame } from "./api";
import { h, series, table } from "./dom";
import { sum } from "./figures";

const SVG = "http://www.w3.org/2000/svg";
const minus = (later: number[], earlier: number[] = []) => later.map((value, i) => value - (earlier[i] ?? 0));
const spent = (from: Frame, to: Frame) => to.spent.map((row, earner) => minus(row, from.spent[earner]));
const columns = (rows: number[][]) => rows.map((_, spender) => sum(rows.map((row) => row[spender] ?? 0)));

/** Hits from one frame to another, as ribbons from earners to spenders, which have their full width at `end`. */
export function flow(tasks: string[], from: Frame, to: Frame, end: Frame): HTMLElement[] {
  const hits = spent(from, to);
  const all = spent(from, end);
  const scale = 0.8 / Math.max(1, ...all.map(sum), ...columns(all));
  const tops = (totals: number[]) => totals.map((total, task) => task + 0.5 - (scale * total) / 2);
  const left = tops(hits.map(sum));
  const right = tops(columns(hits));
  const svg = document.createElementNS(SVG, "svg");
  svg.setAttribute("viewBox", `0 0 2 ${tasks.length}`);
  svg.setAttribute("preserveAspectRatio", "none");
  svg.ariaHidden = "true";
  for (const [earner, row] of hits.entries()) {
    for (const [spender, count] of row.entries()) {
      const [a, b, width] = [left[earner] ?? 0, right[spender] ?? 0, count * scale];
      const ribbon = svg.appendChild(document.createElementNS(SVG, "path"));
      ribbon.setAttribute("d", `M0 ${a}C1 ${a} 1 ${b} 2 ${b}v${width}C1 ${b + width} 1 ${a + width} 0 ${a + width}z`);
      ribbon.style.fill = `var(${series(earner)})`;
      ribbon.style.opacity = earner === spender ? "0.35" : "1";
      ribbon.appendChild(document.createElementNS(SVG, "title")).textContent =
        `${tasks[spender]} spent ${count} hits earned by ${tasks[earner]}`;
      left[earner] = a + width;
      right[spender] = b + width;
    }
  }
  const side = (verb: string, counts: number[]) =>
    h("div", {}, ...tasks.map((task, i) => h("span", {}, h("b", {}, task), `${verb} ${counts[i]}`)));
  const picture = h(
    "div",
    { class: "flow" },
    side("earned", minus(to.earned, from.earned)),
    svg,
    side("spent", columns(hits)),
  );
  picture.style.minHeight = "13rem";
  const many = tasks.length > 3;
  return [
    picture,
    table(
      "Hits",
      ["earned by", ...tasks.map((task, i) => `spent by ${many ? i + 1 : task}`)],
      hits.map((row, i) => [many ? `${i + 1}: ${tasks[i]}` : `${tasks[i]}`, ...row.map(String)]),
    ),
  ];
}
