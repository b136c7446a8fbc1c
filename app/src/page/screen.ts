import type { Film, Finished, Frame } from "./api";
import type { Line } from "./chart";
import type { Clock } from "./clock";
import { h, series } from "./dom";
import { Episodes } from "./episodes";
import { duration, mebibytes, number } from "./figures";
import { flow } from "./flow";
import { type Owner, SwapMap } from "./swap-map";
import { card } from "./terms";
import { TimeChart } from "./time-chart";

const PAGES_IN_A_MIB = 256;
const NO_FILM: Film = { tasks: [], owners: [], devices: [], areas: [], frames: [] };
const BESIDE_OWNERS = [
  { name: "files", colour: "--several", dashed: true },
  { name: "zswap and zram", colour: "--ink", dashed: true },
  { name: "swap cache only", colour: "--quiet", dashed: true },
];

/** An owner has the colour of its first task, or one that no task has. */
function owners(film: Film): Owner[] {
  let spare = film.tasks.length;
  return film.owners.map((name) => {
    const task = film.tasks.findIndex((each) => each.startsWith(`${name}.`) || each === `build ${name}`);
    return { name, colour: series(task < 0 ? Math.min(7, spare++) : task) };
  });
}

/** The pictures of one run, at the clock's time. */
export class Screen {
  readonly cards: HTMLElement[];
  private readonly charts: Record<"windows" | "queue" | "memory" | "zswap", TimeChart>;
  private readonly episodes: Episodes;
  private readonly hits = h("div");
  private readonly areas = h("div");
  private readonly noWindows = h("p", {}, "This run makes no readahead decisions.");
  private readonly noZswap = h("p", {}, "This run stores no pages in zswap.");
  private maps: SwapMap[] = [];
  private film = NO_FILM;
  private shown = "";

  constructor(private readonly clock: Clock) {
    this.charts = {
      windows: new TimeChart("Windows", number, clock),
      queue: new TimeChart("Device queue", number, clock),
      memory: new TimeChart("Memory", mebibytes, clock),
      zswap: new TimeChart("zswap", mebibytes, clock),
    };
    this.episodes = new Episodes(clock);
    this.cards = [
      card(
        "Windows",
        "The chart shows each task's mean window, the number of pages that one fault may read. A gap means that the task made no readahead decision. Drag across any chart to select a time range.",
        this.noWindows,
        this.charts.windows.element,
        this.episodes.element,
      ),
      card(
        "Hits, earned and spent",
        "A task earns a hit when it uses a page that was read ahead. The next major fault spends the hits to size its window. Crossing ribbons show cross-talk: hits earned by one task and spent by another.",
        this.hits,
      ),
      card(
        "Swap area",
        "Colours show which process owns the slots. In a fainter cell, more slots are free or their pages are back in memory.",
        this.areas,
      ),
      card(
        "Device queue",
        "The chart shows the mean number of requests queued or in flight on each device.",
        this.charts.queue.element,
      ),
      card(
        "Memory by process",
        "The chart shows each process's resident memory. Pages that are only in the swap cache were read ahead or are being swapped out.",
        this.charts.memory.element,
      ),
      card(
        "zswap by process",
        "The chart shows the compressed size of each process's pages in zswap, excluding pool overhead.",
        this.noZswap,
        this.charts.zswap.element,
      ),
    ];
    this.noZswap.parentElement?.classList.add("zswap");
    clock.listen(() => this.follow());
  }

  get end(): number {
    return this.film.frames.at(-1)?.nanos ?? 0;
  }

  show(film = NO_FILM): void {
    const { frames } = film;
    const named = (names: string[]) => names.map((name, i) => ({ name, colour: series(i) }));
    const more = (key: "calls" | "pages" | "held", i: number, frame: Frame, before: Frame) =>
      (frame[key][i] ?? 0) - (before[key][i] ?? 0);
    const draw = (chart: TimeChart, whose: Owner[], value: (i: number, frame: Frame, before: Frame) => number) => {
      const values = (i: number) =>
        frames
          .map((frame, f) => value(i, frame, frames[f - 1] ?? frame))
          .map((each) => (Number.isFinite(each) ? each : null));
      const lines: Line[] = whose
        .map((each, i) => ({ ...each, values: values(i) }))
        .filter((line) => line.values.some(Boolean));
      chart.element.hidden = lines.length === 0 && chart !== this.charts.queue;
      if (frames.length > 0 && !chart.element.hidden)
        chart.show(
          frames.map((frame) => frame.nanos),
          lines,
        );
      return lines.length > 0;
    };
    this.film = film;
    this.shown = "";
    for (const each of this.cards) each.hidden = frames.length === 0;
    this.noWindows.hidden = draw(
      this.charts.windows,
      named(film.tasks),
      (...at) => more("pages", ...at) / more("calls", ...at),
    );
    draw(
      this.charts.queue,
      film.devices.map((name, i) => ({ name, colour: series(14 - i) })),
      (i, frame, before) => more("held", i, frame, before) / (frame.nanos - before.nanos),
    );
    draw(
      this.charts.memory,
      [...owners(film), ...BESIDE_OWNERS],
      (i, frame) => (frame.where.memory[i] ?? 0) / PAGES_IN_A_MIB,
    );
    this.noZswap.hidden = draw(this.charts.zswap, owners(film), (i, frame) => (frame.where.zswap[i] ?? 0) / 2 ** 20);
    this.maps = film.areas.slice(0, frames[0]?.where.areas.length).map((area) => new SwapMap(area, owners(film)));
    this.areas.replaceChildren(
      ...this.maps.map((map) => map.element),
      film.areas.length ? "" : "This machine has no swap.",
    );
    this.episodes.show([], [], true);
  }

  finished({ episodes, toldAll }: Finished): void {
    this.episodes.show(this.film.tasks, episodes, toldAll);
  }

  private follow(): void {
    const { clock, film } = this;
    const places = [clock.from, clock.at, clock.to].map((nanos) =>
      film.frames.findLastIndex((frame) => frame.nanos <= nanos),
    );
    const [from, at, to] = places.map((place) => film.frames[place]);
    if (!from || !at || !to) return;
    for (const chart of Object.values(this.charts)) chart.follow(places[1] ?? 0);
    const wanted = `${places} ${clock.from} ${clock.to}`;
    if (wanted === this.shown) return;
    this.shown = wanted;
    this.episodes.follow();
    this.hits.replaceChildren(
      ...(film.frames.at(-1)?.spent.flat().some(Boolean)
        ? [
            ...flow(film.tasks, from, at, to),
            h("p", { class: "hint" }, `From ${duration(from.nanos)} to ${duration(at.nanos)}.`),
          ]
        : ["No hits are spent in this run. Either none are earned, or the window size does not depend on hits."]),
    );
    for (const [i, map] of at.where.areas.entries()) this.maps[i]?.show(map);
  }
}
