/** Elements. Text becomes text nodes, never markup: names come from experiments. */

export type Child = Node | string;

export function h<K extends keyof HTMLElementTagNameMap>(
  tag: K,
  attributes: Record<string, string> = {},
  ...children: Child[]
): HTMLElementTagNameMap[K] {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
  element.append(...children);
  return element;
}

export function button(label: string, action: () => void, attributes: Record<string, string> = {}): HTMLButtonElement {
  const element = h("button", { type: "button", ...attributes }, label);
  element.addEventListener("click", action);
  return element;
}

export function select(label: string, values: string[], value: string, chosen: (value: string) => void): HTMLElement {
  const element = h(
    "select",
    { "aria-label": label },
    ...values.map((each) => new Option(each, each, false, each === value)),
  );
  element.addEventListener("change", () => chosen(element.value));
  return h("label", {}, `${label} `, element);
}

/** A choice among values; `chosen` hears of it when it is let go. */
export function slider(
  label: HTMLElement,
  values: string[],
  value: string,
  chosen: (value: string) => void,
): HTMLElement {
  // "as stated" is the value that links contain
  const text = (each: string) => (each === "as stated" ? "default" : each);
  const shown = h("b", {}, text(value));
  const input = h("input", {
    type: "range",
    max: `${values.length - 1}`,
    value: `${values.indexOf(value)}`,
    "aria-label": label.textContent ?? "",
    "aria-valuetext": text(value),
  });
  const now = () => values[input.valueAsNumber] ?? value;
  input.disabled = values.length < 2;
  input.addEventListener("input", () => {
    shown.textContent = text(now());
    input.ariaValueText = text(now());
  });
  input.addEventListener("change", () => chosen(now()));
  return h("div", {}, label, " ", shown, input);
}

export function table(name: string, head: Child[], rows: Child[][]): HTMLElement {
  const line = (cells: Child[], scope: string) =>
    h(
      "tr",
      {},
      ...cells.map((cell, i) =>
        i === 0 ? h("th", { scope }, cell) : h(scope === "col" ? "th" : "td", { class: "figures" }, cell),
      ),
    );
  const long = rows.some((row) => row.slice(1).join("").length > 24);
  const stacked = head.length <= 6 && (head.length > 3 || long);
  return h(
    "div",
    { class: stacked ? "scroll stacked" : "scroll", tabindex: "0" },
    h(
      "table",
      { "aria-label": name },
      h("thead", {}, line(head, "col")),
      h("tbody", {}, ...rows.map((row) => line(row, "row"))),
    ),
  );
}

/** A line that says how things stand, also to a screen reader. */
export class Status {
  readonly element: HTMLElement;

  constructor(role = "status") {
    this.element = h("p", { role, class: "hint" });
  }

  /** Says why something has failed, and offers to repeat it. */
  readonly fail = (why: string, retry: () => void): void => {
    const again = () => {
      this.say("");
      retry();
    };
    this.say(why, true);
    this.element.append(button("Try again", again, { class: "retry" }));
  };

  say(text: string, failed = false): void {
    this.element.textContent = text;
    this.element.classList.toggle("failed", failed);
  }
}

/** What a variable of the style sheet is now, for a canvas. */
export const colour = (name: string) => getComputedStyle(document.documentElement).getPropertyValue(name);
export const series = (index: number) => `--series-${index % 8}`;

/** Offers a text as a download. */
export function save(name: string, text: string): void {
  const href = URL.createObjectURL(new Blob([text], { type: "application/octet-stream" }));
  h("a", { href, download: name }).click();
  URL.revokeObjectURL(href);
}

/** Reads UTF-16 with a byte order mark too, as the command line does. */
export async function decoded(file: File): Promise<string> {
  const bytes = new Uint8Array(await file.arrayBuffer());
  const mark = `${bytes.slice(0, 2)}`;
  return new TextDecoder(mark === "255,254" ? "utf-16le" : mark === "254,255" ? "utf-16be" : "utf-8").decode(bytes);
}
