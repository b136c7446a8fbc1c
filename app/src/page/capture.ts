/** What follows the sentences on a capture: the commands of its advice, its threads and the changes that were tried. */

import type { CaptureAnswer } from "./api";
import { copyable } from "./copyable";
import { h, table } from "./dom";
import { count, duration, percent, signed } from "./figures";
import { gradeCell } from "./grade";

export function captureDetails({ groups, advice, lacks }: CaptureAnswer): HTMLElement[] {
  const { best, tried = [] } = advice ?? {};
  const steps = best
    ? [
        copyable(
          h("h3", {}, best.needsReboot ? "Apply it" : "Try it"),
          best.needsReboot ? "Run this as root, and then reboot." : "Run this as root. It lasts until the next boot.",
          "the commands",
          best.commands.join("\n"),
        ),
        copyable(h("h3", {}, "Undo it"), "", "the commands that undo it", best.undo.join("\n")),
      ]
    : [];
  const threads = table(
    "Captured threads",
    ["Thread", "Verdict", "Swap-ins", "Missed", "Waited", "Replayed"],
    groups.map(({ name, verdict, swapIns, misses, captured, replayed }) => [
      name,
      verdict ?? "none",
      count(swapIns),
      percent(misses / swapIns),
      duration(captured.waitNanos),
      duration(replayed.waitNanos),
    ]),
  );
  const changes = tried.map(({ setting, waitChange, timeChange, grade }) => [
    setting,
    signed(waitChange),
    signed(timeChange),
    gradeCell(grade),
  ]);
  return [
    ...steps,
    ...lacks.map((lack) => h("p", { class: "hint" }, lack)),
    h(
      "details",
      {},
      h("summary", {}, changes.length > 0 ? "Threads and tried settings" : "Threads"),
      threads,
      ...(changes.length > 0 ? [table("Tried settings", ["Setting", "Wait", "Time", "Grade"], changes)] : []),
    ),
  ];
}
