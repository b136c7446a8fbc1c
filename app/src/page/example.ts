import type { Parameters } from "./api";
import { go, type Link } from "./link";

/** Opens the runs behind a cell of a map or a dot of a league. Back then finds the focus `at` that place. */
export function explore(link: Link, at: string, asked: Parameters): void {
  link.set("at", at);
  go("m.", asked);
}
