import type { AreaMap } from "../api";
import { colour, h } from "../dom";
import { count } from "../figures";
import { swatch } from "./colours";
import { Surface, snapped } from "./surface";

const COLUMNS = 64;
const ROWS = 16;
const SEVERAL = 8;

export type Owner = { name: string; colour: string };

/** A swap area as a grid of cells. `Census.AreaMap` says what the characters mean. */
export class SwapMap {
  readonly element: HTMLElement;
  private readonly surface = new Surface((...area) => this.paint(...area));
  private readonly caption = h("figcaption", { class: "hint" });
  private readonly owners: Owner[];
  private map: AreaMap = { slotsPerCell: 1, cells: "" };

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
      .map((owner) => h("li", {}, swatch(owner.colour), owner.name));
    const canvas = this.surface.element;
    this.element = h(
      "figure",
      {},
      h("div", { class: "map" }, canvas),
      this.caption,
      h("ul", { class: "keys" }, ...keys),
    );
    canvas.addEventListener("pointermove", (event) => this.point(event));
    canvas.addEventListener("pointerleave", () => this.show(this.map));
  }

  show(map: AreaMap): void {
    this.map = map;
    const used = [...map.cells].flatMap((_, i) => this.cell(i) ?? []);
    const shared = used.filter(({ owner }) => owner === SEVERAL);
    this.caption.textContent = `Area ${this.area}, slots 1 to ${count(map.slotsPerCell * map.cells.length)}, ${count(map.slotsPerCell)} per cell${used.length ? "" : " (empty at this time)"}`;
    this.surface.element.ariaLabel = `${used.length} of ${map.cells.length} cells are in use, ${shared.length} by several processes`;
    this.surface.paint();
  }

  private paint(context: CanvasRenderingContext2D, width: number, height: number): void {
    const fills = this.owners.map((owner) => colour(owner.colour));
    const free = colour("--band");
    const x = (column: number) => snapped((width * column) / COLUMNS);
    const y = (line: number) => snapped((height * line) / ROWS);
    for (let i = 0; i < this.map.cells.length; i++) {
      const [cell, column, line] = [this.cell(i), i % COLUMNS, Math.floor(i / COLUMNS)];
      context.fillStyle = (cell && fills[cell.owner]) ?? free;
      context.globalAlpha = cell ? 0.2 * (cell.quarters + 1) : 1;
      context.fillRect(x(column), y(line), x(column + 1) - x(column) - 1, y(line + 1) - y(line) - 1);
    }
  }

  private cell(index: number) {
    const code = this.map.cells.charCodeAt(index) - "0".charCodeAt(0);
    return code >= 0 ? { owner: Math.floor(code / 5), quarters: code % 5 } : undefined;
  }

  private point({ offsetX, offsetY }: PointerEvent): void {
    const { clientWidth, clientHeight } = this.surface.element;
    const place = (offset: number, size: number, cells: number) =>
      Math.max(0, Math.min(cells - 1, Math.floor((cells * offset) / size)));
    const index = place(offsetY, clientHeight, ROWS) * COLUMNS + place(offsetX, clientWidth, COLUMNS);
    const cell = this.cell(index);
    const where = cell?.quarters ? `up to ${25 * cell.quarters} % only on swap` : "all pages also in memory";
    this.caption.textContent = `From slot ${count(1 + index * this.map.slotsPerCell)}: ${cell ? `${this.owners[cell.owner]?.name}, ${where}` : "free"}`;
  }
}
