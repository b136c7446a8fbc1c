import { adviseView } from "./advise/advise";
import { type Entry, get, type Term } from "./api";
import { cellView } from "./cell";
import { h } from "./dom";
import { Link } from "./link";
import { experimentsFirst, isRunnable, isSweep, relist } from "./picker";
import { poll } from "./poll";
import { RunView } from "./run-view";
import { savedView } from "./saved-view";
import { learn } from "./terms";
import { keepToken } from "./token";
import { editedSentence, takeEdited } from "./versions";

const VIEWS = { run: "Run", tour: "Tour", advise: "Advise" };
const LOOK_MILLIS = 4000;

async function begin(main: HTMLElement): Promise<void> {
  keepToken();
  const edited = takeEdited();
  if (edited) main.before(h("p", { role: "status", class: "edited" }, editedSentence(edited)));
  const state = new Link("").all();
  const view = state.view === "advise" || state.view === "tour" ? state.view : "run";
  const links = Object.entries(VIEWS).map(([key, name]) =>
    h("a", { href: `#view=${key}`, ...(key === view && { "aria-current": "page" }) }, name),
  );
  document.querySelector("nav")?.append(...links);
  const { entries, found, terms } = await get<{ entries: Entry[]; found: Entry[]; terms: Term[] }>("catalogue");
  learn(terms);
  if (view === "advise") return main.replaceChildren(adviseView(entries));
  const menu = experimentsFirst(entries);
  const isLinked = ({ source }: Entry) => view === "run" && !state["a.cell"] && source === state["a.source"];
  const saved = [...found, ...entries].find((entry) => isLinked(entry) && !isRunnable(entry));
  if (state["m.cell"] && view === "run") main.replaceChildren(cellView(menu));
  else if (saved) main.replaceChildren(savedView(menu, saved));
  else main.replaceChildren(new RunView(menu, view === "tour").element);
  // A sweep may start after the page was opened, even the one that its link names.
  const look = async () => {
    const sweeps = await get<Entry[]>("sweeps").catch(() => menu.filter(isSweep));
    if (!saved && sweeps.some(isLinked) && new Link("a.").all().source === state["a.source"]) location.reload();
    relist(menu, sweeps);
    return LOOK_MILLIS;
  };
  setTimeout(() => poll(look), LOOK_MILLIS);
}

addEventListener("hashchange", () => location.reload());
matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => {
  for (const drawn of document.querySelectorAll(".chart, canvas")) drawn.dispatchEvent(new Event("theme"));
});
const main = document.querySelector("main") ?? document.body;
begin(main)
  .catch((error: Error) => main.replaceChildren(h("p", { class: "failed" }, error.message)))
  .finally(() => main.removeAttribute("aria-busy"));
