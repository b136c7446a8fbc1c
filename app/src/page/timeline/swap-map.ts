import { colour, h } from "../dom";
import { count } from "../figures";
import { Surface, snapped } from "./surface";

const COLUMNS = 64;
const ROWS = 16;
export const CELLS = COLUMNS * ROWS;
export const SEVERAL = 8;

export type Owner = { name: string; colour: string };

/** Consecutive slots of a swap area. `owners` has the one for several at `SEVERAL`. */
export type Slots = {
  area: string;
  first: number;
  slotsPerCell: number;
  cells: string;
  owners: Owner[];

  /** The first of the slots that the enlarged map shows. */
  enlarged?: number;
};

/** `Census.AreaMap` says what the characters mean. */
function cellOf(character = ".") {
  const code = character.charCodeAt(0) - "0".charCodeAt(0);
  return code >= 0 ? { owner: Math.floor(code / 5), quarters: code % 5 } : undefined;
}

/** The owner of each cell; undefined for a free one. */
export const ownersOf = (cells: string) => [...cells].map((each) => cellOf(each)?.owner);

/** Slots as a grid of cells. */
export class SwapMap {
  readonly element: HTMLElement;
  private readonly surface = new Surface((...area) => this.paint(...area));
  private readonly caption = h("figcaption", { class: "hint" });
  private slots: Slots = { area: "", first: 1, slotsPerCell: 1, cells: "", owners: [] };

  constructor(clicked: (slot: number) => void) {
    const canvas = this.surface.element;
    this.element = h("figure", {}, h("div", { class: "map" }, canvas), this.caption);
    canvas.addEventListener("pointermove", (event) => this.point(this.indexAt(event)));
    canvas.addEventListener("pointerleave", () => this.show(this.slots));
    canvas.addEventListener("click", (event) => {
      if (this.slots.enlarged) clicked(this.slotOf(this.indexAt(event)));
    });
  }

  show(slots: Slots): void {
    this.slots = slots;
    const { area, first, slotsPerCell, cells, owners, enlarged } = slots;
    const used = ownersOf(cells).filter((owner) => owner !== undefined);
    const shared = used.filter((owner) => owner === SEVERAL);
    this.caption.textContent = `Area ${area}, slots ${count(first)} to ${count(this.slotOf(CELLS) - 1)}, ${count(slotsPerCell)} per cell${used.length || !cells ? "" : " (empty at this time)"}`;
    this.surface.element.ariaLabel = `${used.length} of ${CELLS} cells are in use, ${shared.length} by ${owners[SEVERAL]?.name}`;
    this.element.classList.toggle("overview", enlarged !== undefined);
    this.surface.paint();
  }

  private slotOf(index: number): number {
    return this.slots.first + index * this.slots.slotsPerCell;
  }

  private paint(context: CanvasRenderingContext2D, width: number, height: number): void {
    const { cells, owners, enlarged = Infinity } = this.slots;
    const fills = owners.map((owner) => colour(owner.colour));
    const [free, ink] = [colour("--band"), colour("--ink")];
    const x = (column: number) => snapped((width * column) / COLUMNS);
    const y = (line: number) => snapped((height * line) / ROWS);
    const isEnlarged = (i: number) =>
      i >= 0 && i < CELLS && this.slotOf(i + 1) > enlarged && this.slotOf(i) < enlarged + CELLS;
    for (let i = 0; i < CELLS; i++) {
      const [cell, column, line] = [cellOf(cells[i]), i % COLUMNS, Math.floor(i / COLUMNS)];
      const [left, top, wide, high] = [x(column), y(line), x(column + 1) - x(column), y(line + 1) - y(line)];
      context.fillStyle = (cell && fills[cell.owner]) ?? free;
      context.globalAlpha = cell ? 0.2 * (cell.quarters + 1) : 1;
      context.fillRect(left, top, wide - 1, high - 1);
      if (!isEnlarged(i)) continue;
      context.fillStyle = ink;
      context.globalAlpha = 1;
      if (!isEnlarged(i - COLUMNS)) context.fillRect(left, top, wide, 2);
      if (!isEnlarged(i + COLUMNS)) context.fillRect(left, top + high - 2, wide, 2);
      if (column === 0 || !isEnlarged(i - 1)) context.fillRect(left, top, 2, high);
      if (column === COLUMNS - 1 || !isEnlarged(i + 1)) context.fillRect(left + wide - 2, top, 2, high);
    }
  }

  private indexAt({ offsetX, offsetY }: MouseEvent): number {
    const { clientWidth, clientHeight } = this.surface.element;
    const place = (offset: number, size: number, cells: number) =>
      Math.max(0, Math.min(cells - 1, Math.floor((cells * offset) / size)));
    return place(offsetY, clientHeight, ROWS) * COLUMNS + place(offsetX, clientWidth, COLUMNS);
  }

  private point(index: number): void {
    const { cells, owners, slotsPerCell } = this.slots;
    if (!cells) return;
    const cell = cellOf(cells[index]);
    const [start, swapped, resident] =
      slotsPerCell === 1
        ? ["Slot", "only on swap", "also in memory"]
        : ["From slot", `up to ${25 * (cell?.quarters ?? 0)} % only on swap`, "all pages also in memory"];
    this.caption.textContent = `${start} ${count(this.slotOf(index))}: ${cell ? `${owners[cell.owner]?.name}, ${cell.quarters ? swapped : resident}` : "free"}`;
  }
}
