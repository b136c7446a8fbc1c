import { h } from "../dom";

/** A field for text with numbered lines, some of which can be marked. */
export class CodeArea {
  private readonly numbers = h("pre", { class: "numbering", "aria-hidden": "true" });
  private readonly marks = h("div", { class: "marks" });
  private readonly field: HTMLTextAreaElement;
  readonly element: HTMLElement;

  constructor(attributes: Record<string, string>, typed: () => void) {
    const plain = { spellcheck: "false", autocomplete: "off", autocapitalize: "off", wrap: "off" };
    this.field = h("textarea", { ...plain, ...attributes });
    const behind = h("div", { class: "behind" }, this.marks, this.numbers);
    this.element = h("div", { class: "code-area" }, behind, this.field);
    this.field.addEventListener("scroll", () => behind.style.setProperty("top", `${-this.field.scrollTop}px`));
    this.field.addEventListener("input", () => {
      this.number();
      typed();
    });
    this.number();
  }

  get text(): string {
    return this.field.value;
  }

  set text(text: string) {
    this.field.value = text;
    this.field.setSelectionRange(0, 0);
    this.field.scrollTo(0, 0);
    this.number();
  }

  /** Lines count from 1. */
  mark(lines: number[]): void {
    this.field.ariaInvalid = `${lines.length > 0}`;
    this.marks.replaceChildren(
      ...lines.map((line) => {
        const mark = h("div", { "data-line": `${line}` });
        mark.style.setProperty("--line-index", `${line - 1}`);
        return mark;
      }),
    );
  }

  /** Puts the caret at the start of a line, and that into the middle of the field. */
  reveal(line: number): void {
    const { field } = this;
    const before = this.text.split("\n", line - 1);
    const start = before.join("").length + before.length;
    field.focus();
    field.setSelectionRange(start, start);
    field.scrollTo(0, (line - 0.5) * Number.parseFloat(getComputedStyle(field).lineHeight) - field.clientHeight / 2);
  }

  private number(): void {
    const lines = this.text.split("\n").length;
    this.numbers.textContent = Array.from({ length: lines }, (_, i) => i + 1).join("\n");
    this.element.style.setProperty("--digits", `${Math.max(2, `${lines}`.length)}`);
  }
}
