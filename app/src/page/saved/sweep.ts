/** A sweep as a league, as a map or in slices. The view follows it for as long as it changes. */

import { get } from "../api";
import { button, h, save } from "../dom";
import { go, type Link } from "../link";
import { poll } from "../poll";
import { redraw } from "../redraw";
import { numeric } from "./axes";
import { LeagueView } from "./league";
import { answer, counted, tally } from "./parts";
import { type Progress, ProgressCard } from "./progress";
import { slices } from "./slices";
import { snapshot } from "./snapshot";
import { sweepMap } from "./sweep-map";
import type { Shown, Sweep } from "./sweep-types";

const PROGRESS_MILLIS = { running: 1000, stopped: 2000, finished: 4000 };

/** A large sweep takes long to judge, so the view rests in proportion, and leaves the CPU to the runs. */
const REST_FACTOR = 20;
const LONGEST_CYCLE_MILLIS = 6000;

const VIEWS = { league: "League", map: "Map", slices: "Slices" };
type View = keyof typeof VIEWS;

function viewSwitch(offered: View[], current: View, link: Link): HTMLElement {
  const to = (shown: View) =>
    button(VIEWS[shown], () => go("a.", { ...link.all(), shown }), { "aria-pressed": `${shown === current}` });
  return h(
    "div",
    { class: "row whole" },
    h("div", { class: "segmented", role: "group", "aria-label": "View" }, ...offered.map(to)),
  );
}

function league(basis: string, link: Link): Shown {
  const view = new LeagueView(link.all().source ?? "", link);
  return {
    elements: [view.element],
    drawn: view.draw(basis),
    choices: () => ({}),
    refresh: (_, now) => view.draw(now),
  };
}

function empty(sweep: Sweep, { state, done }: Progress): Shown {
  const unread = state === "stopped" && done > 0 && sweep.runs === 0;
  const waiting = unread
    ? answer("Its runs cannot be shown here.", "Resume the sweep, or see them with faultline report.")
    : answer(sweep.runs ? "No run has succeeded yet." : "There are no results yet.", "");
  return { elements: [waiting], drawn: Promise.resolve(), choices: () => ({}), refresh: async () => {} };
}

function show(sweep: Sweep, basis: string, link: Link): Shown {
  const axes = sweep.axes.map(({ name, values }, index) => {
    const scale = numeric(name, values);
    return { name, index, scale, values: scale?.points.map((point) => point.label) ?? values };
  });
  const varied = axes.filter((axis) => axis.values.length > 1);

  // Categories, such as algorithms, are usually the alternatives, and amounts are the conditions.
  const settings = varied.filter((axis) => axis.name !== "experiment");
  const categories = settings.filter((axis) => !axis.scale);
  const alternatives = categories.find(({ name }) => name.startsWith("readahead")) ?? categories[0];
  const linked = link.all();
  const along = (varied.find(({ name }) => name === linked.along) ?? alternatives ?? settings[0] ?? varied[0])?.name;

  const isLinked = axes.some(({ index }) => `axis${index}` in linked);
  const offered = (["league", "map", "slices"] as const).filter(
    (view) => ({ league: sweep.hasLeague, map: sweep.hasMap, slices: true })[view],
  );
  const view = offered.find((each) => each === linked.shown) ?? (isLinked ? undefined : offered[0]) ?? "slices";
  const shown = {
    league: () => league(basis, link),
    map: () => sweepMap(varied, sweep.metrics, { along: along ?? "", metric: sweep.metric }, basis, link),
    slices: () => slices(sweep, axes, along, basis, link),
  }[view]();
  return offered.length > 1 ? { ...shown, elements: [viewSwitch(offered, view, link), ...shown.elements] } : shown;
}

export class SweepView {
  private readonly chip = h("span", { class: "chip" });
  private readonly saving = button("Save sweep.html", () => this.save(), { class: "last", disabled: "" });
  private readonly card = new ProgressCard();
  private readonly results = h("div", { class: "cards whole" });
  readonly marks = [this.chip, this.saving];
  readonly element = h("div", { class: "cards", "aria-busy": "true" }, this.card.element, this.results);

  private shown?: Shown;

  /** What the controls were made for. */
  private shape = "";

  /** The progress for which the results were last read. */
  private read?: Progress;
  private isReading = false;
  private due = 0;

  constructor(
    private readonly source: string,
    private readonly link: Link,
  ) {
    poll(() => this.step());
  }

  private async step(): Promise<number> {
    try {
      const progress = await get<Progress>("progress", { source: this.source });
      const hasEnded = progress.state !== "running" || progress.state !== this.read?.state;
      if (progress.revision !== this.read?.revision && !this.isReading && (hasEnded || performance.now() >= this.due))
        this.load(progress);
      // Partial results must keep their mark until the complete ones replace them.
      if (progress.state !== "finished" || (!this.isReading && this.read?.state === "finished")) this.mark(progress);
      return PROGRESS_MILLIS[progress.state];
    } catch (error) {
      this.fail(error as Error);
      return PROGRESS_MILLIS.stopped;
    }
  }

  private mark(progress: Progress): void {
    const finished = progress.state === "finished";
    redraw(this.card.element, () => this.card.show(progress));
    this.chip.textContent = finished ? "Saved sweep" : "Unfinished sweep";
    const share = Math.floor((100 * progress.done) / Math.max(1, progress.points));
    document.title = finished ? "Faultline" : `${share} % · ${this.source} · Faultline`;
  }

  private async load(progress: Progress): Promise<void> {
    const began = performance.now();
    this.isReading = true;
    try {
      const choices = this.shown?.choices();
      const sweep = await get<Sweep>("sweep", { ...this.link.all(), ...choices, source: this.source });
      await this.draw(sweep, progress);
      this.read = progress;
      if (progress.state === "finished") this.mark(progress);
    } catch (error) {
      this.shape = "";
      this.fail(error as Error, true);
    }
    this.isReading = false;
    this.due = began + Math.min(LONGEST_CYCLE_MILLIS, REST_FACTOR * (performance.now() - began));
  }

  private async draw(sweep: Sweep, progress: Progress): Promise<void> {
    const sofar = progress.state === "finished" ? "" : " so far, so these results may still change";
    const basis = `${counted(sweep.combinations, "combination")} · ${tally(sweep)}${sofar}`;
    const shape = JSON.stringify([
      sweep.axes,
      sweep.hasLeague,
      sweep.metrics,
      sweep.metrics.length || progress.revision,
    ]);
    if (this.shown && shape === this.shape) return this.shown.refresh(sweep, basis);
    const shown = sweep.metrics.length ? show(sweep, basis, this.link) : empty(sweep, progress);
    // Later runs can add metrics. The old map stays until the new one has cells that can take over the focus.
    if (this.results.querySelector(".map")) await shown.drawn;
    redraw(this.results, () => this.results.replaceChildren(...shown.elements));
    this.shown = shown;
    this.shape = shape;
    this.element.ariaBusy = null;
    this.saving.disabled = false;
    return shown.drawn;
  }

  private fail({ message }: Error, ofResults = false): void {
    this.element.ariaBusy = null;
    this.read = undefined;
    if (!ofResults) this.card.lose(message);
    if ((ofResults || !this.shown) && this.results.textContent !== message)
      this.results.replaceChildren(h("p", { class: "failed", role: "alert" }, message));
  }

  /** While a view is being redrawn, its controls are ahead of its figure. */
  private async save(): Promise<void> {
    while (this.results.querySelector('[aria-busy="true"]')) await new Promise(requestAnimationFrame);
    save("sweep.html", snapshot(`${this.chip.textContent} ${this.source}`, this.element));
  }
}
