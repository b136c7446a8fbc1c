/** How the pointer, fingers and keys move the clock. */

import type { Clock } from "../clock";

export interface Reactions {
  hovered(nanos: number | undefined): void;
  selecting(range: [number, number] | undefined): void;
  clicked(nanos: number, event: PointerEvent): void;
  follow(): void;
}

const DRAG_PIXELS = 4;
export const ZOOM = 2;

/** Listens to the pointer over `area`. `axis` is the element that is as wide as the range. */
export function listenToPointer(area: HTMLElement, axis: HTMLElement, clock: Clock, react: Reactions): void {
  const left = () => axis.getBoundingClientRect().left;
  const perPixel = () => clock.span / axis.clientWidth;
  const time = (x: number) => Math.max(clock.from, Math.min(clock.to, clock.from + (x - left()) * perPixel()));
  const onPlot = ({ target }: Event) => target instanceof Element && target.matches(".plot, .plot canvas");

  /** Where each pointer that is down was last. */
  const down = new Map<number, number>();
  let start = 0;
  let dragged = false;
  let pans = false;

  area.addEventListener("pointerdown", (event) => {
    if (!onPlot(event) || event.button !== 0) return;
    event.preventDefault();
    axis.focus({ preventScroll: true });
    (event.target as Element).setPointerCapture(event.pointerId);
    down.set(event.pointerId, event.clientX);
    start = event.clientX;
    dragged = down.size > 1;
    pans = event.shiftKey || event.pointerType === "touch";
  });
  area.addEventListener("pointermove", (event) => {
    const x = event.clientX;
    const last = down.get(event.pointerId);
    if (event.pointerType !== "touch") react.hovered(x >= left() ? time(x) : undefined);
    if (last === undefined) return;
    dragged ||= Math.abs(x - start) > DRAG_PIXELS;
    if (!dragged) return;
    down.set(event.pointerId, x);
    const [, other] = [...down].find(([id]) => id !== event.pointerId) ?? [];
    if (other !== undefined) clock.zoom((Math.abs(last - other) + 1) / (Math.abs(x - other) + 1), time(other));
    else if (pans) clock.pan((last - x) * perPixel());
    else react.selecting([time(Math.min(start, x)), time(Math.max(start, x))]);
  });
  const released = (event: PointerEvent) => {
    if (!down.delete(event.pointerId)) return;
    react.selecting(undefined);
    if (event.type === "pointercancel") return;
    if (!dragged) react.clicked(time(event.clientX), event);
    else if (!pans) clock.select(time(Math.min(start, event.clientX)), time(Math.max(start, event.clientX)));
  };
  addEventListener("pointerup", released);
  addEventListener("pointercancel", released);
  area.addEventListener("pointerleave", () => react.hovered(undefined));
  area.addEventListener("dblclick", (event) => onPlot(event) && react.follow());
  area.addEventListener(
    "wheel",
    (event) => {
      const scale = event.deltaMode === WheelEvent.DOM_DELTA_PIXEL ? 1 : 30;
      const sideways = Math.abs(event.deltaX) > Math.abs(event.deltaY);
      if (event.ctrlKey || event.metaKey) clock.zoom(ZOOM ** ((event.deltaY * scale) / 200), time(event.clientX));
      else if (sideways || event.shiftKey) clock.pan((sideways ? event.deltaX : event.deltaY) * scale * perPixel());
      else return;
      event.preventDefault();
    },
    { passive: false },
  );
}

/** Zooming and panning, which work wherever the focus is in the timeline. */
export function rangeKey(key: string, clock: Clock, around?: number): (() => void) | undefined {
  if (/^[w+=]$/i.test(key)) return () => clock.zoom(1 / Math.sqrt(ZOOM), around);
  if (/^[s-]$/i.test(key)) return () => clock.zoom(Math.sqrt(ZOOM), around);
  if (/^a$/i.test(key)) return () => clock.pan(-clock.span / 10);
  if (/^d$/i.test(key)) return () => clock.pan(clock.span / 10);
  return key === "0" ? () => clock.zoom(Infinity, 0) : undefined;
}

/** The keys of the cursor, which is a slider. */
export function cursorKey({ key, shiftKey }: KeyboardEvent, clock: Clock): (() => void) | undefined {
  const percents = { ArrowLeft: -1, ArrowRight: 1, PageUp: -10, PageDown: 10 }[key];
  if (percents && shiftKey) return () => clock.pan((Math.sign(percents) * clock.span) / 10);
  if (percents) {
    const from = clock.cursor ?? (percents > 0 ? clock.from : clock.to);
    return () => clock.reveal(from + Math.round((percents * clock.span) / 100));
  }
  const nanos = { Home: clock.from, End: clock.to - 1, Escape: Infinity }[key];
  if (nanos === undefined) return undefined;
  return () => {
    clock.moveTo(nanos);
    clock.remember();
  };
}
