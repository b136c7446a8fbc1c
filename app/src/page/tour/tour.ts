/** The banner of the guided tour, which sets the runs of each step. */
import type { Parameters } from "../api";
import { button, h } from "../dom";
import { Link } from "../link";
import type { Run } from "../run";
import { reading, STEPS, type Step } from "./steps";

/** What the tour directs. */
export interface Stage {
  /** Shows one run or two, and a tab by its name. */
  open(a: Parameters, b?: Parameters, pane?: string): void;
}

const same = (one: Parameters = {}, other: Parameters = {}) =>
  Object.keys({ ...one, ...other }).every((key) => one[key] === other[key]);

/** Unchanged text is left alone, so that a screen reader does not repeat it. */
function write(element: HTMLElement, text: string): void {
  if (element.textContent !== text) element.textContent = text;
}

function leave(): void {
  const state = new URLSearchParams(location.hash.slice(1));
  for (const key of ["view", "tour.step"]) state.delete(key);
  location.hash = `${state}`;
}

export class Tour {
  readonly element: HTMLElement;
  private readonly link = new Link("tour.");
  private readonly title = h("h2");
  private readonly story = h("p", { class: "story" });
  private readonly look = h("p", { class: "look" });
  private readonly text = h("div", { class: "text", "aria-live": "polite" }, this.story, this.look);
  private readonly back = button("Back", () => this.go(this.at - 1));
  private readonly next = button("Next", () => (this.isLast ? leave() : this.go(this.at + 1)), { class: "primary" });
  private readonly restore = button("Restore this step", () => this.go(this.at), { class: "restore", hidden: "" });
  private readonly marks = STEPS.map(({ title }, i) =>
    button(`${i + 1}`, () => this.go(i), { title, "aria-label": `Step ${i + 1} of ${STEPS.length}: ${title}` }),
  );
  private at = Math.max(
    0,
    STEPS.findIndex((_, i) => `${i + 1}` === this.link.all().step),
  );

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
    if (!new Link("a.").all().source) this.go(this.at);
  }

  private get step(): Step {
    return STEPS[this.at] as Step;
  }

  private get isLast(): boolean {
    return this.at === STEPS.length - 1;
  }

  private go(to: number): void {
    const focused = document.activeElement;
    this.at = to;
    this.link.set("step", `${to + 1}`);
    this.stage.open(this.step.a, this.step.b, this.step.pane);
    if (focused === this.restore || (focused === this.back && to === 0)) this.next.focus();
  }

  show([a, b]: Run[]): void {
    const { step } = this;
    const intact = same(a?.parameters, step.a) && same(b?.parameters, step.b);
    write(this.title, step.title);
    write(
      this.story,
      intact
        ? step.tell(reading(a?.finished), reading(b?.finished))
        : "You have changed the settings of this step. The results below are those of your settings.",
    );
    write(this.look, intact ? step.look : "");
    this.text.ariaBusy = `${this.story.textContent?.includes("…")}`;
    write(this.next, this.isLast ? "Finish" : "Next");
    this.restore.hidden = intact;
    this.back.toggleAttribute("disabled", this.at === 0);
    for (const [i, mark] of this.marks.entries()) {
      mark.ariaCurrent = i === this.at ? "step" : null;
      mark.classList.toggle("done", i < this.at);
    }
  }
}
