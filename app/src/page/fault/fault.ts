import { type CollapseEpisode, job, Latest, type Parameters } from "../api";
import type { Clock } from "../clock";
import { button, h, Status } from "../dom";
import { duration, sum } from "../figures";
import { Link } from "../link";
import type { Run } from "../run";
import type { Pane } from "../tabs";
import { worstCollapse } from "../timeline/collapse";
import type { Reel } from "../timeline/player";
import { isShortOfMemory } from "../timeline/tracks";
import { NextBatch } from "./batches";
import { Diagram } from "./diagram";
import { type Batch, colored, type Fault, KINDS, type Row } from "./faults";
import { fieldsOf } from "./fields";
import { windowOf } from "./window";

/**
 * The first fault at or after `at` whose number is at least `number`, and `shift` faults on from it.
 * Each of `kinds` is tried until one has a fault.
 */
type Wanted = { kinds: string[]; at?: number; number?: number; shift?: number; scroll?: "focus" | "reveal" } & Place;

/** A message of the fault itself, or any row of its diagram. Both count from 1, as in a link. */
type Place = { step?: number; row?: number };

/** These say less than the other kinds of the same fault. */
const UNLABELED = ["any", "decision", "readahead"];

const BATCH = "The emulator sends a task's accesses in batches. This arrow shows one access of a batch.";

/** For how many milliseconds Play stays at a message: longer if there is a change to see, or a cause to read. */
const STAY = { plain: 350, change: 1000, cause: 2500 };

const count = (run: Run, counter: string) => run.finished?.summary.vmstat[counter] ?? 0;
const steals = (run: Run) => (run.finished?.summary.ledger.crossTalk ?? 0) > 0;
const swapsIn = (run: Run) => ["pswpin", "zswpin", "swpin_zero", "swap_ra_hit"].some((each) => count(run, each) > 0);
const hasFaults = (task: string) => !task.startsWith("swapoff ");
const whole = (text?: string) => (/^\d{1,15}$/.test(text ?? "") ? Number(text) : undefined);

/** Whether the messages say more about a run than its timeline does. */
export const contends = (run: Run) => !!worstCollapse(run) || (steals(run) && !!run.film && !isShortOfMemory(run.film));

const startOf = ({ fromNanos }: CollapseEpisode): Wanted => ({ kinds: ["lost", "decision"], at: fromNanos });
const ownRows = ({ diagram, number }: Fault) => diagram.rows.flatMap((row, i) => (row.fault === number ? i : []));

/** The most telling kinds that a run may have, best first. */
const telling = (run: Run) => [
  ...(steals(run) ? ["stolen"] : []),
  ...(count(run, "swap_ra") > 0 ? ["readahead"] : []),
  "any",
];

/** The first of the faults that spend the most hits of other tasks, or else that read the most pages. */
function mostTelling({ faults }: Batch): number {
  const scores = faults.map(({ task, decision, pages }) => {
    const foreign = Object.entries(decision?.hits ?? {}).filter(([earner]) => earner !== task && earner !== "boot");
    return 100 * sum(foreign.map(([, hits]) => hits)) + pages.filter(({ part }) => part !== "FREE").length;
  });
  return scores.indexOf(Math.max(...scores));
}

/** Follows one swap fault through the actors. The server replays the run to find it. */
export class FaultPane implements Pane, Reel {
  readonly name = "Follow a fault";
  readonly element: HTMLElement;

  /** The place of the player's controls. */
  readonly playing = h("div", { class: "row" });

  private readonly link = new Link("f.");
  private readonly status = new Status();
  private readonly loading = new Latest((why, retry) => {
    this.fail(why, true);
    this.status.fail(why, retry);
  });
  private readonly following = new NextBatch((why) => this.fail(why, true));
  private readonly runMenu = h("div", { class: "segmented", role: "group", "aria-label": "The run to follow" });
  private readonly taskMenu = h("select", { "aria-label": "Task of the fault" });
  private readonly kindMenu = h("select", { "aria-label": "Kind of fault" });
  private readonly previous = button("Previous fault", () => this.turn(-1));
  private readonly next = button("Next fault", () => this.turn(1));
  private readonly back = button("←", () => this.stepTo(this.step - 1), { "aria-label": "Previous step" });
  private readonly forward = button("→", () => this.stepTo(this.step + 1), { "aria-label": "Next step" });
  private readonly position = h("span", { class: "hint" });
  private readonly detail = h("div", { class: "detail" });
  private readonly announced = h("p", { class: "spoken", "aria-live": "polite" });
  private readonly heading = h("div");
  private readonly drawn = h("div");
  private readonly window = h("div");
  private readonly all = h("input", { type: "checkbox" });
  private readonly body: HTMLElement;

  private runs: Run[] = [];
  private offered = true;

  /** The settings that the choice below was made for. */
  private settings?: string;

  private runName?: string;
  private task = "";
  private kind = "any";

  /** Whether the task was chosen for other settings, so that the run may lack it. */
  private hadTask = false;

  /** What is still to be fetched; "telling" if the visitor has chosen nothing. */
  private wanted?: Wanted | "telling" = "telling";

  /** The link and the cursor of the timeline follow only what the visitor has chosen. */
  private chosen = false;

  private batch?: Batch;
  private index = 0;
  private step = 0;
  private diagram?: Diagram;
  private replaying = false;
  private reveals = false;

  /** Where the selected message has put the cursor. */
  private placed?: number;

  /** The time of that message's fault. It outlasts the batch, which each change of the settings drops. */
  private placedBy?: number;

  /** Pauses the player; undefined unless it is playing the diagram. */
  private pause?: () => void;

  constructor(private readonly clock: Clock) {
    const { run, task, kind, number, step, row, all } = this.link.all();
    this.all.checked = all === "on";
    this.all.addEventListener("change", () => this.redraw());
    if (kind !== undefined && KINDS.has(kind)) {
      this.runName = run;
      this.task = task ?? "";
      this.wanted = { kinds: [kind], number: whole(number), step: whole(step), row: whole(row), scroll: "reveal" };
      this.chosen = true;
    }
    this.kindMenu.append(...[...KINDS].map(([value, label]) => new Option(label, value)));
    for (const menu of [this.taskMenu, this.kindMenu]) menu.addEventListener("change", () => this.filter());
    const stepper = h("div", { class: "row" }, this.back, this.forward, this.position);
    const stage = h("div", { class: "stage" }, h("div", { class: "current" }, stepper, this.detail), this.drawn);
    stage.addEventListener("keydown", (event) => this.key(event));
    this.body = h("div", { class: "shown", hidden: "" }, this.heading, stage, this.window);
    this.element = h(
      "div",
      { class: "fault" },
      h(
        "div",
        { class: "row" },
        this.playing,
        this.runMenu,
        this.taskMenu,
        this.kindMenu,
        h("div", { class: "row" }, this.previous, this.next),
        this.status.element,
      ),
      this.body,
      this.announced,
    );
    this.showControls();
  }

  show(runs: Run[]): boolean {
    this.runs = runs;
    const settings = JSON.stringify(runs.map(({ parameters }) => parameters));
    if (settings !== this.settings && this.settings !== undefined) this.forget();
    this.settings = settings;
    if (this.settled) this.offered = runs.some(swapsIn);
    if (this.offered) this.fetch();
    return this.offered;
  }

  opened(): void {
    this.diagram?.select(this.step);
    this.fetch();
  }

  /** Shows the next readahead decision from a moment on, or the next fault of a run without readahead. */
  follow(run: Run, nanos: number, task?: string): void {
    // The cursor may be at a rival's message, and still leads back to the chosen fault.
    const at = nanos === this.placed && this.fault ? this.fault.nanos : Math.max(0, Math.floor(nanos));
    this.runName = run.name;
    this.task = task !== undefined && hasFaults(task) ? task : "";
    this.choose({ kinds: ["decision", "any"], at });
  }

  get isShown(): boolean {
    return this.settled && !this.element.closest("[hidden]");
  }

  advance(run: Run | undefined, pause: () => void): number | undefined {
    const { clock, fault } = this;
    if (this.wanted || this.replaying) return 0;
    const begins = !this.pause;
    if (begins) {
      this.pause = pause;
      this.element.classList.add("playing");
      this.drawn.scrollIntoView({ block: "nearest" });
    }
    if (clock.cursor !== undefined && clock.cursor !== this.placed) {
      this.runName = run?.name;
      return this.playFrom(clock.cursor);
    }
    if (begins && fault && !this.chosen && fault.nanos >= clock.from && fault.nanos <= clock.to) {
      this.chosen = true;
      this.select(0);
      return this.stay;
    }
    const stay = this.chosen ? this.playNext() : undefined;
    return stay === undefined && begins ? this.playFrom(clock.from) : stay;
  }

  stop(): void {
    if (!this.pause) return;
    this.pause = undefined;
    this.element.classList.remove("playing");
    this.body.style.minHeight = "";
    if (!this.replaying && this.fault) this.status.say("");
    this.announced.textContent = this.fault?.diagram.rows[this.row]?.step.sentence ?? "";
    this.remember();
  }

  private get stay(): number {
    const diagram = this.fault?.diagram;
    const row = diagram?.rows[this.row];
    if (diagram?.cause?.row === this.row) return STAY.cause;
    return row?.changed.length || row?.ownChanged.length ? STAY.change : STAY.plain;
  }

  private playFrom(at: number): number {
    this.hadTask = true;
    this.placed = this.clock.cursor;
    this.placedBy = undefined;
    this.wanted = { kinds: ["decision", "any"], at, step: 1 };
    this.chosen = true;
    this.fetch();
    return STAY.plain;
  }

  /** The diagrams of consecutive faults overlap, so each begins at its first message that is later than the last shown. */
  private playNext(): number | undefined {
    const { batch, fault, run, clock } = this;
    const now = fault?.diagram.rows[this.row]?.step.nanos;
    if (!batch || !fault || !run || now === undefined) return undefined;
    const next = this.following.of(batch, this.index, this.query(run, this.kind));
    const below = fault.diagram.rows[this.diagram?.shown[this.step + 1] ?? -1];
    if (below) {
      if (below.step.nanos > clock.to) return undefined;
      this.select(this.step + 1);
      return this.stay;
    }
    const isNew = ({ step, essential }: Row) => step.nanos > now && (essential || this.all.checked);
    for (const each of next ? [batch, next] : [batch]) {
      const index = each.faults.findIndex(({ number, diagram }) => number > fault.number && diagram.rows.some(isNew));
      const rows = each.faults[index]?.diagram.rows;
      if (!rows) continue;
      if ((rows.find(isNew)?.step.nanos ?? 0) > clock.to) return undefined;
      // A shorter diagram must not pull up the timeline below it.
      this.body.style.minHeight = `${this.body.offsetHeight}px`;
      this.batch = each;
      this.status.say("");
      this.open(index, { row: rows.findIndex(isNew) + 1 });
      return this.stay;
    }
    if (next || !batch.later) return undefined;
    this.following.of(batch, batch.faults.length, this.query(run, this.kind));
    this.status.say("Replaying the run…");
    return STAY.plain;
  }

  private query({ parameters }: Run, kind: string): Parameters {
    return { ...parameters, "fault.kind": kind, "fault.task": this.task };
  }

  private get selected(): HTMLElement | null {
    return this.drawn.querySelector("[aria-current]");
  }

  /** Scrolls to the selected message, now or once it has been found. */
  reveal(): void {
    this.reveals = true;
    if (!this.wanted && !this.replaying) this.revealed();
  }

  private revealed(): void {
    this.reveals = false;
    this.selected?.scrollIntoView({ block: "nearest" });
  }

  /** Shows the miss with which a collapse began. */
  followCollapse(run: Run, episode: CollapseEpisode): void {
    this.runName = run.name;
    this.task = episode.task;
    this.all.checked = false;
    this.choose({ ...startOf(episode), scroll: "focus" });
  }

  /** The replay must not take the server's time from a run. */
  private get settled(): boolean {
    return this.runs.every((run) => run.finished || run.failure);
  }

  private get run(): Run | undefined {
    const done = this.runs.filter((run) => run.finished);
    return (
      done.find(({ name }) => name === this.runName) ??
      done.find(worstCollapse) ??
      done.find(steals) ??
      done.find(swapsIn)
    );
  }

  private get fault(): Fault | undefined {
    return this.batch?.faults[this.index];
  }

  /** The index of the selected message among all rows of the diagram. */
  private get row(): number {
    return this.diagram?.shown[this.step] ?? 0;
  }

  /** After a change of the settings, a visitor who has chosen a fault stays at the cursor of the timeline. */
  private forget(): void {
    this.pause?.();
    const cursor = this.chosen ? this.clock.cursor : undefined;
    this.stopLoading();
    this.link.replace({});
    if (cursor === undefined) {
      this.runName = undefined;
      this.task = "";
      this.wanted = "telling";
      this.chosen = false;
    } else {
      this.hadTask = true;
      const at = cursor === this.placed ? (this.placedBy ?? cursor) : cursor;
      this.wanted = { kinds: [...new Set([this.kind, "decision", "any"])], at };
    }
    this.batch = undefined;
    this.body.inert = true;
    this.showControls();
  }

  private stopLoading(): void {
    this.loading.stop();
    this.following.forget();
    this.replaying = false;
  }

  private choose(wanted: Wanted): void {
    this.pause?.();
    this.wanted = wanted;
    this.chosen = true;
    this.fetch();
  }

  private filter(): void {
    this.task = this.taskMenu.value;
    this.choose({ kinds: [this.kindMenu.value], at: this.fault?.nanos });
  }

  private fetch(): void {
    const { run } = this;
    if (!this.wanted || this.element.closest("[hidden]")) return;
    if (!this.settled || !run) {
      this.status.say("Waiting for the run to finish…");
      return;
    }
    if (this.hadTask && !run.film?.tasks.includes(this.task)) this.task = "";
    this.hadTask = false;
    const collapse = this.wanted === "telling" ? worstCollapse(run) : undefined;
    if (collapse) {
      this.task = collapse.task;
      this.wanted = startOf(collapse);
    }
    const { task } = this;
    const wanted: Wanted = this.wanted === "telling" ? { kinds: telling(run) } : this.wanted;
    this.wanted = undefined;
    this.runName = run.name;
    this.showRun();
    this.status.say("Replaying the run…");
    this.stopLoading();
    this.replaying = true;
    this.loading.begin(async (signal) => {
      for (const kind of wanted.kinds) {
        const place = { "fault.at": `${wanted.at ?? 0}`, "fault.number": `${wanted.number ?? 0}` };
        this.batch = await job<Batch>("faults", { ...this.query(run, kind), ...place }, signal);
        this.kind = kind;
        if (this.batch.faults.length === 0) continue;
        this.replaying = false;
        this.status.say("");
        const index = Math.max(0, this.batch.wanted + (wanted.shift ?? 0));
        this.open(this.chosen || collapse ? index : mostTelling(this.batch), wanted);
        if (wanted.scroll === "focus") this.scroll();
        else if (wanted.scroll || this.reveals) this.revealed();
        return;
      }
      this.fail(`This run has no such fault${task && ` of ${task}`}.`);
    });
  }

  private fail(why: string, failed = false): void {
    this.pause?.();
    this.stopLoading();
    if (failed) this.batch = undefined;
    this.status.say(why, failed);
    this.body.hidden = true;
    this.showControls();
    this.remember();
  }

  private turn(by: number): void {
    const { batch, fault } = this;
    if (!batch || !fault || !this.canTurn(by)) return;
    this.pause?.();
    this.chosen = true;
    if (batch.faults[this.index + by]) {
      this.stopLoading();
      this.status.say("");
      this.open(this.index + by);
    } else if (by > 0) this.choose({ kinds: [this.kind], number: fault.number + 1 });
    else this.choose({ kinds: [this.kind], number: fault.number, shift: -1 });
  }

  private canTurn(by: number): boolean {
    const { batch } = this;
    return !!batch && !!this.fault && (!!batch.faults[this.index + by] || (by > 0 ? batch.later : batch.earlier));
  }

  private open(index: number, { step, row }: Place = {}): void {
    this.index = index;
    const { fault, batch } = this;
    if (!fault || !batch) return;
    const { rows, cause } = fault.diagram;
    const own = ownRows(fault);
    const linked = row ? row - 1 : step ? own[Math.min(step, own.length) - 1] : undefined;
    const selected = linked ?? cause?.row ?? own[0] ?? 0;
    if (rows[selected]?.essential === false) this.all.checked = true;
    const title = `${fault.task} faults on page ${fault.page} of ${fault.vma}`;
    const when = `at ${duration(fault.nanos, 6)}, for ${duration(fault.latencyNanos)}`;
    const kinds = fault.kinds.filter((kind) => !UNLABELED.includes(kind));
    this.heading.replaceChildren(
      h(
        "div",
        { class: "row title" },
        h("h3", {}, title),
        h("span", { class: "hint" }, when),
        ...kinds.map((kind) => h("span", { class: `chip ${kind}` }, KINDS.get(kind) ?? kind)),
        rows.every(({ essential }) => essential)
          ? ""
          : h("label", { class: "all" }, this.all, `All ${rows.length} messages`),
      ),
    );
    this.window.replaceChildren(windowOf(fault, batch));
    colored(this.body, batch, fault.task);
    this.body.hidden = false;
    this.body.inert = false;
    this.showControls();
    this.draw(selected);
    if (this.chosen && !this.pause) this.announced.textContent = `${title}, ${when}.`;
  }

  /** Draws the diagram, and selects a row or the last one that is drawn before it. */
  private draw(row: number): void {
    const { fault, batch } = this;
    if (!fault || !batch) return;
    this.diagram = new Diagram(fault, batch, this.all.checked, (chosen) => this.stepTo(chosen));
    this.drawn.replaceChildren(this.diagram.element);
    this.select(this.diagram.shown.filter((each) => each <= row).length - 1);
  }

  /** Brings the diagram into view, and gives its selected message the focus. */
  private scroll(): void {
    this.element.scrollIntoView();
    this.selected?.focus();
  }

  private redraw(): void {
    this.chosen = true;
    this.draw(this.row);
  }

  private showControls(): void {
    const tasks = (this.batch?.tasks ?? []).filter(hasFaults);
    const values = [...new Set(["", ...tasks, this.task])];
    // New options would close a menu that is open while the diagram plays.
    if (`${values}` !== `${[...this.taskMenu.options].map(({ value }) => value)}` || this.taskMenu.length === 0)
      this.taskMenu.replaceChildren(...values.map((task) => new Option(task || "Any task", task)));
    this.taskMenu.value = this.task;
    this.taskMenu.hidden = tasks.length < 2 && this.task === "";
    this.kindMenu.value = this.kind;
    // A disabled button would lose the focus.
    this.previous.ariaDisabled = `${!this.canTurn(-1)}`;
    this.next.ariaDisabled = `${!this.canTurn(1)}`;
    this.showRun();
  }

  private showRun(): void {
    this.runMenu.hidden = this.runs.length < 2;
    if (!this.runMenu.hasChildNodes())
      this.runMenu.append(...["A", "B"].map((name) => button(`Run ${name}`, () => this.switchTo(name), { name })));
    for (const each of this.runMenu.querySelectorAll("button")) each.ariaPressed = `${each.name === this.runName}`;
  }

  private switchTo(name: string): void {
    this.runName = name;
    this.choose({ kinds: [...new Set([this.kind, "decision", "any"])], at: this.fault?.nanos });
  }

  private key(event: KeyboardEvent): void {
    const { step } = this;
    const keys = { ArrowUp: step - 1, ArrowLeft: step - 1, ArrowDown: step + 1, ArrowRight: step + 1 };
    const to = { ...keys, Home: 0, End: Infinity }[event.key];
    if (to === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    this.stepTo(to);
  }

  private stepTo(step: number): void {
    this.pause?.();
    this.chosen = true;
    this.select(step);
    const inDiagram = this.drawn.contains(document.activeElement);
    this.announced.textContent = inDiagram ? "" : (this.fault?.diagram.rows[this.row]?.step.sentence ?? "");
  }

  private select(wanted: number): void {
    const { fault } = this;
    const last = (this.diagram?.shown.length ?? 0) - 1;
    this.step = Math.max(0, Math.min(last, wanted));
    const row = fault?.diagram.rows[this.row];
    if (!fault || !row) return;
    this.diagram?.select(this.step);
    this.position.textContent = `Step ${this.step + 1} of ${last + 1}`;
    this.back.ariaDisabled = `${this.step === 0}`;
    this.forward.ariaDisabled = `${this.step === last}`;
    this.detail.replaceChildren(...this.described(fault, row));
    if (this.chosen) this.place(row.step.nanos);
    this.remember();
  }

  private place(nanos: number): void {
    const { clock } = this;
    if (this.pause && nanos >= clock.from && nanos < clock.to) clock.moveTo(nanos);
    else clock.reveal(nanos);
    this.placed = clock.cursor;
    this.placedBy = this.fault?.nanos;
  }

  private described({ diagram }: Fault, { step, task }: Row): HTMLElement[] {
    const [from, to] = [diagram.lanes[step.from]?.role, diagram.lanes[step.to]?.role];
    const fields = [["task", task] as const, ...fieldsOf(step)].map(([name, value]) =>
      h("div", {}, h("dt", {}, name), h("dd", {}, value)),
    );
    return [
      h("h4", {}, step.message, " ", h("span", { class: "hint" }, from === to ? `${to}` : `${from} → ${to}`)),
      h("p", {}, step.sentence),
      h(
        "p",
        { class: "mirrors" },
        h("span", { class: "hint" }, `In Linux ${this.batch?.kernel}`),
        h("code", {}, `${step.function}()`),
      ),
      h("dl", {}, ...fields),
      ...(step.batched ? [h("div", { class: "hint batch" }, BATCH)] : []),
    ];
  }

  /** Not while playing: browsers limit how often an address may change. */
  private remember(): void {
    if (!this.chosen || this.pause) return;
    const { fault } = this;
    const step = fault ? ownRows(fault).indexOf(this.row) + 1 : 0;
    this.link.replace({
      ...(this.runs.length > 1 && { run: this.runName ?? "A" }),
      ...(this.task && { task: this.task }),
      kind: this.kind,
      ...(fault && { number: `${fault.number}`, [step ? "step" : "row"]: `${step || this.row + 1}` }),
      ...(this.all.checked && { all: "on" }),
    });
  }
}
