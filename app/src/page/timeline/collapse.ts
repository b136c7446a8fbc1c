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

export function described(episode: CollapseEpisode): string {
  return [
    `A replay estimates that the readahead of ${episode.task} was collapsed from ${duration(episode.fromNanos)} to ${duration(episode.toNanos)}, after other tasks ${CAUSES[episode.cause]}.`,
    `It had ${count(episode.misses)} misses, and ${count(episode.missesAlone)} in the replay.`,
    `Other tasks hid ${count(episode.hiddenAdjacentMisses)} of its adjacent misses and spent ${count(episode.hitsSpentByOthers)} of its hits.`,
  ].join(" ");
}
