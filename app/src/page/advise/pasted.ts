/** Boxes for the files of a machine. Their text goes to this page's server only, and never into the link. */

import { button, decoded, h } from "../dom";
import type { Pasted, Preview } from "./types";

/** As the server's limit for a whole question. */
export const LARGEST = 2 ** 20;
export const TOO_LARGE = "A question with its pasted text may have at most 1 MiB. Paste only a part.";

const EXAMPLE = "$ free -m\n        total   used   free ...\nMem:     7820   6410    180 ...\n\nvm.swappiness = 100";

type Box = { name: HTMLInputElement; text: HTMLTextAreaElement; state: HTMLElement };

export class PastedFiles {
  private boxes: Box[] = [];
  private readonly place = h("div", { class: "boxes" });
  private readonly add = button("Add a box", () => this.open().text.focus());
  readonly element: HTMLElement;

  constructor(
    private readonly changed: () => void,
    private readonly failed: (why: string) => void,
  ) {
    const chooser = h("input", { type: "file", multiple: "", hidden: "" });
    chooser.addEventListener("change", () => {
      this.take([...(chooser.files ?? [])]);
      chooser.value = "";
    });
    this.element = h(
      "div",
      { class: "pasted", role: "group", "aria-label": "Your machine" },
      h("h2", {}, "Your machine ", h("span", {}, "optional")),
      h(
        "p",
        { class: "hint" },
        "Paste or drop an OOM report, /proc/meminfo, the output of free, vmstat, top or zramctl, sysctls, a systemd unit, a pod or a Compose file.",
      ),
      this.place,
      h(
        "div",
        { class: "row" },
        this.add,
        button("Choose files", () => chooser.click()),
        chooser,
      ),
    );
    this.open();
  }

  files(): Pasted[] {
    return this.boxes
      .filter((box) => box.text.value.trim() !== "")
      .map((box) => ({ name: box.name.value.trim(), text: box.text.value }));
  }

  /** Says under each box what was taken from it. */
  show(preview?: Preview): void {
    for (const { name, text, state } of this.boxes) {
      const values = preview?.recognized.filter((each) => each.file === name.value.trim()).length;
      state.textContent =
        values === undefined || text.value.trim() === ""
          ? ""
          : `${values || "No"} ${values === 1 ? "setting" : "settings"} recognized`;
      state.classList.toggle("found", !!values);
    }
  }

  async take(files: File[]): Promise<void> {
    if (files.reduce((bytes, file) => bytes + file.size, 0) > LARGEST) return this.failed(TOO_LARGE);
    for (const file of files) {
      const text = await decoded(file).catch(() => undefined);
      if (text === undefined) return this.failed(`Cannot read ${file.name}. Drop files, not directories.`);
      const box = this.boxes.find((each) => each.text.value === "") ?? this.open();
      box.name.value = "";
      box.name.value = this.unused(file.name.replace(/[^\w@.:+-]+|^[@.:+]/g, "_").slice(-90));
      box.text.value = text;
      this.changed();
    }
  }

  private unused(wanted: string): string {
    const taken = this.boxes.map((box) => box.name.value);
    let name = wanted;
    for (let number = 2; taken.includes(name); number++) name = wanted.replace(/(\.\w+)?$/, `-${number}$1`);
    return name;
  }

  private open(): Box {
    const plain = { spellcheck: "false", autocomplete: "off", autocapitalize: "off" };
    const name = h("input", { ...plain, "aria-label": "File name", title: "A systemd unit is named after its file." });
    const text = h("textarea", { ...plain, "aria-label": "Pasted text", rows: "6", wrap: "off", placeholder: EXAMPLE });
    const box = { name, text, state: h("p", { class: "hint" }) };
    const remove = () => {
      element.remove();
      this.boxes = this.boxes.filter((other) => other !== box);
      this.add.focus();
      this.changed();
    };
    const element = h(
      "div",
      { class: "box" },
      name,
      button("×", remove, { "aria-label": "Remove this box" }),
      text,
      box.state,
    );
    element.addEventListener("input", this.changed);
    name.value = this.unused("pasted.txt");
    this.boxes.push(box);
    this.place.append(element);
    return box;
  }
}
