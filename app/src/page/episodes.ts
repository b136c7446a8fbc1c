import type { Episode } from "./api";
import type { Clock } from "./clock";
import { button, h, series } from "./dom";
import { duration, number } from "./figures";

function told(episode: Episode): string {
  const lost = Object.entries(episode.lost).map(([task, hits]) => `${hits} to ${task}`);
  return `${episode.task}, ${duration(episode.fromNanos)} to ${duration(episode.toNanos)}: ${episode.windows} ${episode.wide ? "wide" : "narrow"} windows of ${number(episode.meanPages)} pages. Of its hits it lost ${lost.join(", ") || "none"}.`;
}

/** The episodes of `explain` as marks along the clock's stretch, a row for each task. */
export class Episodes {
  readonly element = h("div");
  private marks: [Episode, HTMLElement][] = [];

  constructor(private readonly clock: Clock) {}

  show(tasks: string[], episodes: Episode[], toldAll: boolean): void {
    const text = h(
      "p",
      { class: "hint told" },
      "Episodes of wide windows are strong, of narrow ones pale. Point at one to see who took its hits; click to zoom.",
      toldAll ? "" : " They end after 200 000 decisions.",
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

  follow(): void {
    for (const [episode, mark] of this.marks) {
      const [from, to] = [this.clock.share(episode.fromNanos), this.clock.share(episode.toNanos)];
      mark.hidden = from === to;
      mark.style.left = `${100 * from}%`;
      mark.style.width = `${100 * (to - from)}%`;
    }
  }
}
