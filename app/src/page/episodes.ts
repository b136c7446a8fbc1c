import type { Episode } from "./api";
import type { Clock } from "./clock";
import { button, h, series } from "./dom";
import { duration, number } from "./figures";

function told(episode: Episode): string {
  const lost = Object.entries(episode.lost).map(([task, hits]) => `${hits} to ${task}`);
  return `${episode.task}, ${duration(episode.fromNanos)} to ${duration(episode.toNanos)}: ${episode.windows} ${episode.wide ? "wide" : "narrow"} windows, ${number(episode.meanPages)} pages on average. Hits lost to other tasks: ${lost.join(", ") || "none"}.`;
}

/** The episodes of `explain` as marks along the clock's stretch, a row for each task. */
export class Episodes {
  readonly element = h("div");
  private marks: [Episode, HTMLElement][] = [];

  constructor(private readonly clock: Clock) {
    this.element.addEventListener("keydown", (event) => {
      const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
      if (!step) return;
      const shown = [...this.element.querySelectorAll<HTMLElement>("button:not([hidden])")];
      shown[shown.indexOf(event.target as HTMLElement) + step]?.focus();
    });
  }

  show(tasks: string[], episodes: Episode[], toldAll: boolean): void {
    const text = h(
      "p",
      { class: "hint told" },
      "Each bar shows one task: solid in phases with wide windows, faint in phases with narrow ones. Hover over a phase or use the arrow keys to see which tasks spent its hits. Click to zoom in.",
      toldAll ? "" : " Only the first 200 000 readahead decisions are shown.",
    );
    const rows = tasks.map(() => h("div", { class: "episodes" }));
    this.marks = episodes.map((episode) => {
      const task = tasks.indexOf(episode.task);
      const mark = button("", () => this.clock.select(episode.fromNanos, episode.toNanos), {
        class: episode.wide ? "" : "is-narrow",
        "aria-label": told(episode),
      });
      mark.style.background = `var(${series(task)})`;
      for (const type of ["pointerenter", "focus"])
        mark.addEventListener(type, () => text.replaceChildren(told(episode)));
      rows[task]?.append(mark);
      return [episode, mark];
    });
    this.element.replaceChildren(...rows.filter((row) => row.firstChild), episodes.length ? text : "");
    this.follow();
  }

  /** Tab stops once in a row, however many episodes it has. */
  follow(): void {
    const reached = new Set<string>();
    for (const [episode, mark] of this.marks) {
      const [from, to] = [this.clock.share(episode.fromNanos), this.clock.share(episode.toNanos)];
      mark.hidden = from === to;
      mark.tabIndex = reached.has(episode.task) ? -1 : 0;
      if (!mark.hidden) reached.add(episode.task);
      mark.style.left = `${100 * from}%`;
      mark.style.width = `${100 * (to - from)}%`;
    }
  }
}
