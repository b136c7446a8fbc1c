/** Makes the parts of a figure lead somewhere, for the pointer and for the keyboard. */

/** `group` is a panel or a row. Each is one stop of the Tab key, and the arrow keys move by `x` and `y` within it. */
export type Target = { element: SVGElement; words: string; group: number; x: number; y: number; open(): void };

const MOVES: Record<string, [number, number]> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, 1],
  ArrowDown: [0, -1],
};

/** A figure that the server has drawn. */
export function picture(svg: string): HTMLElement {
  const element = new DOMParser().parseFromString(svg, "image/svg+xml").documentElement;
  element.role = "group";
  element.style.setProperty("--drawn", `${element.getAttribute("width")}px`);
  return element;
}

/** `say` gets the words of the target at hand, or nothing. */
export function wire(svg: Element, targets: Target[], say: (words?: string | null) => void): void {
  const rest = () => say(svg.querySelector(":focus")?.ariaLabel);
  for (const { element, words, group, x, y, open } of targets) {
    const others = () => targets.filter((other) => other.group === group);
    element.querySelector("title")?.remove();
    element.role = "link";
    element.ariaLabel = words;
    element.tabIndex = x === 0 && y === 0 ? 0 : -1;
    element.addEventListener("pointerenter", () => say(words));
    element.addEventListener("focus", () => {
      for (const other of others()) other.element.tabIndex = other.element === element ? 0 : -1;
      say(words);
    });
    element.addEventListener("blur", rest);
    element.addEventListener("click", open);
    element.addEventListener("keydown", (event) => {
      const move = MOVES[event.key];
      if (event.altKey || event.ctrlKey || event.metaKey || (!move && event.key !== "Enter")) return;
      event.preventDefault();
      if (!move) return open();
      others()
        .find((other) => other.x === x + move[0] && other.y === y + move[1])
        ?.element.focus();
    });
  }
  svg.addEventListener("pointerleave", rest);
}
