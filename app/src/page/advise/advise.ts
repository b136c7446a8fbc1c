/** The Advise view: the question on the left, and its progress or its answer on the right. */

import { type Entry, get, job, Latest } from "../api";
import { button, h, Status, table } from "../dom";
import { Link } from "../link";
import { picker } from "../picker";
import { editedSentence, onEdit } from "../versions";
import { AimMenus } from "./aim";
import { card, field, list, sentence } from "./parts";
import { LARGEST, PastedFiles, TOO_LARGE } from "./pasted";
import { Progress } from "./progress";
import { reply } from "./reply";
import type { Answered, Preview, Question, Standing } from "./types";

const KINDS = ["question", "experiment", "trace"];

/** The time without typing after which pasted text is examined, in ms. */
const PAUSE = 250;

function body(question: Question): string {
  const text = JSON.stringify(question);
  if (new Blob([text]).size > LARGEST) throw new Error(TOO_LARGE);
  return text;
}

function understood(title: string, { machine, workload, recognized, notes }: Preview): HTMLElement {
  const rows = recognized.map(({ key, value, file, line }) => [key, value, `${file}, line ${line}`]);
  return card(
    title,
    h(
      "dl",
      { class: "facts" },
      h("dt", {}, "Machine"),
      h("dd", {}, machine),
      h("dt", {}, "Workload"),
      h("dd", {}, workload),
    ),
    ...(rows.length > 0 ? [table("Recognized settings", ["Recognized setting", "Value", "Source"], rows)] : []),
    ...list(notes.map(sentence)),
  );
}

class AdviseView {
  private readonly link = new Link("q.");
  private readonly status = new Status();
  private readonly examining = new Latest((why, retry) => {
    this.examined();
    this.status.fail(why, retry);
  });
  private readonly asking = new Latest((why) => this.ended(why));
  private readonly source: HTMLSelectElement;
  private readonly menus = new AimMenus(this.link.all(), () => this.show());
  private readonly pasted = new PastedFiles(
    () => this.examine(PAUSE),
    (why) => this.status.say(why, true),
  );
  private readonly submit = button("Ask", () => this.ask(), { class: "primary" });
  private readonly form = h("fieldset", { "aria-label": "Question" });
  private readonly result = h("div", { class: "result" });
  private readonly gallery: HTMLElement;

  /** An answer can take minutes, so it is kept while the visitor tries other questions. */
  private readonly answers = new Map<string, Answered>();
  private preview?: Preview;
  private progress?: Progress;
  readonly element: HTMLElement;

  constructor(private readonly entries: Entry[]) {
    const suits = (entry: Entry) => KINDS.includes(entry.kind) || entry.source.startsWith("servers/");
    const source = this.link.all().source ?? "";
    this.source = picker(entries, source, () => this.choose(), suits);
    const offerPasted = () => {
      if (this.source.options[0]?.value !== "") this.source.prepend(new Option("", ""));
      this.source.options[0]?.append("Assumed from pasted files");
    };
    this.source.addEventListener("relist", offerPasted);
    offerPasted();
    const scenarios = entries.filter((entry) => entry.kind === "question");
    this.gallery = h(
      "section",
      { class: "gallery", "aria-label": "Common questions" },
      h("h2", {}, "Start with a common question"),
      h("p", { class: "hint" }, "Each runs a search over swap settings."),
      h("div", {}, ...scenarios.map((entry) => this.invitation(entry))),
    );
    this.form.append(
      h("h2", {}, "Question"),
      field("Workload", this.source),
      this.menus.element,
      this.submit,
      this.status.element,
      this.pasted.element,
    );
    this.element = h("div", { class: "advise" }, h("div", { class: "question" }, this.form), this.result);
    this.acceptDrops();
    onEdit((edited) => {
      this.asking.stop();
      this.progress = undefined;
      this.answers.clear();
      this.examined();
      this.examine(0, () => this.status.say(editedSentence(edited)));
    });
    this.examine();
  }

  private invitation({ source, description }: Entry): HTMLElement {
    const element = button("", () => {
      this.source.value = source;
      this.menus.reset();
      this.examine(0, () => this.ask());
    });
    element.append(h("span", {}, description), " ", h("code", {}, source));
    return element;
  }

  private acceptDrops(): void {
    for (const type of ["dragover", "dragleave", "drop"] as const)
      this.element.addEventListener(type, (event) => {
        if (!event.dataTransfer?.types.includes("Files")) return;
        event.preventDefault();
        this.element.classList.toggle("dropping", type === "dragover" && !this.progress);
        if (type === "drop" && !this.progress) this.pasted.take([...event.dataTransfer.files]);
      });
  }

  private question(): Question {
    return { source: this.source.value, files: this.pasted.files(), ...this.menus.aim() };
  }

  private choose(): void {
    this.menus.reset();
    this.examine();
  }

  /** Lets the server say how it reads the question, and which goals fit it. */
  private examine(pause = 0, then?: () => void): void {
    const { source, files } = this.question();
    this.submit.disabled = true;
    this.examining.begin(async (signal) => {
      if (source === "" && files.length === 0) return this.examined();
      if (pause > 0) await new Promise((resolve) => setTimeout(resolve, pause));
      const preview = await get<Preview | { capture: true }>(
        "advise",
        { preview: "" },
        signal,
        body({ source, files }),
      );
      if (signal.aborted) return;
      // The run of a capture begins with its advice.
      if ("capture" in preview) return location.replace(`#${new URLSearchParams({ "a.source": source })}`);
      this.examined(preview);
      then?.();
    });
  }

  private examined(preview?: Preview): void {
    this.preview = preview;
    this.status.say("");
    this.menus.show(preview);
    this.pasted.show(preview);
    this.submit.disabled = !preview;
    this.show();
  }

  private ask(): void {
    const question = this.question();
    if (this.answers.has(JSON.stringify(question))) {
      this.ended();
      return;
    }
    const progress = new Progress(() => {
      this.asking.stop();
      this.ended();
      this.status.say("The search was cancelled.");
    });
    this.progress = progress;
    this.status.say("");
    this.show();
    progress.cancel.focus();
    this.asking.begin(async (signal) => {
      const follow = (standing: Standing) => progress.show(standing);
      this.answers.set(
        JSON.stringify(question),
        await job<Answered, Standing>("advise", {}, signal, follow, body(question)),
      );
      this.ended();
    });
  }

  private ended(failure = ""): void {
    this.progress = undefined;
    this.status.say(failure, failure !== "");
    this.show();
    (this.result.querySelector<HTMLElement>(".answer h2") ?? this.submit).focus();
  }

  private show(): void {
    const { preview, progress } = this;
    const question = this.question();
    const { source, files: _, ...aim } = question;
    const answered = preview && this.answers.get(JSON.stringify(question));
    const scenario = this.entries.find((entry) => entry.source === source && entry.kind === "question");
    const title = scenario?.description ?? "What will be emulated";
    const subject = preview ? [understood(title, preview)] : [];
    if (preview || source === "") this.link.replace({ ...(source !== "" && { source }), ...aim });
    this.form.disabled = progress !== undefined;
    if (progress) this.result.replaceChildren(progress.element, ...subject);
    else if (answered) this.result.replaceChildren(...reply(question, answered));
    else this.result.replaceChildren(...subject, this.gallery);
  }
}

export const adviseView = (entries: Entry[]): HTMLElement => new AdviseView(entries).element;
