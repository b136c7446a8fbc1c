/** What record wrote, beside its emulation. The server runs validate, and each setting appears when it is done. */

import { type Grade, job } from "../api";
import { type Bar, bars } from "../bars";
import { h, Status, table } from "../dom";
import { count, duration, mebibytes, number, percent } from "../figures";
import { gradeCell } from "../grade";
import { type Link, step } from "../link";
import { term } from "../terms";
import { answer, change, counted, distinct, legend, notes, numbers, panel, tick, wide } from "./parts";

type Pair = { recorded: number; emulated: number };
type Victim = { process: string; atNanos: number | null };
type Process = {
  name: string;
  recordedNanos: number | null;
  emulatedNanos: number | null;
  error: number | null;
  recordedKills: number;
  emulatedKills: number;
};
type Setting = {
  setting: string;
  kernel: string;
  reason: string | null;
  caveats: string[];
  repeats: number;
  seeds: number;
  processes: Process[];
  counters: Record<string, Pair>;
  pressure: Record<"some" | "full", Pair> | null;
  groups: Record<string, Record<string, Pair>>;
  folios: Record<string, Record<string, Pair>>;
  victims: { recorded: Victim[]; emulated: Victim[] }[];
};

type Means = { before: number; after: number } | null;
type RecordedChange = {
  setting: string;
  kernel: string;
  subject: string;
  name: string;
  recorded: Means;
  emulated: Means;
  grade: Grade | null;
  outcome: string;
};

/** What `validate --format json` prints. */
export type Validation = {
  rows: Setting[];
  changes: RecordedChange[];
  summary: {
    settings: number;
    times: number;
    medianError: number | null;
    within10Percent: number;
    within25Percent: number;
    killsAgree: number;
  };
};
type Step = { done: number; runs: number; validation: Validation; notes: string[] };

const RECLAIM = /^(pgscan|pgsteal|pgrefill|pg(de)?activate|allocstall|workingset|memory_reclaim)/;
const MEBIBYTE = 1 << 20;

const relative = ({ recorded, emulated }: Pair) => change(recorded ? emulated / recorded - 1 : null);
const points = (value: number) => `${value >= 0.05 ? "+" : ""}${Number(value.toFixed(1))} points`;
const time = (nanos: number | null, kills: number) => (nanos !== null ? duration(nanos) : kills ? "killed" : "-");

/** A card of pairs of bars, or none without rows. */
function pairs(title: string, head: string, rows: Bar[], format: (value: number) => string) {
  const heads = [head, "recorded beside emulated", "recorded", "emulated", "error"];
  const marks = legend(["beside", "recorded"], ["plain", "emulated"]);
  return rows.length ? [panel(title, marks, bars(title, rows, { format, heads, counts: head === "counter" }))] : [];
}

function times(settings: Setting[], label: (setting: Setting) => string): HTMLElement[] {
  const all = settings.flatMap((setting) => setting.processes.map((process) => ({ setting, ...process })));
  const timed = all.filter((each) => (each.recordedNanos ?? each.emulatedNanos) !== null);
  const elapsed = distinct(timed.map((each) => each.name)).flatMap((name) => {
    const rows = all
      .filter((each) => each.name === name)
      .map((each) => ({
        label: label(each.setting),
        value: each.emulatedNanos,
        beside: each.recordedNanos,
        cells: [
          time(each.recordedNanos, each.recordedKills),
          time(each.emulatedNanos, each.emulatedKills),
          change(each.error),
        ],
      }));
    return pairs(`Elapsed time of ${name}`, "setting", rows, duration);
  });
  const kills = all
    .filter((each) => each.recordedKills + each.emulatedKills > 0)
    .map(({ name, setting, recordedKills, emulatedKills }) => {
      const [beside, value] = [recordedKills / setting.repeats, emulatedKills / setting.seeds];
      const cells = [`${recordedKills} of ${setting.repeats}`, `${emulatedKills} of ${setting.seeds}`];
      return { label: `${name}, ${label(setting)}`, value, beside, cells: [...cells, points(100 * (value - beside))] };
    });
  return [...elapsed, ...pairs("Runs with a kill", "process, setting", kills, tick("SHARE"))];
}

function details({ counters, pressure, groups, folios, victims }: Setting): HTMLElement[] {
  type Named = [name: string, pair: Pair];
  const flat = (parts: Setting["groups"]) =>
    Object.entries(parts).flatMap(([part, own]) =>
      Object.entries(own).map<Named>(([name, pair]) => [`${part} ${name}`, pair]),
    );
  const rows = (all: Named[], wanted: (name: string) => boolean, text: (value: number) => string, per = 1) =>
    all
      .filter(([name, pair]) => wanted(name) && pair.recorded + pair.emulated > 0)
      .map(([name, pair]) => ({
        label: term(name),
        value: pair.emulated / per,
        beside: pair.recorded / per,
        cells: [
          text(pair.recorded / per),
          text(pair.emulated / per),
          name.endsWith("_share") ? points(100 * (pair.emulated - pair.recorded)) : relative(pair),
        ],
      }));
  const counts = (title: string, all: Named[], wanted: (name: string) => boolean) => {
    const isCount = (name: string) => wanted(name) && !/_(bytes|share)$/.test(name);
    const whole = (value: number) => (value < 100 ? number(value) : count(Math.round(value)));
    return pairs(title, "counter", rows(all, isCount, whole), tick("COUNT"));
  };
  const machine = Object.entries(counters);
  const stalls: Named[] = pressure
    ? [
        ["psi_some_share", pressure.some],
        ["psi_full_share", pressure.full],
      ]
    : [];
  const shares = rows([...stalls, ...flat(groups)], (name) => name.endsWith("_share"), percent);
  const sizes = rows([...machine, ...flat(groups)], (name) => name.endsWith("_bytes"), mebibytes, MEBIBYTE);
  const kills = victims.flatMap(({ recorded, emulated }, run) =>
    distinct([...recorded, ...emulated].map((victim) => victim.process)).map((name) => {
      const both = [recorded, emulated].map((side) => side.find((victim) => victim.process === name));
      const [real = null, ours = null] = both.map((victim) => victim?.atNanos);
      return {
        label: victims.length > 1 ? `${name}, run ${run + 1}` : name,
        value: ours,
        beside: real,
        cells: [
          ...both.map((victim) => (victim ? time(victim.atNanos, 1) : "survived")),
          real === null || ours === null ? "-" : relative({ recorded: real, emulated: ours }),
        ],
      };
    }),
  );
  return [
    ...counts("Faults and swap", machine, (name) => !RECLAIM.test(name)),
    ...counts("Reclaim", machine, (name) => RECLAIM.test(name)),
    ...pairs("Memory pressure", "share of the run", shares, tick("SHARE")),
    ...pairs("Time of each kill", "process", kills.some((kill) => kill.beside !== null) ? kills : [], duration),
    ...pairs("Sizes at the end", "counter", sizes, mebibytes),
    ...counts("Cgroup events", flat(groups), () => true),
    ...counts("Large folios", flat(folios), () => true),
  ];
}

/** The verdict on each time, beside what the kernel did. It is empty with one setting. */
function verdicts({ changes }: Validation): HTMLElement[] {
  const relative = (means: Means) => change(means?.before ? means.after / means.before - 1 : null);
  const rows = changes
    .filter(({ subject }) => subject === "time")
    .map((each) => [
      each.setting || each.kernel,
      each.name,
      relative(each.recorded),
      relative(each.emulated),
      gradeCell(each.grade),
      each.outcome,
    ]);
  const heads = ["setting", "process", "kernel", "emulated", "grade", "outcome"];
  return rows.length ? [wide(panel("Changes from the first setting", "", table("Changes", heads, rows)))] : [];
}

function sentence({ rows, summary }: Validation): string {
  const kernels = `Linux ${distinct(rows.map((row) => /^\d+\.\d+/.exec(row.kernel)?.[0] ?? row.kernel)).join(" and ")}`;
  return summary.medianError === null
    ? `No elapsed time can be compared; the kills agree with ${kernels} in ${summary.killsAgree} of ${counted(summary.settings, "setting")}.`
    : `The emulation differs from ${kernels} by ${percent(summary.medianError)}, the median of ${counted(summary.times, "elapsed time")}.`;
}

export async function showRecording(source: string, place: HTMLElement, link: Link): Promise<void> {
  const status = new Status();
  const progress = h("progress", { "aria-label": "Emulated runs" });
  const lead = answer("Emulating the recorded runs ...", "", h("div", { class: "row" }, progress, status.element));
  const [elapsed, counters] = [h("div", { class: "cards whole" }), h("div", { class: "cards whole" })];
  const menu = h("select", { "aria-label": "Setting" });
  const choice = h("div", { class: "row whole section" }, h("h2", {}, "Counters of"), menu);
  let settings: Setting[] = [];

  const showCounters = () => {
    const chosen = settings[menu.selectedIndex];
    counters.replaceChildren(...(chosen ? details(chosen) : []));
  };
  menu.addEventListener("change", () => {
    step();
    link.set("setting", `${menu.selectedIndex + 1}`);
    showCounters();
  });

  /** The kernel is named only where it tells two rows apart. */
  const label = (row: Setting) => {
    const twice = settings.some((other) => other !== row && other.setting === row.setting);
    return `${row.setting || "baseline"}${twice ? ` on ${row.kernel}` : ""}`;
  };

  function show({ done, runs, validation: { rows } }: Step): void {
    Object.assign(progress, { max: runs, value: done });
    status.say(`${done} of ${counted(runs, "run")}`);
    if (rows.length === settings.length) return;
    settings = rows;
    elapsed.replaceChildren(...times(rows, label));
    menu.replaceChildren(...rows.map((row) => new Option(label(row))));
    menu.selectedIndex = Math.max(
      0,
      rows.findIndex((_, i) => `${i + 1}` === link.all().setting),
    );
    choice.hidden = false;
    showCounters();
  }

  choice.hidden = true;
  place.append(lead, elapsed, choice, counters);
  const last = await job<Step, Step>("validation", { source }, new AbortController().signal, show);
  show(last);
  const { summary } = last.validation;
  const remarks = settings.flatMap((row) => (row.reason ? `${label(row)} is left out: ${row.reason}` : []));
  const caveats = distinct(settings.flatMap((row) => row.caveats));
  const basis = [
    distinct(settings.map((row) => row.kernel)).join(", "),
    `${counted(summary.settings, "setting")}, ${counted(last.runs, "run")}`,
    caveats.length && `recorded with the caveat ${caveats.join(", ")}`,
  ];
  const result = answer(
    sentence(last.validation),
    basis.filter(Boolean).join(" · "),
    numbers(
      ["Median error", summary.medianError === null ? "-" : percent(summary.medianError)],
      ["Times within 10 %", `${summary.within10Percent} of ${summary.times}`],
      ["Times within 25 %", `${summary.within25Percent} of ${summary.times}`],
      ["Settings with equal kills", `${summary.killsAgree} of ${summary.settings}`],
    ),
    notes([...last.notes, ...remarks]),
  );
  lead.replaceChildren(...result.childNodes);
  place.append(...verdicts(last.validation));
}
