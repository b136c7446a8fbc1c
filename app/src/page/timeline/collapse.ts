/** The words for episodes of collapsed readahead. */

import type { CollapseEpisode } from "../api";
import { count, duration } from "../figures";
import type { Run } from "../run";

const CAUSES = {
  "hits-spent": "spent its hits",
  "position-overwritten": "overwrote the previous position",
  "state-changed": "changed the heuristic's state",
};

export const collapsesOf = (run: Run) => run.finished?.summary.collapse?.timeline ?? [];

export const SHOW_START = "Show the miss that started it";
export type ShowStart = (run: Run, episode: CollapseEpisode) => void;

/** The longest episode among the tasks whose collapse the control run confirms. */
export function worstCollapse(run: Run): CollapseEpisode | undefined {
  const controls = run.finished?.summary.control?.tasks ?? [];
  return collapsesOf(run)
    .filter(({ task }) => controls.some(({ name, confirmed }) => confirmed && name === task))
    .sort((a, b) => b.toNanos - b.fromNanos - (a.toNanos - a.fromNanos))[0];
}

export function described(episode: CollapseEpisode): string {
  return [
    `A replay estimates that the readahead of ${episode.task} was collapsed from ${duration(episode.fromNanos)} to ${duration(episode.toNanos)}, after other tasks ${CAUSES[episode.cause]}.`,
    `It had ${count(episode.misses)} misses, and ${count(episode.missesAlone)} in the replay.`,
    `Other tasks hid ${count(episode.hiddenAdjacentMisses)} of its adjacent misses and spent ${count(episode.hitsSpentByOthers)} of its hits.`,
  ].join(" ");
}
