/** The tab "Swap map": each area as a whole, and a part of it slot by slot. */

import { type AreaMap, type Film, job, Latest } from "../api";
import type { Clock } from "../clock";
import { button, type Child, h, Status } from "../dom";
import { Link } from "../link";
import type { Run } from "../run";
import type { Pane } from "../tabs";
import { coloursOf, swatch, union } from "./colours";
import { frameAt, framesOf } from "./films";
import { pane, type Scene } from "./panes";
import { CELLS, type Owner, ownersOf, SEVERAL, type Slots, SwapMap } from "./swap-map";

/** The enlarged part moves by whole rows of its map. */
const ROW = 64;

/** A moving cursor or slider starts no replay until it has rested for so long. */
const SETTLE_MILLIS = 250;

const cellsOf = (area: AreaMap, byVma: boolean) => (byVma && area.vmaCells) || area.cells;

/** The owners that have slots at any time. */
function present({ frames }: Film, byVma: boolean): Set<number | undefined> {
  const characters = new Set<string>();
  for (const { where } of frames)
    for (const area of where.areas) for (const each of cellsOf(area, byVma)) characters.add(each);
  characters.delete(".");
  return new Set(ownersOf([...characters].join("")));
}

/** The first slot of the part in which the owners alternate most, or else of the fullest. */
function mostMixed({ frames }: Film, byVma: boolean): number {
  const { areas = [] } = [frames[0], frames.at(-1)].find((frame) => frame?.where.slots)?.where ?? {};
  let best = { score: 0, first: 1 };
  for (const area of areas) {
    const owners = ownersOf(cellsOf(area, byVma));
    const mixes = (i: number) => owners[i] === SEVERAL || (owners[i - 1] ?? owners[i]) !== owners[i];
    const scores = owners.map((owner, i) => (owner === undefined ? 0 : mixes(i) ? CELLS : 1));
    const size = Math.ceil(CELLS / area.slotsPerCell);
    for (let i = 0; i + size <= CELLS; i += Math.ceil(ROW / area.slotsPerCell)) {
      const score = scores.slice(i, i + size).reduce((all, each) => all + each, 0);
      if (score > best.score) best = { score, first: 1 + i * area.slotsPerCell };
    }
  }
  return best.first;
}

/** What is computed once for a film, because the cursor redraws the maps many times a second. */
type Survey = Record<"process" | "vma", { present: Set<number | undefined>; mostMixed: number }>;
const surveys = new WeakMap<Film, Survey>();

function survey(film: Film): Survey {
  const by = (vma: boolean) => ({ present: present(film, vma), mostMixed: mostMixed(film, vma) });
  const found = surveys.get(film) ?? { process: by(false), vma: by(true) };
  surveys.set(film, found);
  return found;
}

const needsVmas = ({ film }: Scene) => survey(film).process.present.size === 1 && film.vmas.length > film.owners.length;

class Maps {
  readonly tools: HTMLElement;
  private readonly link = new Link("map.");
  private readonly status = new Status();
  private readonly kinds = Object.entries({ process: "By process", vma: "By VMA" }).map(([name, label]) =>
    button(label, () => this.choose("by", name), { name }),
  );
  private readonly slider = h("input", { type: "range", min: "1", step: `${ROW}` });
  private readonly enlarging = h("label", { class: "row" }, "Enlarged slots", this.slider);
  private readonly fetching = new Latest((why, retry) => {
    this.tools.ariaBusy = "false";
    this.status.fail(why, retry);
  });
  private maps = new Map<string, SwapMap>();

  /** By run: the single slots that arrived last, and what was asked for. */
  private readonly parts = new Map<string, { asked: string; first: number; areas: AreaMap[] }>();
  private asking = "";

  constructor(private readonly redraw: () => void) {
    const kinds = h("div", { class: "segmented", role: "group", "aria-label": "Colors of the slots" }, ...this.kinds);
    this.tools = h("div", { class: "row tools" }, kinds, this.enlarging, this.status.element);
    this.slider.addEventListener("input", () => this.choose("slot", this.slider.value));
  }

  columns(scenes: Scene[]): Child[][] {
    const { by: chosen, slot } = this.link.all();
    const by = chosen === "vma" || (chosen !== "process" && scenes.some(needsVmas)) ? "vma" : "process";
    const widest = Math.max(1, ...scenes.flatMap(({ at }) => at.where.areas.map((area) => area.slotsPerCell)));
    const last = 1 + CELLS * (widest - 1);
    const film = scenes.at(-1)?.film;
    const first = Math.min(
      last,
      /^[1-9]\d{0,8}$/.test(slot ?? "") ? Number(slot) : film ? survey(film)[by].mostMixed : 1,
    );
    for (const each of this.kinds) each.ariaPressed = `${each.name === by}`;
    this.enlarging.hidden = widest === 1;
    this.slider.max = `${last}`;
    this.slider.value = `${first}`;
    const asked = ({ run, at }: Scene) => JSON.stringify([run.parameters, at.nanos, first]);
    const lacks = (scene: Scene) => this.parts.get(scene.run.name)?.asked !== asked(scene);
    const lacking = widest > 1 ? scenes.find((scene) => scene.run.finished && lacks(scene)) : undefined;
    this.fetch(lacking, lacking ? asked(lacking) : "", first);

    const before = this.maps;
    this.maps = new Map();
    const figure = (key: string, slots: Slots, stale = false) => {
      const map = before.get(key) ?? new SwapMap((clicked) => this.enlarge(clicked));
      this.maps.set(key, map);
      map.show(slots);
      map.element.querySelector("canvas")?.classList.toggle("stale", stale);
      return map.element;
    };
    return scenes.map((scene) => {
      const { run, film, at } = scene;
      const owners = this.owners(scenes, film, by === "vma");
      const part = this.parts.get(run.name);
      const figures = at.where.areas.flatMap((map, i) => {
        const whole = { ...map, area: film.areas[i] ?? "", first: 1, cells: cellsOf(map, by === "vma"), owners };
        if (widest === 1) return figure(`${run.name} ${i}`, whole);
        const single = part?.areas[i];
        const cells = single ? cellsOf(single, by === "vma") : "";
        return [
          figure(`${run.name} ${i}`, { ...whole, enlarged: first }),
          figure(
            `${run.name} ${i} part`,
            { ...whole, first: part?.first ?? first, slotsPerCell: 1, cells },
            lacks(scene),
          ),
        ];
      });
      // Owners whose cells are all shared in the whole map can still appear in the enlarged one.
      const { present } = survey(film)[by];
      const keys = owners
        .filter(({ name }, i) => name && (present.has(i) || present.has(SEVERAL)))
        .map(({ name, colour }) => h("li", {}, swatch(colour), name));
      return figures.length ? [...figures, h("ul", { class: "keys" }, ...keys)] : ["This machine has no swap."];
    });
  }

  /** A name has the same color in both runs. */
  private owners(scenes: Scene[], film: Film, byVma: boolean): Owner[] {
    const colours = coloursOf(scenes.map(({ run }) => run));
    const vmas = union(scenes.map((scene) => scene.film.vmas));
    const indexOf = (name: string) => (vmas.length > SEVERAL ? film.vmas : vmas).indexOf(name);
    return Array.from({ length: SEVERAL + 1 }, (_, i) => {
      if (i === SEVERAL)
        return byVma
          ? { name: "several VMAs", colour: "--vma-several" }
          : { name: "several processes", colour: "--several" };
      const name = (byVma ? film.vmas : film.owners)[i] ?? "";
      return { name, colour: byVma ? `--vma-${indexOf(name)}` : colours.owner(name) };
    });
  }

  private choose(key: string, value: string): void {
    this.link.set(key, value);
    this.redraw();
  }

  private enlarge(slot: number): void {
    this.choose("slot", `${1 + ROW * Math.max(0, Math.round((slot - CELLS / 2) / ROW))}`);
  }

  /** The last frame of a film has all pages counted, so the film ends at the wanted moment. */
  private fetch(scene: Scene | undefined, asked: string, first: number): void {
    const asking = `${scene?.run.name} ${asked}`;
    if (asking === this.asking) return;
    this.asking = asking;
    this.fetching.stop();
    this.status.say("");
    this.tools.ariaBusy = `${scene !== undefined}`;
    if (!scene) return;
    const { run, at } = scene;
    const to = Math.max(1, at.nanos);
    this.fetching.begin(async (signal) => {
      await new Promise((settled) => setTimeout(settled, SETTLE_MILLIS));
      signal.throwIfAborted();
      const range = { from: `${to - 1}`, to: `${to}`, "map.slot": `${first}` };
      const { frames } = await job<Film>("film", { ...run.parameters, ...range }, signal);
      this.parts.set(run.name, { asked, first, areas: frames.at(at.nanos ? -1 : 0)?.where.areas ?? [] });
      this.tools.ariaBusy = "false";
      this.redraw();
    });
  }
}

export function swapPane(clock: Clock): Pane {
  const maps: Maps = new Maps(() => made.redraw());
  const beginsOnSwap = (run: Run) => frameAt(framesOf(run, clock), clock.from)?.where.slots;
  const made = pane(
    "Swap map",
    "Whose pages the slots hold. In a fainter cell, more slots are free or their pages are back in memory.",
    clock,
    ({ frames }) => frames.some(({ where }) => where.slots > 0),
    (scenes) => maps.columns(scenes),
    // By the end, the slots whose layout decided the run may be free again.
    (runs) => clock.cursor ?? (runs.some(beginsOnSwap) ? clock.from : clock.to),
  );
  made.element.lastElementChild?.before(maps.tools);
  return made;
}
