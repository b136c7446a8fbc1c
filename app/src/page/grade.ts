/** Shows the grades that the server has given. */

import type { Grade } from "./api";
import { h } from "./dom";

/** The level in parentheses, to follow a verdict in a sentence. */
export const gradeSuffix = (grade?: Grade | null) => (grade ? ` (${grade.level})` : "");

/** The cell of a table. Its tooltip has the explanation. */
export const gradeCell = (grade?: Grade | null) => (grade ? h("span", { title: grade.explanation }, grade.level) : "");
