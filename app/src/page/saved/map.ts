/** A map of ratios. The server judges and draws it, and the page makes its cells lead to their runs. */

import { get, job, Latest, type Parameters } from "../api";
import { button, h, Status, save } from "../dom";
import { fileName, isEdited, type Text } from "../editor/texts";
import { explore } from "../example";
import type { Link } from "../link";
import { redraw, rewrite } from "../redraw";
import { answer, notes, panel, wide } from "./parts";
import { picture, wire } from "./targets";

/** What `/api/map` answers. `cells` has the name of each position. */
type Drawn = {
  sentences: string[];
  evidence: string;
  fitted: string;
  svg: string;
  csv: string;
  cells: Record<string, string>;
};

/** The progress of a curve whose runs are being made. */
export type Growth = { share: number; figure: string | null };

const INVITATION = "Point at a cell for its figures. Click it, or press Enter, to watch a typical run.";
const GROWING = "The cells rest on the runs so far, so they may still change.";
const PANEL_PIXELS = 300;

export class MapView {
  private readonly remarks = h("div");
  private readonly status = new Status();
  private readonly figure = h("div", { class: "cards whole of-map" });
  private readonly loading = new Latest((why) => {
    this.say(["The map could not be drawn."]);
    this.status.fail(why, () => this.draw(this.choices));
    this.figure.replaceChildren();
  });
  private readonly readout = h("p", { class: "readout" }, INVITATION);
  private readonly bar = h("progress", { "aria-label": "Share of the runs that are done" });
  private readonly toggle = button("Stop", () => (this.lead.ariaBusy ? this.pause() : this.draw(this.choices)));
  private readonly running = h("div", { class: "row running", hidden: "" }, this.bar, this.toggle);
  private choices: Parameters = {};

  private readonly lead: HTMLElement;
  readonly elements: HTMLElement[];

  constructor(
    private readonly source: string,
    private readonly link: Link,
    basis = "",
    ...controls: HTMLElement[]
  ) {
    this.lead = answer("", basis, this.status.element, this.running, this.remarks, ...controls);
    this.elements = [this.lead, this.figure];
  }

  /** Draws the map, with the choices that a sweep needs. */
  draw(choices: Parameters = {}): Promise<void> {
    this.say(["Drawing the map…"]);
    this.lead.ariaBusy = "true";
    this.toggle.textContent = "Stop";
    // Only a sweep has choices, and its runs are not made here.
    this.running.hidden = Object.keys(choices).length > 0;
    this.figure.inert = true;
    return this.refresh(choices);
  }

  /** The old map stays usable until the new one is there. */
  refresh(choices: Parameters, basis?: string): Promise<void> {
    this.choices = choices;
    const asked = { source: this.source, ...choices };
    const columns = `${Math.max(1, Math.min(4, Math.floor((this.lead.clientWidth || innerWidth) / PANEL_PIXELS)))}`;
    return this.loading.begin(async (signal) => {
      const drawn = await job<Drawn, Growth>("map", { ...asked, columns }, signal, (growth) => this.grow(growth));
      this.say([...drawn.sentences, drawn.evidence]);
      if (basis) this.lead.querySelector("p")?.replaceChildren(basis);
      this.show(drawn, asked);
    });
  }

  /** Ends its runs on the server too. */
  stop(): void {
    this.loading.stop();
  }

  private pause(): void {
    this.stop();
    this.lead.querySelector("h2")?.replaceChildren("You have stopped the map, so it is unfinished.");
    this.lead.ariaBusy = null;
    this.toggle.textContent = "Continue";
  }

  private grow({ share, figure }: Growth): void {
    this.running.hidden = false;
    this.bar.value = share;
    if (figure) this.figure.replaceChildren(wide(panel("Map", GROWING, h("div", { class: "map" }, picture(figure)))));
  }

  private say([first = "", ...rest]: string[]): void {
    rewrite(this.lead, () => {
      this.lead.querySelector("h2")?.replaceChildren(first);
      this.remarks.replaceChildren(notes(rest));
    });
    this.status.say("");
    this.running.hidden = true;
    this.lead.ariaBusy = null;
  }

  private show({ fitted, svg, csv, cells }: Drawn, asked: Parameters): void {
    const { readout } = this;
    const drawing = picture(fitted);
    const targets = [...drawing.querySelectorAll<SVGElement>("g.cell")].map((element) => {
      const [group = 0, x = 0, y = 0] = ["panel", "x", "y"].map((key) => Number(element.dataset[key]));
      const cell = cells[`${group}.${x}.${y}`] ?? "";
      const words = element.querySelector("title")?.textContent ?? "";
      return { element, words, group, x, y, cell, open: () => explore(this.link, cell, { ...asked, cell }) };
    });
    wire(drawing, targets, (words) => readout.replaceChildren(words ?? INVITATION));
    const hasFile = isEdited(this.source);
    const downloads = h(
      "div",
      { class: "row" },
      button("Save SVG", () => save("map.svg", svg)),
      button("Save CSV", () => save("map.csv", csv)),
      ...(hasFile ? [button("Save the map's file", () => this.saveFile())] : []),
    );
    const command = h(
      "p",
      { class: "hint" },
      "“faultline curve FILE --out DIRECTORY” draws the same map from its file.",
    );
    if (this.figure.inert) readout.replaceChildren(INVITATION);
    this.figure.inert = false;
    redraw(this.figure, () =>
      this.figure.replaceChildren(
        wide(panel("Map", downloads, readout, h("div", { class: "map" }, drawing), hasFile ? command : "")),
      ),
    );
    // A visitor who comes back from a run continues at its cell.
    const at = this.link.take("at");
    targets.find(({ cell }) => cell === at)?.element.focus();
  }

  private saveFile(): void {
    new Latest(this.status.fail).begin(async (signal) => {
      const { path, text } = await get<Text>("text", { source: this.source }, signal);
      save(fileName(path), text);
    });
  }
}

/** The map of a curve, which leaves nothing to choose. */
export function curveMap(source: string, link: Link): HTMLElement[] {
  const view = new MapView(source, link);
  view.draw();
  return view.elements;
}
