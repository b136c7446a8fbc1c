import type { Unit } from "./api";

export const number = (value: number) =>
  `${Math.abs(value) >= 1000 ? Math.round(value) : Number(value.toPrecision(3))}`;
export const count = (value: number) => value.toLocaleString("en-US");
export const percent = (share: number | null) => (share === null ? "-" : `${(100 * share).toFixed(1)}\u00a0%`);
export const signed = (share: number) =>
  Math.abs(share) < 0.0005 ? percent(0) : `${share > 0 ? "+" : ""}${percent(share)}`;
export const mebibytes = (value: number) => `${number(value)} MiB`;
export const sum = (values: number[]) => values.reduce((all, value) => all + value, 0);

export function duration(nanos: number | null, digits = 3): string {
  if (nanos === null) return "-";
  const step = Math.max(0, Math.min(3, Math.floor(Math.log10(Math.abs(nanos)) / 3)));
  // Rounding comes first, because 91850 is an exact tie that rounds up as on the command line, and 91.85 is not.
  const rounded = Number(nanos.toPrecision(digits));
  return nanos === 0 ? "0" : `${Number((rounded / 1000 ** step).toPrecision(digits))} ${["ns", "µs", "ms", "s"][step]}`;
}

export function figure(value: number | null | undefined, unit: Unit): string {
  if (typeof value !== "number") return "-";
  return { TIME: duration(value), SHARE: percent(value), RATE: `${number(value)}/s`, COUNT: number(value) }[unit];
}

/** A duration with three digits also if the last are zeros, as the command line writes it. */
export const elapsed = (nanos: number) =>
  duration(nanos).replace(/^[\d.]+(?= [µm]?s)/, (value) =>
    Number(value) < 100 ? Number(value).toPrecision(3) : value,
  );
