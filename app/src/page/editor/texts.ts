/** Edited texts belong to this browser. The server holds them only in memory, so they are sent again when it asks. */

/** `path` is where the text would be saved, and where its own paths start. */
export type Text = { path: string; text: string };

/** What `/api/edited` and `/api/plan` answer. */
export type Accepted = Text & { kind: string; source: string };

/** As the server's limit for an experiment. */
export const LARGEST = 4 * 2 ** 20;
export const TOO_LARGE = "An experiment may have at most 4 MiB. To use a trace, set processes.NAME.trace.";

const KEPT = "texts";
const DRAFT = "draft";
const MOST_KEPT = 100;

export const isEdited = (source: string) => source.startsWith("text:");
export const fileName = (path: string) => path.slice(path.lastIndexOf("/") + 1);

/** How a source is written for a reader. Two versions of a text differ in their digits. */
export const labelOfSource = (source: string) => source.replace(/^text:(\w{4})\w*:(.*)$/s, "$2 (edit $1)");

/** Returns false if the browser has no room. */
function store(storage: Storage, key: string, value: unknown): boolean {
  try {
    storage.setItem(key, JSON.stringify(value));
    return true;
  } catch {
    return false;
  }
}

/** The texts that have been run, the newest first. */
export const keptTexts = (): Accepted[] => JSON.parse(localStorage.getItem(KEPT) ?? "[]");

/** The oldest texts make room for it. Returns false if it does not fit even alone. */
export function keepText(accepted: Accepted): boolean {
  const all = [accepted, ...keptTexts().filter(({ source }) => source !== accepted.source)].slice(0, MOST_KEPT);
  while (all.length > 0 && !store(localStorage, KEPT, all)) all.pop();
  return all.length > 0;
}

/** What was typed and not run. A tab has its own, and a new tab gets the last one of any. */
export const draft = (): Text | null =>
  JSON.parse(sessionStorage.getItem(DRAFT) ?? localStorage.getItem(DRAFT) ?? "null");

export const keepDraft = (text: Text | null): boolean =>
  [sessionStorage, localStorage].map((storage) => store(storage, DRAFT, text)).some(Boolean);
