/** Tells the axes that are quantities from those that are categories. */

import type { Axis } from "./chart";

/** The units of experiment files, by what they measure. */
const UNITS: [kind: string, spelling: RegExp, size: number][] = [
  ["number", /^$/, 1],
  ["number", /^%$/, 0.01],
  ["time", /^(ns|nanos(econds?)?)$/, 1],
  ["time", /^([uµ]s|micros(econds?)?)$/, 1e3],
  ["time", /^(ms|millis(econds?)?)$/, 1e6],
  ["time", /^(s|seconds?)$/, 1e9],
  ["time", /^(m|minutes?)$/, 6e10],
  ["time", /^(h|hours?)$/, 3.6e12],
  ["size", /^(B|bytes?)$/, 1],
  ...[..."KMGT"].flatMap<[string, RegExp, number]>((prefix, i) => [
    ["size", new RegExp(`^${prefix}(iB?)?$`), 1024 ** (i + 1)],
    ["size", new RegExp(`^${prefix}B$`, "i"), 1000 ** (i + 1)],
  ]),
];

/** Linux 6.12 comes after 6.8, and there is nothing between two versions. */
export const isVersion = (name: string) => name === "kernel";

/** The values to scale, or nothing if they are not different amounts of one kind. */
export function numeric(name: string, labels: string[]): Axis | undefined {
  const amounts = labels.map((label) => {
    const [, digits, unit = ""] = /^"?([+-]?\d*\.?\d+(?:e[+-]?\d+)?)\s*(.*?)"?$/i.exec(label) ?? [];
    const [kind, , size = 1] = UNITS.find(([, spelling]) => spelling.test(unit)) ?? [unit];
    return { label, kind, x: Number(digits) * size };
  });
  // a bare 0 needs no unit
  const kinds = new Set(amounts.filter(({ x }) => x !== 0).map(({ kind }) => kind));
  const xs = new Set(amounts.map(({ x }) => x).filter(Number.isFinite));
  const isQuantity = !isVersion(name) && kinds.size === 1 && xs.size === labels.length && xs.size > 1;
  return isQuantity ? { name, points: amounts.sort((a, b) => a.x - b.x) } : undefined;
}
