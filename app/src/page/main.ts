import { adviseView } from "./advise/advise";
import { type Entry, get, type Term } from "./api";
import { cellView } from "./cell";
import { h } from "./dom";
import { Link } from "./link";
import { experimentsFirst, isRunnable } from "./picker";
import { RunView } from "./run-view";
import { savedView } from "./saved-view";
import { learn } from "./terms";

const VIEWS = { run: "Run", tour: "Tour", advise: "Advise" };

async function begin(main: HTMLElement): Promise<void> {
  const state = new Link("").all();
  const view = state.view === "advise" || state.view === "tour" ? state.view : "run";
  const links = Object.entries(VIEWS).map(([key, name]) =>
    h("a", { href: `#view=${key}`, ...(key === view && { "aria-current": "page" }) }, name),
  );
  document.querySelector("nav")?.append(...links);
  const { entries, found, terms } = await get<{ entries: Entry[]; found: Entry[]; terms: Term[] }>("catalogue");
  learn(terms);
  const saved = [...found, ...entries].find((entry) => entry.source === state["a.source"] && !isRunnable(entry));
  if (view === "advise") main.replaceChildren(adviseView(entries));
  else if (state["m.cell"] && view === "run") main.replaceChildren(cellView(experimentsFirst(entries)));
  else if (saved && !state["a.cell"] && view === "run")
    main.replaceChildren(savedView(experimentsFirst(entries), saved));
  else main.replaceChildren(new RunView(experimentsFirst(entries), view === "tour").element);
}

addEventListener("hashchange", () => location.reload());
matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => {
  for (const drawn of document.querySelectorAll(".chart, canvas")) drawn.dispatchEvent(new Event("theme"));
});
const main = document.querySelector("main") ?? document.body;
begin(main)
  .catch((error: Error) => main.replaceChildren(h("p", { class: "failed" }, error.message)))
  .finally(() => main.removeAttribute("aria-busy"));
