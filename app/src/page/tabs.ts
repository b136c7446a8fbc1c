import { button, h } from "./dom";
import { Link } from "./link";
import type { Run } from "./run";

/** The content of a tab. */
export interface Pane {
  readonly name: string;
  readonly element: HTMLElement;

  /** Returns whether there is anything to show. */
  show(runs: Run[]): boolean;

  /** The pane has become visible. */
  opened?(): void;
}

/** The details below the timeline. A pane with nothing to show has no tab. */
export class Tabs {
  readonly element: HTMLElement;
  private readonly link = new Link("tab.");
  private readonly tabs: { pane: Pane; tab: HTMLElement; panel: HTMLElement }[];

  constructor(panes: Pane[]) {
    this.tabs = panes.map((pane, i) => ({
      pane,
      tab: button(pane.name, () => this.open(pane.name), { role: "tab", id: `tab-${i}`, "aria-controls": `pane-${i}` }),
      panel: h("div", { role: "tabpanel", id: `pane-${i}`, "aria-labelledby": `tab-${i}`, hidden: "" }, pane.element),
    }));
    const list = h("div", { role: "tablist", "aria-label": "Details" }, ...this.tabs.map(({ tab }) => tab));
    list.addEventListener("keydown", (event) => this.move(event));
    this.element = h("section", { class: "card tabs", hidden: "" }, list, ...this.tabs.map(({ panel }) => panel));
  }

  show(runs: Run[]): void {
    for (const { pane, tab } of this.tabs) tab.hidden = !pane.show(runs);
    this.select();
  }

  open(name: string): void {
    this.link.set("name", name);
    this.select();
  }

  private get offered() {
    return this.tabs.filter(({ tab }) => !tab.hidden);
  }

  private select(): void {
    const { offered } = this;
    const chosen = offered.find(({ pane }) => pane.name === this.link.all().name) ?? offered[0];
    this.element.hidden = !chosen;
    for (const each of this.tabs) {
      const opens = each === chosen && each.panel.hidden;
      each.tab.ariaSelected = `${each === chosen}`;
      each.tab.tabIndex = each === chosen ? 0 : -1;
      each.panel.hidden = each !== chosen;
      if (opens) each.pane.opened?.();
    }
  }

  private move(event: KeyboardEvent): void {
    const { offered } = this;
    const at = offered.findIndex(({ tab }) => tab === event.target);
    const to = { ArrowLeft: at - 1, ArrowRight: at + 1, Home: 0, End: -1 }[event.key];
    const next = to === undefined ? undefined : offered.at(to % offered.length);
    if (!next) return;
    event.preventDefault();
    this.open(next.pane.name);
    next.tab.focus();
  }
}
