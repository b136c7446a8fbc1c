/** A map of the link's run. The keys "plan." hold the choices, from which the server writes a curve file. */

import { get, Latest, type Setting } from "../api";
import { button, h, Status, select } from "../dom";
import { type Accepted, keepText, labelOfSource } from "../editor/texts";
import { address, Link, prefixed, step } from "../link";
import { MapView } from "../saved/map";
import { answer } from "../saved/parts";
import { labelOf } from "../settings";
import { Dimension } from "./dimension";

const METRICS = ["slowest", "throughput", "pgmajfault", "pswpin", "pswpout", "fault-latency", "hit-ratio", "pressure"];
const SEEDS = ["3", "5", "10", "20", "50"];

/** The settings that each role starts with, if the experiment has them. */
const USUAL = { sides: ["counter", "algorithm"], x: ["random", "memory"], y: ["think", "page-cluster", "drive"] };
const TITLES = { x: "Horizontal axis", y: "Vertical axis", sides: "Two sides" };

const INVITATION =
  "Each cell runs the experiment on both sides, at one value of each axis. Its color says which side loses, and a click shows why.";

export class OwnMap {
  private readonly run = { source: "trap", ...new Link("a.").all() };
  private readonly link = new Link("plan.");
  private readonly changes = h("p", { class: "hint" });
  private readonly status = new Status();
  private readonly form = h("div", { class: "dimensions" });
  private readonly drawing = button("Draw the map", () => this.choose(), { class: "primary", disabled: "" });
  private readonly results = h("div", { class: "cards", id: "results", tabindex: "-1" });
  private readonly loading = new Latest(this.status.fail);
  private readonly planning = new Latest((why, retry) => {
    this.invite();
    this.status.fail(why, retry);
  });
  private readonly options = { metric: "slowest", seeds: "5" };
  private dimensions: Dimension[] = [];
  private view?: MapView;

  readonly element = h(
    "div",
    { class: "run-view own-map" },
    h(
      "aside",
      { class: "side", "aria-label": "The map's choices" },
      h(
        "div",
        {},
        h(
          "div",
          { class: "source" },
          h("h2", {}, `Map of ${labelOfSource(this.run.source)}`),
          this.changes,
          h("a", { href: address("a.", this.run) }, "Back to the run"),
        ),
        this.form,
        h("div", { class: "source last" }, this.status.element, this.drawing),
      ),
    ),
    this.results,
  );

  constructor() {
    if (this.link.all().x) this.results.append(answer("Drawing the map…", ""));
    else this.invite();
    this.status.say("Reading the settings…");
    this.loading.begin(async (signal) => {
      this.offer(await get<Setting[]>("settings", this.run, signal));
      if (this.link.all().x) this.draw();
    });
  }

  private invite(): void {
    this.view?.stop();
    this.results.replaceChildren(answer("Choose two settings and two sides, and draw the map.", INVITATION));
  }

  private offer(all: Setting[]): void {
    const linked = this.link.all();
    const settings = all.filter(({ key }) => key !== "seed");
    const changed = all.filter(({ value, stated }) => value !== stated);
    this.changes.textContent = changed.map((setting) => `${setting.label}: ${labelOf(setting)}`).join(", ");
    this.dimensions = (["x", "y", "sides"] as const).map((role) => {
      const usual = USUAL[role].find((key) => settings.some((setting) => setting.key === key));
      return new Dimension(role, TITLES[role], settings, linked[role] ?? usual ?? "", linked[`${role}.values`]);
    });
    const option = (key: "metric" | "seeds", label: string, values: string[]) => {
      const { options } = this;
      options[key] = linked[key] ?? options[key];
      return select(label, [...new Set([...values, options[key]])], options[key], (value) => {
        options[key] = value;
      });
    };
    this.form.replaceChildren(
      ...this.dimensions.map(({ element }) => element),
      h("div", { class: "options" }, option("metric", "Metric", METRICS), option("seeds", "Seeds", SEEDS)),
    );
    this.status.say("");
    this.drawing.disabled = false;
  }

  private choose(): void {
    const chosen = Object.assign({}, ...this.dimensions.map(({ chosen }) => chosen), this.options);
    if (JSON.stringify(chosen) !== JSON.stringify(this.link.all())) step();
    this.link.replace(chosen);
    this.draw();
  }

  private draw(): void {
    this.view?.stop();
    this.status.say("");
    this.planning.begin(async (signal) => {
      const plan = await get<Accepted>("plan", { ...this.run, ...prefixed("plan.", this.link.all()) }, signal);
      keepText(plan);
      this.view = new MapView(plan.source, this.link);
      this.results.replaceChildren(...this.view.elements);
      this.view.draw();
    });
  }
}
