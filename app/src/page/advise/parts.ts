/** Small parts that the cards of this view share. */

import { type Child, h } from "../dom";

export const card = (title: string, ...children: Child[]) =>
  h("section", { class: "card", "aria-label": title }, h("h3", {}, title), ...children);

/** Nothing if there are no lines. */
export const list = (lines: string[]): HTMLElement[] =>
  lines.length === 0
    ? []
    : [h("ul", {}, ...lines.map((line) => h("li", /^warning:/i.test(line) ? { class: "warning" } : {}, line)))];

export const field = (label: string, control: HTMLElement) => {
  control.ariaLabel = label;
  return h("label", { class: "field" }, h("span", {}, label), control);
};

/** A note of the command line as a sentence. A name keeps its spelling, and the page has no --set. */
export const sentence = (note: string) =>
  `${note.replace(/; (use|add one with) --set .*/, "").replace(/^(the|assumed|scaled|skipped|running) /, (word) => word.charAt(0).toUpperCase() + word.slice(1))}`.replace(
    /[^.]$/,
    "$&.",
  );
