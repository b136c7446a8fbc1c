import { Answer, type Difference } from "./answer";
import { type Entry, get, Latest, type Parameters, type Setting } from "./api";
import { BisectOffer } from "./bisect";
import { BottlenecksPane } from "./bottlenecks";
import { Clock } from "./clock";
import { button, h, Status } from "./dom";
import { Editor } from "./editor/editor";
import type { Accepted } from "./editor/texts";
import { contends, FaultPane } from "./fault/fault";
import { go, Link, prefixed, step } from "./link";
import { isRunnable, picker, relist } from "./picker";
import { ReproducePane, ResultsPane } from "./results";
import { Runner } from "./run";
import { labelOf, SettingsPanel } from "./settings";
import { Tabs } from "./tabs";
import type { ShowStart } from "./timeline/collapse";
import { hitsPane } from "./timeline/panes";
import { swapPane } from "./timeline/swap-pane";
import { Timeline } from "./timeline/timeline";
import { type Stage, Tour } from "./tour/tour";
import { Versus } from "./versus";

/** A card above the answer that says where the runs come from. */
type Origin = { element: HTMLElement; show(runs: Runner[]): void; timelineFirst: boolean };

/** One run or two: their settings, the answer, the timeline and the details. */
export class RunView implements Stage {
  readonly element: HTMLElement;
  private readonly clock = new Clock();
  private readonly a = new Runner("A", () => this.show());
  private readonly b = new Runner("B", () => this.show());
  private readonly source = h("div", { class: "source" });
  private readonly panel = new SettingsPanel((setting, value) => this.set(this.edited, setting, value));
  private readonly showStart: ShowStart = (run, episode) => {
    this.faults.followCollapse(run, episode);
    this.tabs.open(this.faults.name);
  };
  private readonly bisect = new BisectOffer();
  private readonly answer = new Answer(
    this.showStart,
    ({ key, value }) => {
      step();
      this.open(this.a.parameters, { ...this.a.parameters, [key]: value });
    },
    () => this.run(this.a.parameters, this.b.parameters),
    this.bisect.element,
  );
  private readonly versus = new Versus(() => this.show());
  private readonly lead = h("div", { class: "lead" }, this.answer.element);
  private readonly rest = h("div", { class: "rest" });
  private readonly faults = new FaultPane(this.clock);
  private readonly timeline: Timeline;
  private readonly tabs: Tabs;
  private readonly tour?: Tour;

  private readonly editor = new Editor((text) => this.runText(text));
  private readonly side = new Link("side.");
  private readonly settingsStatus = new Status();

  /** The settings of another experiment must go, but those of this one are the way out of a failure. */
  private readonly loading = new Latest((why, retry) => {
    if (this.settingsOf !== this.edited.parameters.source) this.panel.show([], []);
    this.settingsStatus.fail(why, retry);
    this.show();
  });
  private settingsOf?: string;

  private edited = this.a;
  private differences: Difference[] = [];

  /** What the menu and the buttons above the settings were last made for. */
  private sourceShown = "";

  /** Whether the tabs stand above the timeline. A setting does not move them back, but another experiment does. */
  private tabsFirst = "kind" in new Link("f.").all() || "by" in new Link("map.").all();

  constructor(
    private readonly entries: Entry[],
    toured: boolean,
    private readonly origin?: Origin,
  ) {
    const { clock, faults } = this;
    this.timeline = new Timeline(
      clock,
      faults,
      (run, nanos, task) => {
        faults.follow(run, nanos, task);
        this.tabs.open(faults.name);
        this.tabs.element.scrollIntoView({ block: "nearest" });
      },
      this.showStart,
    );
    faults.playing.append(...this.timeline.player.controls());
    this.tabs = new Tabs([
      faults,
      hitsPane(clock),
      swapPane(clock),
      this.versus,
      new ResultsPane(entries),
      new ReproducePane(),
      new BottlenecksPane(),
    ]);
    const { lead } = this;
    this.element = h(
      "div",
      { class: "run-view" },
      h(
        "aside",
        { class: "side", "aria-label": "Settings" },
        h("div", {}, this.source, this.editor.element, this.panel.element),
      ),
      lead,
      this.rest,
    );
    this.rest.append(this.timeline.element, this.tabs.element);
    this.tour = toured ? new Tour(this) : undefined;
    if (this.tour) lead.prepend(this.tour.element);
    if (origin) lead.prepend(origin.element);
    if (!this.a.isOpen) {
      const [a, b] = [this.a.link.all(), this.b.link.all()];
      this.edited = b.source && this.side.all().run !== "A" ? this.b : this.a;
      this.run({ ...a, source: a.source || "trap" }, b.source ? b : {});
    }
  }

  open(a: Parameters, b: Parameters = {}, pane?: string, cursor?: number): void {
    this.edited = b.source ? this.b : this.a;
    this.clock.select(0, Infinity, cursor);
    this.run(a, b);
    if (pane) this.tabs.open(pane);
    if (pane === this.faults.name) this.faults.reveal();
  }

  private get isEditing(): boolean {
    return "text" in this.side.all();
  }

  /** The link says whose settings or text the panel shows. */
  private remember(text: boolean, ofTwo = this.b.isOpen): void {
    this.side.replace({ ...(ofTwo && this.edited === this.a && { run: "A" }), ...(text && { text: "on" }) });
  }

  private runText({ source }: Accepted): void {
    relist(this.entries);
    this.pick(source);
  }

  private get runs(): Runner[] {
    return [this.a, this.b].filter((run) => run.isOpen);
  }

  private run(a: Parameters, b: Parameters): void {
    this.a.link.replace(a);
    this.b.link.replace(b);
    this.remember(this.isEditing, b.source !== undefined);
    this.a.open(a);
    this.b.open(b);
    this.showSource();
    this.loading.begin((signal) => this.loadSettings(signal));
    this.show();
  }

  private change(run: Runner, parameters: Parameters): void {
    this.run(run === this.a ? parameters : this.a.parameters, run === this.b ? parameters : this.b.parameters);
  }

  /** A value that the experiment has anyway is left out of the link. */
  private set(run: Runner, { key, stated }: Setting, value: string): void {
    step(run.name + key);
    const others = Object.entries(run.parameters).filter(([other]) => other !== key);
    this.change(run, Object.fromEntries(value === stated ? others : [...others, [key, value]]));
  }

  private async loadSettings(signal: AbortSignal): Promise<void> {
    this.settingsStatus.say("");
    const [a = [], b] = await Promise.all(this.runs.map((run) => get<Setting[]>("settings", run.parameters, signal)));
    const run = b ? this.b : this.a;
    const againstA = b !== undefined && this.a.parameters.source === this.b.parameters.source;
    this.differences = (b ?? a).flatMap((setting) => {
      const base = againstA ? a.find(({ key }) => key === setting.key) : undefined;
      const before = base?.value ?? setting.stated;
      const chosen = this.runs.some(({ parameters }) => setting.key in parameters);
      if (!chosen || before === setting.value) return [];
      const undo = () => {
        this.set(run, setting, before);
        this.source.querySelector("select")?.focus({ preventScroll: true });
      };
      return { setting, before: labelOf(base ?? setting, before), undo };
    });
    this.panel.show(
      (this.edited === this.b && b) || a,
      this.differences.map(({ setting }) => setting.key),
    );
    this.settingsOf = this.edited.parameters.source;
    if (this.tour?.setting) this.panel.reveal(this.tour.setting);
    this.show();
  }

  private showSource(): void {
    const { a, b, edited } = this;
    const source = edited.parameters.source ?? "";
    const { isEditing } = this;
    this.element.classList.toggle("editing", isEditing);
    this.editor.element.hidden = !isEditing;
    if (isEditing) this.editor.show(edited.parameters);
    const wanted = `${edited.name} ${b.isOpen} ${isEditing} ${source}`;
    if (wanted === this.sourceShown) return;
    this.sourceShown = wanted;
    const entry = this.entries.find((each) => each.source === source);
    const menu = picker(this.entries, source, (other) => this.pick(other));
    const edit = (run: Runner, other: Parameters) => () => {
      if (b.isOpen !== (other.source !== undefined)) step();
      this.edited = run;
      this.run(a.parameters, other.source ? (b.isOpen ? b.parameters : a.parameters) : {});
      this.source.querySelector<HTMLElement>(".runs :is([aria-pressed=true], :only-child)")?.focus();
    };
    const which = [a, b].map((run) =>
      button(`Run ${run.name}`, edit(run, b.parameters), { "aria-pressed": `${run === edited}` }),
    );
    const compare = b.isOpen
      ? [
          h("div", { class: "segmented", role: "group", "aria-label": "The run whose settings are shown" }, ...which),
          button("Close B", edit(a, {})),
        ]
      : [button("Compare with a second run", edit(b, a.parameters))];
    const advice = h(
      "a",
      { class: "button primary", href: `#${new URLSearchParams({ view: "advise", "q.source": source })}` },
      "Find the best settings",
    );
    const toggle = button(isEditing ? "Back to the settings" : "Edit or paste", () => {
      this.remember(!isEditing);
      this.showSource();
      this.source.querySelector<HTMLElement>(".ways button")?.focus();
    });
    const map = button("Draw a map", () =>
      this.editor.settle(() => go("", { view: "map", ...prefixed("a.", edited.parameters) })),
    );
    const focused = this.source.querySelector("select") === document.activeElement;
    this.source.replaceChildren(
      menu,
      h("p", { class: "hint" }, entry?.kind === "invalid" || isEditing ? "" : (entry?.description ?? "")),
      ...(entry?.kind === "question" ? [h("div", { class: "row" }, advice)] : []),
      h("div", { class: "row ways" }, toggle, map),
      h("div", { class: "row runs" }, ...compare),
    );
    if (focused) menu.focus();
  }

  private pick(source: string): void {
    if (this.entries.some((entry) => entry.source === source && !isRunnable(entry))) {
      go("a.", { source });
      return;
    }
    if (JSON.stringify({ source }) !== JSON.stringify(this.edited.parameters)) step();
    this.clock.select(0, Infinity);
    this.tabsFirst = false;
    this.change(this.edited, { source });
  }

  private show(): void {
    const { runs } = this;
    this.element.ariaBusy = `${runs.some((run) => run.isRunning)}`;
    this.clock.endsAt(Math.max(0, ...runs.map((run) => run.film?.frames.at(-1)?.nanos ?? 0)));
    this.timeline.element.classList.toggle(
      "stale",
      runs.some((run) => run.stale),
    );
    this.timeline.show(runs);
    this.tabs.show(runs);
    this.bisect.show(runs);
    this.answer.show(runs, this.differences, this.versus.tested);
    this.tour?.show(runs);
    this.origin?.show(runs);
    // The tab that a step of the tour points at must be on the first screen.
    this.tabsFirst ||= !this.origin?.timelineFirst && runs.some(contends);
    // If the experiment is at fault, its run says so.
    const status = this.settingsStatus.element;
    if (runs.some((run) => !run.finished)) status.remove();
    else if (!status.isConnected) this.panel.element.before(status);
    const upper = (this.tour ? this.tour.pane : this.tabsFirst) ? this.tabs.element : this.timeline.element;
    if (this.rest.firstChild !== upper) this.rest.prepend(upper);
    const answer = this.answer.element;
    if (this.tour?.pane && this.lead.contains(answer)) upper.after(answer);
    else if (!this.tour?.pane && !this.lead.contains(answer)) this.lead.append(answer);
  }
}
