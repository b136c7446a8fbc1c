import { type Entry, get, type Parameters, type Term } from "./api";
import { Clock } from "./clock";
import { button, h } from "./dom";
import { Panel, STILL } from "./panel";
import { Player } from "./player";
import { learn } from "./terms";
import { Versus } from "./versus";

async function begin(main: HTMLElement): Promise<void> {
  const { entries, terms } = await get<{ entries: Entry[]; terms: Term[] }>("catalogue");
  learn(terms);
  const clock = new Clock();
  const versus = new Versus();
  const compare = button("Compare with a second run", () => openB(a.link.all(), close));
  const close = button("Close", () => openB({}, compare));
  const a = new Panel("A", entries, clock, compare, changed);
  const b = new Panel(
    "B",
    entries.filter((entry) => !STILL.includes(entry.kind)),
    clock,
    close,
    changed,
  );
  const player = new Player(clock, () => a.link.all());
  const panels = h("div", { class: "panels" }, a.element, versus.element, b.element);

  function openB(parameters: Parameters, focused?: HTMLElement): void {
    b.link.replace(parameters);
    b.open();
    focused?.focus();
  }

  function changed(): void {
    if (a.isStill && !b.element.hidden) openB({});
    if (!a.finished) player.forget();
    compare.hidden = a.isStill || !b.element.hidden;
    panels.classList.toggle("two", !b.element.hidden);
    clock.endsAt(Math.max(a.screen.end, b.screen.end));
    versus.show(a, b);
  }

  versus.element.classList.add("versus", "whole");
  main.replaceChildren(player.element, panels);
  a.link.replace({ ...a.link.all(), source: a.link.all().source || "mixed" });
  b.open();
  a.open();
}

addEventListener("hashchange", () => location.reload());
matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => {
  for (const drawn of document.querySelectorAll(".chart, .map")) drawn.dispatchEvent(new Event("theme"));
});
const main = document.querySelector("main") ?? document.body;
begin(main).catch((error: Error) => main.replaceChildren(h("p", { class: "failed" }, error.message)));
