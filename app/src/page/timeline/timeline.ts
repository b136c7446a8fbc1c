import type { Clock } from "../clock";
import { button, h, Status } from "../dom";
import type { Run } from "../run";
import { term } from "../terms";
import type { ShowStart } from "./collapse";
import { coloursOf } from "./colours";
import { counter } from "./counter";
import { Refiner } from "./films";
import { cursorKey, listenToPointer, rangeKey, ZOOM } from "./gestures";
import { lanes } from "./lanes";
import { collapses, kills, phases } from "./marks";
import { Player, type Reel } from "./player";
import { moment, type Picked, type Plan, type Row } from "./row";
import { ruler } from "./ruler";
import { AHEAD, HITS, isShortOfMemory, MEMORY, readsOnHits, type Track, WAITS, WINDOWS } from "./tracks";

const HELP =
  "Click to place the cursor, and double-click or press Enter to follow the fault there. To zoom, drag, pinch, use Ctrl and the wheel, or press W and S. To pan, drag with Shift or a finger, or press A and D. The arrow keys move the cursor.";

/** The tracks of one run or two on a shared time axis. */
export class Timeline {
  readonly element: HTMLElement;
  private readonly status = new Status();
  private readonly which = h("div", { class: "segmented", role: "group", "aria-label": "The run to step and follow" });
  private readonly whole = button("Whole run", () => this.clock.zoom(Infinity, 0));
  private readonly stack = h("div");
  private readonly killLines = h("div");
  private readonly cursor = h("div", { class: "cursor" });
  private readonly pointer = h("div", { class: "pointer" });
  private readonly selection = h("div", { class: "selection", hidden: "" });
  private readonly axis = h(
    "div",
    { class: "axis", role: "slider", tabindex: "0", "aria-label": "Time cursor", "aria-description": HELP },
    this.killLines,
    this.selection,
    this.pointer,
    this.cursor,
  );
  private readonly tracks = h("div", { class: "tracks" }, this.axis, this.stack);
  readonly player: Player;
  private readonly refiner: Refiner;
  private rows = new Map<string, Row>();
  private runs: Run[] = [];
  private settings = "";
  private picked?: Picked;
  private hovered?: number;
  private request = 0;

  /** The range that is drawn; empty if the films have changed since. */
  private drawn = "";

  constructor(
    private readonly clock: Clock,
    reel: Reel,
    private readonly followed: (run: Run, nanos: number, task?: string) => void,
    private readonly showStart: ShowStart,
  ) {
    this.player = new Player(
      clock,
      reel,
      this.status,
      () => this.chosen,
      (run, task) => this.pick({ run, task }),
    );
    this.refiner = new Refiner(
      clock,
      (busy) => {
        this.tracks.ariaBusy = `${busy}`;
        this.drawn = "";
      },
      this.status.fail,
    );
    const zoom = (sign: string, name: string, factor: number) =>
      button(sign, () => clock.zoom(factor), { "aria-label": name, title: name, class: "square" });
    this.element = h(
      "section",
      { class: "card timeline", "aria-label": "Timeline", hidden: "" },
      h(
        "header",
        { class: "row" },
        h("h2", {}, term("Timeline", HELP)),
        h("div", { class: "row" }, ...this.player.controls(), this.player.next),
        this.which,
        h("div", { class: "row zoom" }, zoom("−", "Zoom out", ZOOM), zoom("+", "Zoom in", 1 / ZOOM), this.whole),
        button("Follow this fault", () => this.follow(), { class: "primary" }),
      ),
      this.status.element,
      this.tracks,
    );
    clock.listen(() => this.update());
    addEventListener("keydown", (event) => this.pressed(event));
    listenToPointer(this.tracks, this.axis, clock, {
      hovered: (nanos) => {
        this.hovered = nanos;
        this.update();
      },
      selecting: (range) => {
        this.place(this.selection, range?.[0]);
        this.selection.style.right = `${100 * (1 - clock.share(range?.[1] ?? 0))}%`;
      },
      clicked: (nanos, { target, clientY }) => this.clicked(nanos, target as Node, clientY),
      follow: () => this.follow(),
    });
  }

  show(all: Run[]): void {
    const { clock } = this;
    const runs = all.filter((run) => run.film);
    const settings = JSON.stringify(runs.map((run) => [run.name, run.parameters]));
    this.runs = runs;
    if (settings !== this.settings) {
      this.settings = settings;
      this.picked = undefined;
      this.player.forget();
      this.which.replaceChildren(...runs.map((run) => this.key(run)));
    }
    this.element.hidden = runs.length === 0 || clock.to === 0;
    this.element.classList.toggle("two", runs.length > 1);
    this.which.hidden = runs.length < 2;
    const colours = coloursOf(runs);
    const windows = counter(WINDOWS, runs, colours, clock);
    this.player.next.hidden = windows.length === 0;
    const counters = (...tracks: Track[]) => tracks.flatMap((track) => counter(track, runs, colours, clock));
    const readahead = [
      ...(runs.length > 1 || runs.some(({ film }) => film && readsOnHits(film)) ? counters(AHEAD) : []),
      ...windows,
      ...collapses(runs, clock, this.showStart),
      ...phases(runs, colours, clock),
      ...counters(HITS),
    ];
    const memory = counters(...MEMORY);
    const short = runs.some(({ film }) => film && isShortOfMemory(film));
    this.arrange([
      ruler(runs, clock),
      ...kills(runs, clock),
      ...lanes(runs, colours, clock),
      ...(short ? [...memory, ...readahead] : [...readahead, ...memory]),
      ...counters(...WAITS),
    ]);
    this.drawn = "";
    this.refiner.refine(runs);
    this.draw();
  }

  private get chosen(): Run | undefined {
    return this.picked?.run ?? this.runs.at(-1);
  }

  /** Shows how a run's lines are drawn, and chooses the run. */
  private key(run: Run): HTMLElement {
    const quiet = run !== this.runs.at(-1);
    const title = `Run ${run.name} is drawn ${quiet ? "dashed" : "solid"}. Choose it to step through it and follow its faults.`;
    const element = button(run.name, () => this.pick({ run }), { title });
    element.prepend(h("span", { class: quiet ? "stroke dashed" : "stroke" }));
    return element;
  }

  private arrange(plans: Plan[]): void {
    const names = this.runs.map((run) => run.name);
    const rows = new Map(
      plans.map(({ key, make }) => {
        const text = JSON.stringify([names, key]);
        return [text, this.rows.get(text) ?? make()];
      }),
    );
    for (const [key, { element }] of this.rows) if (!rows.has(key)) element.remove();
    for (const [i, { element }] of [...rows.values()].entries())
      if (this.stack.children[i] !== element) this.stack.insertBefore(element, this.stack.children[i] ?? null);
    this.rows = rows;
  }

  private pick(picked: Picked | undefined): void {
    this.picked = picked;
    this.update();
  }

  private clicked(nanos: number, target: Node, y: number): void {
    const row = [...this.rows.values()].find(({ element }) => element.contains(target));
    this.player.forget();
    this.pick(row?.pick?.(nanos, y) ?? (this.chosen && { run: this.chosen }));
    this.clock.moveTo(Math.min(nanos, this.clock.to - 1));
    this.clock.remember();
  }

  private follow(): void {
    const { clock, chosen } = this;
    const task = this.picked?.task;
    if (!chosen) return;
    this.player.pause();
    // the lane of all further tasks names none of them
    this.followed(chosen, clock.cursor ?? clock.from, task?.startsWith("others (") ? undefined : task);
  }

  /** The keys for the range also work while the pointer is over the tracks. */
  private pressed(event: KeyboardEvent): void {
    const { clock } = this;
    const target = event.target as HTMLElement;
    if (event.ctrlKey || event.metaKey || event.altKey || target.matches("input, select, textarea")) return;
    const near = this.element.contains(target) || this.tracks.matches(":hover");
    const own = { Enter: () => this.follow(), " ": () => this.player.toggle() }[event.key];
    const action =
      (target === this.axis && (own ?? cursorKey(event, clock))) || (near && rangeKey(event.key, clock, this.hovered));
    if (!action) return;
    event.preventDefault();
    if (target === this.axis && cursorKey(event, clock)) this.player.forget();
    action();
  }

  private update(): void {
    this.refiner.refine(this.runs);
    this.request ||= requestAnimationFrame(() => {
      this.request = 0;
      this.draw();
    });
  }

  private place(element: HTMLElement, nanos: number | undefined): HTMLElement {
    element.hidden = nanos === undefined;
    element.style.left = `${100 * this.clock.share(nanos ?? 0)}%`;
    return element;
  }

  /** Moving the cursor changes only the values in the labels. */
  private draw(): void {
    const { clock, axis, runs } = this;
    const range = `${clock.from} ${clock.to}`;
    if (range !== this.drawn) {
      this.drawn = range;
      for (const row of this.rows.values()) row.draw();
      this.killLines.replaceChildren(
        ...runs.flatMap((run) =>
          (run.film?.kills ?? [])
            .filter(({ nanos }) => nanos >= clock.from && nanos <= clock.to)
            .map(({ nanos }) =>
              this.place(h("div", { class: run === runs.at(-1) ? "killed" : "killed dashed" }), nanos),
            ),
        ),
      );
    }
    const inRange = this.hovered !== undefined && this.hovered >= clock.from && this.hovered <= clock.to;
    const hovered = inRange && !this.player.isPlaying ? this.hovered : undefined;
    for (const row of this.rows.values()) row.read?.(hovered ?? clock.cursor, this.picked);
    this.place(this.pointer, hovered);
    this.place(this.cursor, clock.cursor).classList.toggle("playing", this.player.isPlaying);
    for (const [i, key] of [...this.which.children].entries()) key.ariaPressed = `${runs[i] === this.chosen}`;
    this.whole.ariaDisabled = `${clock.isWhole}`;
    axis.ariaValueMin = `${clock.from}`;
    axis.ariaValueMax = `${clock.to}`;
    axis.ariaValueNow = `${clock.at}`;
    axis.ariaValueText = clock.cursor === undefined ? "not placed" : moment(clock.at, clock);
  }
}
