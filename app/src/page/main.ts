import { adviseView } from "./advise/advise";
import { type Catalogue, type Entry, get, Latest } from "./api";
import { button, h, Status } from "./dom";
import { exampleView } from "./example-view";
import { followHistory, Link } from "./link";
import { OwnMap } from "./own-map/own-map";
import { isRunnable, menuOf } from "./picker";
import { RunView } from "./run-view";
import { savedView } from "./saved-view";
import { learn } from "./terms";
import { keepToken } from "./token";
import { editedSentence, takeEdited } from "./versions";
import { type Stamps, watch } from "./watch";

const VIEWS = { run: "Run", tour: "Tour", advise: "Advise" };

/** The first of these that a view has is where its results begin. */
const RESULTS = [".tour", ".of-cell", ".rest", "#results", ".result", ".cards"];

function viewOf(menu: Entry[], found: Entry[]): HTMLElement {
  const state = new Link("").all();
  if (state.view === "advise") return adviseView(menu);
  if (state.view === "map") return new OwnMap().element;
  if (state.view === "tour") return new RunView(menu, true).element;
  if (state["m.source"]) return exampleView(menu);
  const isLinked = ({ source }: Entry) => !state["a.cell"] && source === state["a.source"];
  // The editor is where a curve file gets corrected.
  const saved = !state["side.text"] && [...found, ...menu].find((entry) => isLinked(entry) && !isRunnable(entry));
  return saved ? savedView(menu, saved) : new RunView(menu, false).element;
}

/** The address holds the state, so this is no link to an anchor. */
function skip(): void {
  const results = RESULTS.map((selector) => main.querySelector<HTMLElement>(selector)).find(Boolean);
  if (results) results.tabIndex = -1;
  results?.focus();
}

function showFrame(): void {
  const edited = takeEdited();
  if (edited) main.before(h("p", { role: "status", class: "edited" }, editedSentence(edited)));
  const { view = "" } = new Link("").all();
  const links = Object.entries(VIEWS).map(([key, name]) =>
    h("a", { href: `#view=${key}`, ...(key === (view in VIEWS ? view : "run") && { "aria-current": "page" }) }, name),
  );
  document.querySelector("nav")?.append(...links);
  document.querySelector("header")?.prepend(button("Skip to the results", skip, { class: "skip" }));
}

const main = document.querySelector("main") ?? document.body;
keepToken();
followHistory();
showFrame();
matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => {
  for (const drawn of document.querySelectorAll(".chart, canvas")) drawn.dispatchEvent(new Event("theme"));
});
const status = new Status("alert");
new Latest((why, retry) => {
  status.fail(why, retry);
  main.replaceChildren(status.element);
  main.ariaBusy = null;
}).begin(async () => {
  // A change after the stamps is noticed later, but one before the catalogue would not be.
  const stamps = await get<Stamps>("stamps");
  const { entries, found, terms } = await get<Catalogue>("catalogue");
  const menu = menuOf(entries);
  learn(terms);
  main.replaceChildren(viewOf(menu, found));
  main.ariaBusy = null;
  watch(menu, stamps, main);
});
