/** The text of an experiment, in the place of its settings. */

import { get, Latest, type Parameters, Refused } from "../api";
import { button, decoded, h, Status, save } from "../dom";
import { CodeArea } from "./code-area";
import { type Accepted, draft, fileName, keepDraft, keepText, LARGEST, type Text, TOO_LARGE } from "./texts";

/** The time without typing after which a text is checked. */
const PAUSE_MILLIS = 500;

const NOT_KEPT = "This browser has no room to keep the text, so download it before you leave the page.";

export class Editor {
  private readonly area = new CodeArea(
    { "aria-label": "Text of the experiment", placeholder: "Paste an experiment, or drop its file here." },
    () => this.typed(),
  );
  private readonly name = h("input", { type: "text", spellcheck: "false" });
  private readonly status = new Status();
  private readonly errors = h("ul", { class: "errors", "aria-live": "polite", "aria-label": "Errors", tabindex: "-1" });
  private readonly checking = new Latest(this.status.fail);
  private readonly loading = new Latest(this.status.fail);
  private readonly undo = button("Bring back my text", () => this.replaced && this.replace(this.replaced, true));
  private readonly reset = button("Start from the current run", () => this.load());
  readonly element: HTMLElement;

  private path = "pasted.conf";

  /** Whether the text has changes that have not been run. Nothing replaces those unasked. */
  private isDraft = false;

  /** The draft that another text has replaced. */
  private replaced?: Text;

  /** The run on the screen, and the one whose text is here. */
  private current: Parameters = {};
  private shown = "";

  constructor(private readonly accepted: (text: Accepted) => void) {
    const chooser = h("input", { type: "file", hidden: "" });
    chooser.addEventListener("change", () => {
      this.take(chooser.files?.[0]);
      chooser.value = "";
    });
    this.element = h(
      "section",
      { class: "editor", "aria-label": "Editor" },
      h(
        "div",
        { class: "row" },
        button("Run", () => this.send(true), { class: "primary", title: "Ctrl+Enter" }),
        button("Open a file", () => chooser.click()),
        button("Download", () => save(fileName(this.path), this.area.text)),
        this.reset,
        this.undo,
        chooser,
      ),
      this.area.element,
      this.errors,
      this.status.element,
      h("label", { class: "name" }, "Name ", this.name),
    );
    this.name.addEventListener("input", () => {
      this.path = this.name.value;
      this.typed();
    });
    this.element.addEventListener("keydown", (event) => {
      if (event.key === "Enter" && (event.ctrlKey || event.metaKey)) this.send(true);
    });
    for (const type of ["dragover", "drop"] as const)
      this.element.addEventListener(type, (event) => {
        if (!event.dataTransfer?.types.includes("Files")) return;
        event.preventDefault();
        if (type === "drop") this.take(event.dataTransfer.files[0]);
      });
    this.showControls();
  }

  /** Follows the run on the screen, unless there is a draft. */
  show(run: Parameters): void {
    const isFirst = this.shown === "";
    this.current = run;
    if (this.shown === JSON.stringify(run)) return;
    this.shown = JSON.stringify(run);
    const kept = isFirst && draft();
    if (kept) this.replace(kept, true);
    else if (!this.isDraft) this.load();
  }

  /** Runs a draft first, because whatever follows is meant for the text on the screen. */
  settle(then: () => void): void {
    if (this.isDraft && !this.element.hidden) this.send(true, 0, then);
    else then();
  }

  private get text(): Text {
    return { path: this.path, text: this.area.text };
  }

  private load(): void {
    this.loading.begin(async (signal) => this.replace(await get<Text>("text", this.current, signal), false));
  }

  private async take(file?: File): Promise<void> {
    if (!file) return;
    if (file.size > LARGEST) return this.status.say(TOO_LARGE, true);
    const text = await decoded(file).catch(() => undefined);
    if (text === undefined) return this.status.say(`Cannot read ${file.name}. Open a file, not a directory.`, true);
    this.replace({ path: file.name.replace(/^\.+/, "").slice(-150), text }, true);
    this.send(true);
  }

  private replace({ path, text }: Text, isDraft: boolean): void {
    this.replaced = this.isDraft ? this.text : this.replaced?.text === text ? undefined : this.replaced;
    this.path = path;
    this.area.text = text;
    this.changed(isDraft);
  }

  private typed(): void {
    this.loading.stop();
    this.changed(true, PAUSE_MILLIS);
  }

  private changed(isDraft: boolean, pause = 0): void {
    this.isDraft = isDraft;
    const kept = keepDraft(isDraft ? this.text : (this.replaced ?? null));
    this.status.say(kept ? "" : NOT_KEPT, !kept);
    this.showControls();
    this.send(false, pause);
  }

  private showControls(): void {
    if (this.name.value !== this.path) this.name.value = this.path;
    this.reset.hidden = !this.isDraft;
    this.undo.hidden = !this.replaced;
  }

  /** Lets the server check the text, and perhaps runs it. */
  private send(runs: boolean, pause = 0, then?: () => void): void {
    this.checking.begin(async (signal) => {
      await new Promise((rested) => setTimeout(rested, pause));
      signal.throwIfAborted();
      const { text } = this;
      if (new Blob([text.text]).size > LARGEST) return this.report(TOO_LARGE, false);
      if (text.text.trim() === "" && !runs) return this.report("", false);
      try {
        const accepted = await get<Accepted>("edited", {}, signal, JSON.stringify(text));
        this.report("", false);
        if (runs) this.run(accepted);
        if (accepted.kind === "edited") then?.();
      } catch (error) {
        if (!(error instanceof Refused)) throw error;
        this.report(error.message, runs);
      }
    });
  }

  private run(accepted: Accepted): void {
    const kept = keepText(accepted);
    this.status.say(kept ? "" : NOT_KEPT, !kept);
    this.path = accepted.path;
    this.isDraft = false;
    keepDraft(kept ? (this.replaced ?? null) : this.text);
    this.shown = JSON.stringify({ source: accepted.source });
    this.showControls();
    this.accepted(accepted);
  }

  /** Each line of a refusal is one error, which begins with its place if it has one. */
  private report(refusal: string, reveals: boolean): void {
    const own = fileName(this.path);
    const errors = refusal
      .split("\n")
      .filter((error) => error.trim() !== "")
      .map((error) => {
        const [, file = "", line, rest = error] = /^\s*(.*?) line (\d+): (.*)$/.exec(error) ?? [];
        return [own, `${own}.conf`].includes(fileName(file)) ? { line: Number(line), words: rest } : { words: error };
      });
    const lines = errors.flatMap(({ line }) => line ?? []);
    this.area.mark(lines);
    this.errors.replaceChildren(
      ...errors.map(({ line, words }) =>
        h("li", {}, ...(line ? [button(`Line ${line}`, () => this.area.reveal(line)), " "] : []), words),
      ),
    );
    if (reveals && lines[0]) this.area.reveal(lines[0]);
  }
}
