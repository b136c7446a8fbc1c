/** Rows of buttons along the time axis: the phases of `explain`, collapses, and kills. */

import type { Episode, Film } from "../api";
import type { Clock } from "../clock";
import { button, type Child, h } from "../dom";
import { count, duration, number } from "../figures";
import type { Run } from "../run";
import { collapsesOf, described, SHOW_START, type ShowStart } from "./collapse";
import { type Colours, union } from "./colours";
import { named, type Plan, type Row, row, tag } from "./row";

/** A mark without `to` is a moment. */
type Mark = { from: number; to?: number; kind: string; text: string; told: string; chosen(): void };

function told(episode: Episode): string {
  const lost = Object.entries(episode.lost).map(([task, hits]) => `${count(hits)} to ${task}`);
  return `${episode.task}, ${duration(episode.fromNanos)} to ${duration(episode.toNanos)}: ${count(episode.windows)} ${episode.wide ? "wide" : "narrow"} windows, ${number(episode.meanPages)} pages on average. Hits lost to other tasks: ${lost.join(", ") || "none"}.`;
}

/** A row in each run for each task that changes between wide and narrow windows in any run. */
export function phases(runs: Run[], colours: Colours, clock: Clock): Plan[] {
  const rows = union(runs.map((run) => run.film?.tasks)).flatMap((task) =>
    runs.map((run) => ({ run, task, episodes: run.finished?.episodes.filter((each) => each.task === task) ?? [] })),
  );
  const changing = new Set(rows.filter(({ episodes }) => episodes.length > 1).map(({ task }) => task));
  return rows
    .filter(({ task, episodes }) => changing.has(task) && episodes.length > 0)
    .map(({ run, task, episodes }) => ({
      key: ["phases", task, run.name, runs.length, run.parameters, colours.task(task)],
      make() {
        const cut = run.finished?.toldAll ? "" : " Phases cover only the first 200,000 readahead decisions.";
        const marks = episodes.map((episode) => ({
          from: episode.fromNanos,
          to: episode.toNanos,
          kind: episode.wide ? "wide" : "narrow",
          text: episode.wide ? "wide" : "narrow",
          told: `${runs.length > 1 ? `Run ${run.name}, ` : ""}${told(episode)}${cut}`,
          chosen: () => clock.select(episode.fromNanos, episode.toNanos),
        }));
        const made = new Marks("phases", [tag(run, runs), named(`Phases of ${task}`)], marks, clock);
        made.element.style.setProperty("--shade", `var(${colours.task(task)})`);
        return made;
      },
    }));
}

const MOST_COLLAPSE_ROWS = 8;

/** A row for each of the first tasks whose readahead collapsed. */
export function collapses(runs: Run[], clock: Clock, showStart: ShowStart): Plan[] {
  return runs.flatMap((run) =>
    union([collapsesOf(run).map(({ task }) => task)])
      .slice(0, MOST_COLLAPSE_ROWS)
      .map((task) => ({
        key: ["collapses", task, run.name, runs.length, run.parameters],
        make() {
          const marks = collapsesOf(run)
            .filter((episode) => episode.task === task)
            .map((episode) => ({
              from: episode.fromNanos,
              to: episode.toNanos,
              kind: "collapsed",
              text: `Collapsed. ${SHOW_START}`,
              told: `${runs.length > 1 ? `Run ${run.name}: ` : ""}${described(episode)} ${SHOW_START}.`,
              chosen() {
                clock.select(episode.fromNanos, episode.toNanos);
                showStart(run, episode);
              },
            }));
          return new Marks("collapses", [tag(run, runs), named(`Collapse of ${task}`)], marks, clock);
        },
      })),
  );
}

function killed({ nanos, process, killer, why }: Film["kills"][number]): string {
  return `${nanos < 0 ? "In the setup phase" : `At ${duration(nanos)}`}, ${killer} killed ${process} because ${why}.`;
}

/** A row for each run in which a process was killed. */
export function kills(runs: Run[], clock: Clock): Plan[] {
  return runs
    .filter((run) => run.film?.kills.length)
    .map((run) => ({
      key: ["kills", run.name, runs.length, run.film?.kills],
      make() {
        const together = (nanos: number) => run.film?.kills.filter((kill) => Math.max(0, kill.nanos) === nanos) ?? [];
        const marks = union([run.film?.kills.map((kill) => Math.max(0, kill.nanos))]).map((from) => {
          const all = together(from);
          const killers = union([all.map((kill) => kill.killer.replace(/^the /, ""))]);
          return {
            from,
            kind: "kill",
            text: `${killers.join(", ")} → ${all.map((kill) => kill.process).join(", ")}`,
            told: all.map(killed).join(" "),
            chosen: () => clock.reveal(from),
          };
        });
        return new Marks("kills", [h("h3", {}, "Kills"), tag(run, runs)], marks, clock);
      },
    }));
}

class Marks implements Row {
  readonly element: HTMLElement;
  private readonly buttons: HTMLElement[];

  constructor(
    kind: string,
    label: Child[],
    private readonly marks: Mark[],
    private readonly clock: Clock,
  ) {
    const tip = h("div", { class: "tip", "aria-hidden": "true" });
    this.buttons = marks.map((mark) => {
      const element = button("", mark.chosen, { class: mark.kind, "aria-label": mark.told });
      element.append(h("span", {}, mark.text));
      for (const type of ["pointerenter", "focus"])
        element.addEventListener(type, () => {
          tip.textContent = mark.told;
          tip.style.left = `${Math.min(element.offsetLeft, (element.parentElement?.clientWidth ?? 0) - tip.offsetWidth)}px`;
        });
      for (const type of ["pointerleave", "blur", "click"]) element.addEventListener(type, () => tip.replaceChildren());
      return element;
    });
    this.element = row(`marks ${kind}`, [h("div", {}, ...label)], ...this.buttons, tip);
    this.element.addEventListener("keydown", (event) => {
      if (event.key === "Escape") tip.replaceChildren();
      const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
      if (!step) return;
      event.preventDefault();
      const shown = this.buttons.filter((each) => !each.hidden);
      shown[shown.indexOf(event.target as HTMLElement) + step]?.focus();
    });
  }

  /** Tab stops once in a row, however many marks it has. */
  draw(): void {
    const { clock, marks } = this;
    let reached = false;
    for (const [i, element] of this.buttons.entries()) {
      const { from = 0, to } = marks[i] ?? {};
      const left = clock.share(from);
      const right = clock.share(to ?? marks[i + 1]?.from ?? Infinity);
      element.hidden = to === undefined ? from < clock.from || from > clock.to : left === right;
      element.tabIndex = reached ? -1 : 0;
      // the text of a moment stands on the side where there is more room
      const flipped = to === undefined && !reached && left > right - left;
      element.classList.toggle("flipped", flipped);
      element.style.left = flipped ? "" : `${100 * left}%`;
      element.style.right = flipped ? `${100 * (1 - left)}%` : "";
      element.style[to === undefined ? "maxWidth" : "width"] = `${100 * (flipped ? left : right - left)}%`;
      reached ||= !element.hidden;
    }
  }
}
