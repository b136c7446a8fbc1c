import type { AreaMap } from "./api";
import { colour, h } from "./dom";

const COLUMNS = 64;
const ROWS = 16;
const SEVERAL = 8;

export type Owner = { name: string; colour: string };

/** A swap area, a pixel a cell. `Census.AreaMap` says what the characters mean. */
export class SwapMap {
  readonly element: HTMLElement;
  private readonly canvas = h("canvas", { class: "map", role: "img", width: `${COLUMNS}`, height: `${ROWS}` });
  private readonly caption = h("figcaption");
  private readonly owners: Owner[];
  private map: AreaMap = { slotsPerCell: 1, cells: "" };
  private colours: string[] = [];

  constructor(
    private readonly area: string,
    owners: Owner[],
  ) {
    this.owners = Array.from(
      { length: SEVERAL + 1 },
      (_, i) => owners[i] ?? { name: "several processes", colour: "--several" },
    );
    const keys = this.owners
      .filter((_, i) => i < owners.length || (i === SEVERAL && owners.length > 1))
      .map((owner) => {
        const swatch = h("span");
        swatch.style.background = `var(${owner.colour})`;
        return h("li", {}, swatch, owner.name);
      });
    this.element = h("figure", {}, this.canvas, this.caption, h("ul", { class: "keys" }, ...keys));
    this.canvas.addEventListener("pointermove", (event) => this.point(event));
    this.canvas.addEventListener("pointerleave", () => this.show(this.map));
    this.canvas.addEventListener("theme", () => {
      this.colours = [];
      this.show(this.map);
    });
  }

  show(map: AreaMap): void {
    const context = this.canvas.getContext("2d");
    if (!context) return;
    if (this.colours.length === 0) this.colours = this.owners.map((owner) => colour(owner.colour));
    this.map = map;
    context.clearRect(0, 0, COLUMNS, ROWS);
    let [used, shared] = [0, 0];
    for (let i = 0; i < map.cells.length; i++) {
      const cell = this.cell(i);
      if (!cell) continue;
      used++;
      shared += cell.owner === SEVERAL ? 1 : 0;
      context.fillStyle = this.colours[cell.owner] ?? "";
      context.globalAlpha = 0.2 * (cell.quarters + 1);
      context.fillRect(i % COLUMNS, Math.floor(i / COLUMNS), 1, 1);
    }
    this.caption.textContent = `Area ${this.area}, slots 1 to ${map.slotsPerCell * map.cells.length}, ${map.slotsPerCell} per cell${used ? "" : " (empty at this time)"}`;
    this.canvas.ariaLabel = `${used} of ${map.cells.length} cells are in use, ${shared} by several processes`;
  }

  private cell(index: number) {
    const code = this.map.cells.charCodeAt(index) - "0".charCodeAt(0);
    return code >= 0 ? { owner: Math.floor(code / 5), quarters: code % 5 } : undefined;
  }

  private point({ offsetX, offsetY }: PointerEvent): void {
    const place = (offset: number, size: number, cells: number) =>
      Math.max(0, Math.min(cells - 1, Math.floor((cells * offset) / size)));
    const index =
      place(offsetY, this.canvas.clientHeight, ROWS) * COLUMNS + place(offsetX, this.canvas.clientWidth, COLUMNS);
    const cell = this.cell(index);
    const where = cell?.quarters ? `up to ${25 * cell.quarters} % only on swap` : "all pages also in memory";
    this.caption.textContent = `From slot ${1 + index * this.map.slotsPerCell}: ${cell ? `${this.owners[cell.owner]?.name}, ${where}` : "free"}`;
  }
}
