import type { Setting } from "./api";
import { h } from "./dom";
import { term } from "./terms";

/** How a setting's value is written, with its unit. */
export const labelOf = (setting: Setting, value = setting.value) =>
  setting.labels[setting.values.indexOf(value)] ?? value;

/** A menu that shows a longer entry gets a line of its own, so that nothing is cut off. */
const LONGEST_BESIDE = 16;

/** One setting. Its control outlives a change of the others, so that it keeps the focus. */
class Row {
  readonly element = h("div", { class: "setting" });
  private readonly shown = h("b");
  private readonly idle = h("small", { class: "idle" });
  private readonly control: HTMLInputElement | HTMLSelectElement;

  constructor(
    private setting: Setting,
    chosen: (setting: Setting, value: string) => void,
  ) {
    const name = { "aria-label": setting.label };
    this.control = {
      menu: () => h("select", name),
      switch: () => h("input", { type: "checkbox", role: "switch", ...name }),
      slider: () => h("input", { type: "range", ...name }),
    }[setting.control]();
    this.control.addEventListener("input", () => this.slide());
    this.control.addEventListener("change", () => chosen(this.setting, this.value));
    const label = term(setting.label, setting.meaning);
    this.element.append(label, ...(setting.control === "slider" ? [this.shown] : []), this.control, this.idle);
  }

  private get value(): string {
    const { control, setting } = this;
    if (control instanceof HTMLSelectElement) return control.value;
    if (setting.control === "switch") return control.checked ? "on" : "off";
    return setting.values[control.valueAsNumber] ?? setting.value;
  }

  show(setting: Setting, changed: boolean): void {
    const { control } = this;
    this.setting = setting;
    this.idle.textContent = setting.idle;
    this.element.classList.toggle("changed", changed);
    control.setAttribute("aria-description", changed ? "changed" : "");
    if (control instanceof HTMLSelectElement) {
      control.replaceChildren(...setting.values.map((value) => new Option(labelOf(setting, value), value)));
      control.value = setting.value;
      this.element.classList.toggle("long", labelOf(setting).length > LONGEST_BESIDE);
    } else if (setting.control === "switch") {
      control.checked = setting.value === "on";
    } else {
      control.max = `${setting.values.length - 1}`;
      control.value = `${setting.values.indexOf(setting.value)}`;
      this.slide();
    }
  }

  private slide(): void {
    const { control, setting } = this;
    if (setting.control !== "slider") return;
    this.shown.textContent = labelOf(setting, this.value);
    control.ariaValueText = this.shown.textContent;
    control.style.setProperty(
      "--filled",
      `${(100 * setting.values.indexOf(this.value)) / (setting.values.length - 1)}%`,
    );
  }
}

/** Puts children in place without moving those that are there already. */
function arrange(parent: HTMLElement, children: HTMLElement[]): void {
  for (const child of [...parent.children]) if (!children.includes(child as HTMLElement)) child.remove();
  for (const [i, child] of children.entries())
    if (parent.children[i] !== child) parent.insertBefore(child, parent.children[i] ?? null);
}

/** These groups are long, so they start folded and get their rows when they are opened. */
const FOLDED = ["Kernel patches", "Kernel rules"];

/** The side panel. On a narrow screen it is folded, so that the answer comes first. */
export class SettingsPanel {
  private readonly summary = h("summary", {}, "Settings");
  readonly element = h("details", { class: "settings" }, this.summary);
  private readonly rows = new Map<string, Row>();
  private readonly groups = new Map<string, { element: HTMLDetailsElement; rows: HTMLElement }>();

  constructor(private readonly chosen: (setting: Setting, value: string) => void) {
    const wide = matchMedia("not (max-width: 44rem)");
    const fold = () => this.element.toggleAttribute("open", wide.matches);
    wide.addEventListener("change", fold);
    fold();
  }

  /** Highlights the settings with these keys. */
  show(settings: Setting[], changed: string[]): void {
    const names = [...new Set(settings.map((setting) => setting.group))];
    for (const name of names) {
      const own = settings.filter((setting) => setting.group === name);
      const { element, rows } = this.group(name);
      const fill = () => {
        if (element.open)
          arrange(
            rows,
            own.map((setting) => this.row(setting, changed.includes(setting.key))),
          );
      };
      if (!rows.firstChild) element.open = !FOLDED.includes(name) || own.some(({ key }) => changed.includes(key));
      element.ontoggle = fill;
      fill();
    }
    arrange(this.element, [this.summary, ...names.map((name) => this.group(name).element)]);
    this.element.hidden = settings.length === 0;
  }

  /** Scrolls the panel to the setting with this key. */
  reveal(key: string): void {
    for (const [id, { element }] of this.rows)
      if (id.startsWith(`${key} `) && element.isConnected) element.scrollIntoView({ block: "nearest" });
  }

  private group(name: string) {
    const rows = h("div");
    const group = this.groups.get(name) ?? { element: h("details", {}, h("summary", {}, name), rows), rows };
    this.groups.set(name, group);
    return group;
  }

  private row(setting: Setting, changed: boolean): HTMLElement {
    const id = `${setting.key} ${setting.control} ${setting.label} ${setting.meaning}`;
    const row = this.rows.get(id) ?? new Row(setting, this.chosen);
    this.rows.set(id, row);
    row.show(setting, changed);
    return row.element;
  }
}
