import { type Entry, get, Latest } from "./api";
import { h, Status } from "./dom";
import { address, go, Link } from "./link";
import { isSweep, picker } from "./picker";
import { SweepView } from "./saved/sweep";
import { showWork, type Work } from "./saved/work";

/** Results that a command has saved, below the menu that leads to other results. */
export function savedView(entries: Entry[], entry: Entry): HTMLElement {
  const { source, kind } = entry;
  const place = h("div", { class: "cards", "aria-busy": "true" });
  const menu = picker(entries, source, (other) => go("a.", { source: other }));
  if (isSweep(entry)) {
    const { marks, element } = new SweepView(source, new Link("a."));
    return h("div", { class: "saved-view" }, h("div", { class: "row" }, menu, ...marks), element);
  }
  const status = new Status("alert");
  const show = (work: Work) => {
    try {
      return showWork(work, source, place, new Link("a."));
    } catch {
      throw new Error(`${source} does not contain a valid Faultline ${kind}.`);
    }
  };
  new Latest((why, retry) => {
    status.fail(why, retry);
    place.replaceChildren(status.element);
    place.ariaBusy = null;
  }).begin(async () => {
    place.ariaBusy = "true";
    place.replaceChildren();
    await show(await get<Work>("work", { source }));
    place.ariaBusy = null;
  });
  const isFile = kind === "plan";
  const edit = h(
    "a",
    { class: "button", href: address("", { "a.source": source, "side.text": "on" }) },
    "Edit its text",
  );
  return h(
    "div",
    { class: "saved-view" },
    h(
      "div",
      { class: "row" },
      menu,
      h("span", { class: "chip" }, isFile ? "Curve file" : `${source.includes("/") ? "Saved" : "Bundled"} ${kind}`),
      isFile ? edit : "",
    ),
    place,
  );
}
