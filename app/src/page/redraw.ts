/** Replaces a part of the page while somebody is reading it. */

const STATEFUL = "button, select, input, details, summary, [tabindex], .map, .u-series";

/** Names each element in a way that its successor shares. */
function named(place: Element): Map<string, HTMLElement> {
  const all = new Map<string, HTMLElement>();
  const seen = new Map<string, number>();
  for (const element of place.querySelectorAll<HTMLElement>(STATEFUL)) {
    const { panel, x, y, name } = element.dataset;
    const label = element.matches("button") ? element.textContent : element.ariaLabel;
    const kind = panel ? `${panel}.${x}.${y}` : `${element.tagName} ${name ?? label}`;
    seen.set(kind, (seen.get(kind) ?? 0) + 1);
    all.set(`${kind} ${seen.get(kind)}`, element);
  }
  return all;
}

/** Keeps the focus, the scroll positions, the unfolded tables and the hidden lines of charts. */
export function redraw(place: HTMLElement, draw: () => void): void {
  const before = [...named(place)].map(([name, element]) => ({
    name,
    element,
    focused: element === document.activeElement,
    left: element.matches(".map, .scroll") ? element.scrollLeft : 0,
  }));
  // A chart gets its height only in the next frame, and a shorter page would scroll up.
  place.style.minHeight = `${place.offsetHeight}px`;
  requestAnimationFrame(() => requestAnimationFrame(() => place.style.removeProperty("min-height")));
  const top = scrollY;
  draw();
  const after = named(place);
  for (const { name, element, focused, left } of before) {
    const successor = after.get(name);
    if (!successor || successor === element) continue;
    if (element.matches("details")) successor.toggleAttribute("open", element.hasAttribute("open"));
    if (element.matches(".u-off") && !successor.matches(".u-off")) successor.querySelector("th")?.click();
    if (left) successor.scrollLeft = left;
    if (focused) successor.focus({ preventScroll: true });
  }
  if (scrollY !== top) scrollTo(scrollX, top);
}

/** Changes the text of a card whose top has left the screen, without moving what is below it. */
export function rewrite(card: HTMLElement, write: () => void): void {
  const { top, bottom } = card.getBoundingClientRect();
  write();
  if (top < 0) scrollBy(0, card.getBoundingClientRect().bottom - bottom);
}
