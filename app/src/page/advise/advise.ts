import type { Entry } from "../api";
import { h } from "../dom";

export const adviseView = (_entries: Entry[]): HTMLElement => h("div");
