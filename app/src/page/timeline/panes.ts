import type { Clock } from "../clock";
import { h } from "../dom";
import type { Pane } from "../tabs";

export const hitsPane = (_clock: Clock): Pane => ({ name: "Hits", element: h("div"), show: () => false });
export const swapPane = (_clock: Clock): Pane => ({ name: "Swap map", element: h("div"), show: () => false });
