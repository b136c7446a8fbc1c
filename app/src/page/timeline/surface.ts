import { h } from "../dom";

export type Painter = (context: CanvasRenderingContext2D, width: number, height: number) => void;

/** A canvas that fills its parent with the pixels of the screen. It is painted in CSS pixels. */
export class Surface {
  readonly element = h("canvas", { class: "surface", role: "img" });
  private readonly observer = new ResizeObserver(() => this.paint());

  constructor(private readonly painter: Painter) {
    this.observer.observe(this.element);
    this.element.addEventListener("theme", () => this.paint());
  }

  paint(): void {
    const { element } = this;
    const { width, height } = element.getBoundingClientRect();
    const context = element.getContext("2d");
    if (!context || width === 0) return;
    element.width = Math.round(width * devicePixelRatio);
    element.height = Math.round(height * devicePixelRatio);
    context.scale(devicePixelRatio, devicePixelRatio);
    context.font = `10px ${getComputedStyle(element).fontFamily}`;
    context.textBaseline = "middle";
    this.painter(context, width, height);
  }
}

/** The nearest edge of a pixel of the screen. */
export const snapped = (x: number) => Math.round(x * devicePixelRatio) / devicePixelRatio;
