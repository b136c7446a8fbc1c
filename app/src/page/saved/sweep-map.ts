/** The choices that make a map of a sweep. */

import { h, select } from "../dom";
import { type Link, step } from "../link";
import { MapView } from "./map";
import type { Shown } from "./sweep-types";

/** An axis with several values. Only amounts have a scale. */
type Axis = { name: string; values: string[]; scale?: unknown };
type Roles = { along: string; x: string; y: string };

const ROLES = { along: "Compare along", x: "Horizontal axis", y: "Vertical axis" };

/** The link's axes if they fit. Otherwise the map takes amounts before categories, and many values before few. */
function roles(axes: Axis[], along: string, linked: Partial<Roles>): Roles {
  const free = axes.filter(({ name }) => name !== along);
  const [first, second] = free
    .toSorted((a, b) => Number(!a.scale) - Number(!b.scale) || b.values.length - a.values.length)
    .slice(0, 2)
    .sort((a, b) => free.indexOf(b) - free.indexOf(a));
  const pick = (taken: string, ...names: (string | undefined)[]) =>
    names.find((name) => name !== taken && free.some((axis) => axis.name === name)) ?? "";
  const x = pick("", linked.x) || pick(linked.y ?? "", first?.name, second?.name);
  return { along, x, y: pick(x, linked.y, second?.name, first?.name) };
}

export function sweepMap(
  axes: Axis[],
  metrics: string[],
  start: { along: string; metric: string },
  basis: string,
  link: Link,
): Shown {
  const valuesOf = (name: string) => axes.find((axis) => axis.name === name)?.values ?? [];
  const baseline = (along: string, wanted?: string) =>
    valuesOf(along).find((value) => value === wanted) ?? valuesOf(along)[0] ?? "";
  let chosen = {
    ...roles(axes, start.along, link.all()),
    baseline: baseline(start.along, link.all().baseline),
    metric: start.metric,
  };
  const controls = h("div", { class: "choices" });
  const view = new MapView(link.all().source ?? "", link, basis, controls);

  /** An axis that has another role swaps with the one that it replaces. */
  function assign(role: keyof Roles, name: string): void {
    const other = (["along", "x", "y"] as const).find((each) => chosen[each] === name) ?? role;
    const now = { ...chosen, [other]: chosen[role], [role]: name };
    choose({ ...now, baseline: baseline(now.along, now.along === chosen.along ? chosen.baseline : undefined) });
  }

  function choose(changed: Partial<typeof chosen>): void {
    step();
    chosen = { ...chosen, ...changed };
    link.replace({ ...link.all(), ...chosen });
    const focused = document.activeElement?.ariaLabel;
    draw();
    [...controls.querySelectorAll("select")].find((menu) => menu.ariaLabel === focused)?.focus();
  }

  function draw(): Promise<void> {
    const names = axes.map(({ name }) => name);
    const menu = (role: keyof Roles) => select(ROLES[role], names, chosen[role], (name) => assign(role, name));
    controls.replaceChildren(
      menu("x"),
      menu("y"),
      menu("along"),
      select("Baseline", valuesOf(chosen.along), chosen.baseline, (baseline) => choose({ baseline })),
      select("Metric", metrics, chosen.metric, (metric) => choose({ metric })),
    );
    return view.draw(chosen);
  }

  return {
    elements: view.elements,
    drawn: draw(),
    choices: () => ({ metric: chosen.metric }),
    refresh: (_, basis) => view.refresh(chosen, basis),
  };
}
