/** The banner of the guided tour, which sets the runs of each step. */
import { type Finished, job, Latest, type Parameters } from "../api";
import { button, h } from "../dom";
import { step as historyStep, Link } from "../link";
import type { Run } from "../run";
import type { Step } from "./steps";
import * as argument from "./steps";
import * as trap from "./trap";

/** What the tour directs. */
export interface Stage {
  /** Shows one run or two, a tab by its name, and the moment of the cursor. */
  open(a: Parameters, b?: Parameters, pane?: string, cursor?: number): void;
}

const CHANGED =
  "You have changed the settings. The text is about this step's own runs, and the results below are about yours.";

const same = (one: Parameters = {}, other: Parameters = {}) =>
  Object.keys({ ...one, ...other }).every((key) => one[key] === other[key]);

/** Unchanged text is left alone, so that a screen reader does not repeat it. */
function write(element: HTMLElement, text: string): void {
  if (element.textContent !== text) element.textContent = text;
}

/** A link with a step but without a name is one to the argument of 2012. */
const nameIn = ({ name, step }: Parameters) => (name === "2012" || (!name && step) ? "2012" : "trap");

function leave(): void {
  const state = new URLSearchParams(location.hash.slice(1));
  for (const key of ["view", "tour.name", "tour.step", "tour.ended"]) state.delete(key);
  location.hash = `${state}`;
}

export class Tour {
  readonly element: HTMLElement;
  private readonly link = new Link("tour.");
  private readonly name = nameIn(this.link.all());
  private readonly route = this.name === "trap" ? trap : argument;
  private readonly title = h("h2");
  private readonly story = h("p", { class: "story" });
  private readonly look = h("p", { class: "look" });
  private readonly changed = h("p", { class: "hint" });
  private readonly onward = h(
    "p",
    { class: "row onward" },
    h(
      "a",
      { class: "button primary", href: `#a.source=${this.route.CONCLUSION.source}` },
      "Change this machine yourself",
    ),
    h(
      "a",
      { class: "button", href: `#view=tour&tour.name=${this.route.CONCLUSION.other.name}` },
      this.route.CONCLUSION.other.label,
    ),
    h("a", { class: "button", href: "#view=advise" }, "Ask a tuning question"),
  );
  private readonly text = h(
    "div",
    { class: "text", "aria-live": "polite" },
    this.story,
    this.look,
    this.changed,
    this.onward,
  );
  private readonly back = button("Back", () => this.go(this.ended ? this.at : this.at - 1));
  private readonly next = button("Next", () => (this.isLast ? this.end() : this.go(this.at + 1)), { class: "primary" });
  private readonly restore = button("Restore this step", () => this.go(this.at), { class: "restore", hidden: "" });
  private readonly marks = this.route.STEPS.map(({ title }, i) =>
    button(`${i + 1}`, () => this.go(i), {
      title,
      "aria-label": `Step ${i + 1} of ${this.route.STEPS.length}: ${title}`,
    }),
  );
  private at = Math.max(
    0,
    this.route.STEPS.findIndex((_, i) => `${i + 1}` === this.link.all().step),
  );

  private ended = "ended" in this.link.all();
  private runs: Run[] = [];

  /** The results of the steps' own settings, so that a step keeps its text when the visitor changes them. */
  private readonly results = new Map<Parameters, Finished>();
  private readonly fetching = new Latest((why) => write(this.changed, why));
  private fetched?: Step;

  constructor(private readonly stage: Stage) {
    this.element = h(
      "section",
      { class: "card tour", "aria-label": "Guided tour" },
      h("div", { class: "marks", role: "group", "aria-label": "Steps" }, ...this.marks),
      this.title,
      h("div", { class: "row" }, this.back, this.next, button("Leave", leave)),
      this.text,
      this.restore,
    );
    // A link that has runs keeps them, because its author may have changed a setting.
    if (!new Link("a.").all().source) this.enter(this.at, this.ended);
  }

  /** The tab that the current step points at. */
  get pane(): string | undefined {
    return this.step.pane;
  }

  /** The setting that it names. */
  get setting(): string | undefined {
    return this.step.setting;
  }

  private get step(): Step {
    return this.route.STEPS[this.at] as Step;
  }

  private get isLast(): boolean {
    return this.at === this.route.STEPS.length - 1;
  }

  private go(to: number): void {
    const focused = document.activeElement;
    historyStep();
    scrollTo(0, 0);
    this.enter(to, false);
    if (focused === this.restore || (focused === this.back && to === 0)) this.next.focus();
  }

  private enter(to: number, ended: boolean): void {
    this.at = to;
    this.ended = ended;
    this.fetching.stop();
    this.fetched = undefined;
    this.link.replace({ name: this.name, step: `${to + 1}`, ...(ended && { ended: "on" }) });
    this.stage.open(this.step.a, this.step.b, this.step.pane, this.step.cursor);
  }

  private end(): void {
    historyStep();
    this.link.set("ended", "on");
    this.ended = true;
    this.show(this.runs);
    this.onward.querySelector("a")?.focus();
  }

  /** Runs the settings of the step that the visitor has left before their results arrived. */
  private complete(step: Step): void {
    if (this.fetched === step) return;
    this.fetched = step;
    this.fetching.begin(async (signal) => {
      for (const own of [step.a, step.b])
        if (own && !this.results.has(own)) {
          this.results.set(own, await job<Finished>("run", own, signal));
          this.show(this.runs);
        }
    });
  }

  show(runs: Run[]): void {
    const { step, ended, results } = this;
    const [a, b] = runs;
    this.runs = runs;
    for (const own of [step.a, step.b]) {
      const finished = runs.find((run) => same(run.parameters, own))?.finished;
      if (own && finished) results.set(own, finished);
    }
    const intact = ended || (same(a?.parameters, step.a) && same(b?.parameters, step.b));
    if (!intact) this.complete(step);
    write(this.title, ended ? this.route.CONCLUSION.title : step.title);
    write(
      this.story,
      ended ? this.route.CONCLUSION.story : step.tell(results.get(step.a), step.b && results.get(step.b)),
    );
    write(this.look, ended ? "" : step.look);
    write(this.changed, intact ? "" : CHANGED);
    this.text.ariaBusy = `${this.story.textContent?.includes("…")}`;
    this.onward.hidden = !ended;
    this.next.hidden = ended;
    write(this.next, this.isLast ? "Finish" : "Next");
    this.restore.hidden = intact;
    this.back.toggleAttribute("disabled", this.at === 0);
    for (const [i, mark] of this.marks.entries()) {
      mark.ariaCurrent = i === this.at && !ended ? "step" : null;
      mark.classList.toggle("done", ended || i < this.at);
    }
  }
}
