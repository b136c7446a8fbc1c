import type { Parameters, Setting } from "../api";
import { h } from "../dom";
import { labelOf } from "../settings";

/** Begins a key of the experiment, where the key of a setting could stand. */
const OF_KEY = "key:";

const USUAL_VALUES = 4;

/** A few values that span a setting, and the present one. An axis of amounts has no place for "as stated". */
function spread({ values, value: present, control }: Setting): string[] {
  const all = control === "slider" ? values.filter((value) => value !== "as stated") : values;
  const most = Math.min(USUAL_VALUES, all.length);
  const spanning = Array.from(
    { length: most },
    (_, i) => all[Math.round((i * (all.length - 1)) / Math.max(1, most - 1))] ?? "",
  );
  return all.filter((value) => value === present || spanning.includes(value));
}

/** The present value, and the most telling other one. */
function pair({ values, value }: Setting): string[] {
  const others = values.filter((each) => each !== value);
  return [value, others.find((each) => ["task", "lookahead"].includes(each)) ?? others.at(-1) ?? value];
}

/** One axis of a map, or its two sides: a setting or a key, and its values. */
export class Dimension {
  readonly element: HTMLElement;
  private readonly menu: HTMLSelectElement;
  private readonly choices = h("div", { class: "values" });

  constructor(
    private readonly role: "x" | "y" | "sides",
    private readonly title: string,
    private readonly settings: Setting[],
    key: string,
    values?: string,
  ) {
    const groups = [...new Set(settings.map(({ group }) => group))].map((label) =>
      h(
        "optgroup",
        { label },
        ...settings.filter(({ group }) => group === label).map((each) => new Option(each.label, each.key)),
      ),
    );
    this.menu = h("select", { "aria-label": title }, new Option("Any key of the experiment…", OF_KEY), ...groups);
    this.menu.value = settings.some((each) => each.key === key) ? key : OF_KEY;
    this.menu.addEventListener("change", () => this.offer(""));
    this.element = h("fieldset", {}, h("legend", {}, title), this.menu, this.choices);
    this.offer(key.startsWith(OF_KEY) ? key.slice(OF_KEY.length) : "", values);
  }

  /** As `/api/plan` takes it. */
  get chosen(): Parameters {
    const { role, menu } = this;
    const values = [
      ...this.choices.querySelectorAll<HTMLInputElement>("select, [type=text], :checked:not(option)"),
    ].map(({ value }) => value);
    return { [role]: menu.value === OF_KEY ? OF_KEY + values.shift() : menu.value, [`${role}.values`]: values.join() };
  }

  private offer(key: string, values?: string): void {
    const setting = this.settings.find((each) => each.key === this.menu.value);
    const linked = values?.split(",");
    if (!setting) this.choices.replaceChildren(...this.fields(key, values ?? ""));
    else if (this.role === "sides") this.choices.replaceChildren(...sides(setting, linked ?? pair(setting)));
    else this.choices.replaceChildren(...boxes(setting, linked ?? spread(setting)));
  }

  private fields(key: string, values: string): HTMLElement[] {
    const field = (what: string, value: string, placeholder: string) =>
      h("input", { type: "text", spellcheck: "false", "aria-label": `${this.title}: ${what}`, value, placeholder });
    return [
      field("key", key, "Key, such as vm.swappiness"),
      field("values", values, this.role === "sides" ? "Two values, such as 10,100" : "Values, such as 10,60,100"),
    ];
  }
}

const sides = (setting: Setting, chosen: string[]) =>
  ["First side", "Second side"].map((name, i) =>
    h(
      "select",
      { "aria-label": name },
      ...setting.values.map((value) => new Option(labelOf(setting, value), value, false, value === chosen[i])),
    ),
  );

const boxes = (setting: Setting, chosen: string[]) =>
  setting.values.map((value) =>
    h(
      "label",
      {},
      h("input", { type: "checkbox", value, ...(chosen.includes(value) && { checked: "" }) }),
      labelOf(setting, value),
    ),
  );
