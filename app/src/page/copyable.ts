import { button, h, Status } from "./dom";

/** Commands under a heading, with a button that copies them. */
export function copyable(title: HTMLElement, hint: string, what: string, text: string): HTMLElement {
  const status = new Status();
  const copy = async () => {
    try {
      await navigator.clipboard.writeText(text);
      status.say("Copied.");
    } catch {
      status.say("The browser blocked access to the clipboard. Select and copy the text instead.");
    }
  };
  return h(
    "div",
    { class: "step" },
    h(
      "div",
      {},
      title,
      h("p", { class: "hint" }, hint),
      status.element,
      button("Copy", copy, { "aria-label": `Copy ${what}` }),
    ),
    h("pre", { class: "command" }, text),
  );
}
