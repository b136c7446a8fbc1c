/** What the page shows, as one HTML file that needs no server and has no script. */

import { h } from "../dom";

const POLICY = "default-src 'none'; img-src data:; style-src 'unsafe-inline'";

/** A chart becomes a picture in the present colors, so the rest keeps them too. */
function style(rule: CSSRule): string {
  if (!(rule instanceof CSSMediaRule && rule.conditionText.includes("prefers-color-scheme"))) return rule.cssText;
  return matchMedia(rule.conditionText).matches ? [...rule.cssRules].map(style).join("\n") : "";
}

/** What stands for an element that works only with a script. */
function still(element: Element): Node | string {
  if (element instanceof HTMLSelectElement) return h("b", {}, element.value);
  if (element.matches(".chart")) {
    const picture = h("img", { src: element.querySelector("canvas")?.toDataURL() ?? "", alt: element.ariaLabel ?? "" });
    const legend = [...element.querySelectorAll(".u-legend")].map((each) => each.cloneNode(true));
    return h("div", { class: "chart" }, picture, ...legend);
  }
  return element.matches(".term") ? h("span", { title: element.getAttribute("title") ?? "" }, element.textContent) : "";
}

export function snapshot(title: string, view: HTMLElement): string {
  const copy = view.cloneNode(true) as HTMLElement;
  const active = "select, input, button, .chart, .segmented, .readout";
  const originals = view.querySelectorAll(active);
  for (const [i, element] of copy.querySelectorAll(active).entries())
    element.replaceWith(still(originals[i] ?? element));
  for (const cell of copy.querySelectorAll(".cell, .workload")) {
    const tip = document.createElementNS("http://www.w3.org/2000/svg", "title");
    tip.textContent = cell.ariaLabel;
    cell.prepend(tip);
    cell.role = "img";
    cell.removeAttribute("tabindex");
  }
  for (const map of copy.querySelectorAll<HTMLElement>(".map")) map.tabIndex = 0;
  const scheme = matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light";
  const rules = [...document.styleSheets]
    .filter((sheet) => sheet.href)
    .flatMap((sheet) => [...sheet.cssRules].map(style));
  const when = new Date().toLocaleString("en-US", { dateStyle: "long", timeStyle: "long" });
  const head = h(
    "header",
    {},
    h("h1", {}, title),
    h("p", { class: "hint" }, `Saved from Faultline's web UI on ${when}. This copy does not change.`),
  );
  const file = document.implementation.createHTMLDocument(title);
  file.documentElement.lang = "en";
  file.head.prepend(
    h("meta", { charset: "utf-8" }),
    h("meta", { name: "viewport", content: "width=device-width, initial-scale=1" }),
    h("meta", { "http-equiv": "Content-Security-Policy", content: POLICY }),
  );
  file.body.append(h("main", { class: "saved-view still" }, head, copy));
  const sheet = `<style>${rules.join("\n")}\n:root { color-scheme: ${scheme} }</style>`;
  return `<!doctype html>\n<html lang="en"><head>${file.head.innerHTML}${sheet}</head>${file.body.outerHTML}</html>\n`;
}
