/** Keeps a page to one version of each file. The server reads a file for every request, and says what it has read. */

import { labelOfSource } from "./editor/texts";

const EDITED = "edited";
const seen = new Map<string, string>();

/** The link has the state of the runs, so loading it again repeats all of them with the new text. */
export let renew = (source: string) => {
  sessionStorage.setItem(EDITED, source);
  location.reload();
};

export const editedSentence = (source: string) =>
  `${labelOfSource(source)} or a file that it uses has changed, so this page has started again with the new version.`;

/** For a view whose state is not all in the link. It must drop what it has of that source. */
export function onEdit(drop: (source: string) => void): void {
  renew = (source) => {
    seen.delete(JSON.stringify([source, undefined]));
    drop(source);
  };
}

/** The parameters of the served experiments that this page has read. */
export const readSources = (): Record<string, string>[] =>
  [...seen.keys()].map((key) => JSON.parse(key)).flatMap(([source, cell]) => (source && !cell ? { source } : []));

/** The source whose edit has made this page load again. */
export function takeEdited(): string | null {
  const source = sessionStorage.getItem(EDITED);
  sessionStorage.removeItem(EDITED);
  return source;
}

/** Whether a response is about the same versions as all before it. If not, the view is renewed. */
export function isConsistent(response: Response, parameters: Record<string, string>): boolean {
  return (response.headers.get("Faultline-Versions")?.split(" ") ?? []).every((version, run) => {
    const [source = "", cell] = ["source", "cell"].map((key) => parameters[run === 0 ? key : `b.${key}`]);
    const key = JSON.stringify([source, cell]);
    if (!seen.has(key)) seen.set(key, version);
    if (seen.get(key) === version) return true;
    renew(source);
    return false;
  });
}
