/** Saved results: each kind has its answer and its chart, with the numbers of its files. */

import assert from "node:assert/strict";
import { cpSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { duration, percent, signed } from "../figures";
import { numeric } from "../saved/axes";
import type { Validation } from "../saved/recording";
import { cells, checkout, finished, folder, HOSTILE, inspect, open, page, read, typed, visit } from "./harness";

const resources = join(checkout, "src-test/src/test/resources");
const answer = () => page.locator(".answer:not([aria-busy]) h2").innerText();
const table = (name: string) => page.getByRole("table", { name, exact: true });

function save(directory: string, file: string, content: string): string {
  mkdirSync(join(folder, "work", directory), { recursive: true });
  writeFileSync(join(folder, "work", directory, file), content);
  return `work/${directory}`;
}

test("only amounts of one kind make a numeric axis, in their order and to scale", () => {
  const xs = (name: string, ...labels: string[]) => numeric(name, labels)?.points.map((point) => point.x);
  assert.deepEqual(xs("think", "1ms", "0", "20 us"), [0, 2e4, 1e6]);
  assert.deepEqual(xs("memory", "1GiB", "512MiB"), [2 ** 29, 2 ** 30]);
  assert.equal(xs("kernel", "6.1", "6.8", "6.12"), undefined);
  assert.equal(xs("memory-max", "64MiB", "max"), undefined);
  assert.equal(xs("odd", "1ms", "1MiB"), undefined);
});

test("a sweep has lines along numbers and bars for categories, and a link brings its selection back", async () => {
  const rows = [4, 0, 1].flatMap((cluster) =>
    ["6.8", "6.12"].flatMap((kernel, k) =>
      [1, 2, 3, 4].map(
        (seed) => `0,${cluster},${kernel},${seed},0,${1000 - 100 * cluster - 10 * k + 4 - 2 * (seed % 2)}`,
      ),
    ),
  );
  await open(save("sweep", "results.csv", ["run.point,cluster,kernel,run.seed,pswpout,pswpin", ...rows].join("\n")));
  // With cluster=0, the change of 10 in 1003 is below the 1 % that a difference needs to count.
  assert.equal(
    await answer(),
    "With kernel=6.12 instead of 6.8, pswpin is clearly lower in 2 and clearly higher in 0 of 3 comparisons.",
  );
  assert.equal(await table("pswpin by kernel").locator(".bars-run").count(), 8);
  await page.getByRole("combobox", { name: "Compare along" }).selectOption("cluster");
  assert.equal(await page.getByRole("figure").count(), 1);
  assert.ok(await page.getByRole("figure", { name: "pswpin by cluster" }).isVisible());
  await page.getByRole("slider", { name: "cluster" }).press("ArrowLeft");
  await page.getByRole("combobox", { name: "kernel" }).selectOption("6.8");
  await visit(page.url());
  assert.match(await answer(), /^With cluster=1 instead of 4, .* higher in 2 of 2 /);
  assert.deepEqual((await cells("Results")).pswpin, ["903", "902", "904"]);
  assert.deepEqual((await cells("pswpin by kernel"))["6.12"], ["", "893", "892", "894"]);
  await inspect("sweep");
});

test("the headline of a sweep or a curve claims no difference that the seeds do not show", async () => {
  const sweep = (name: string, ...rows: string[]) =>
    open(save(name, "results.csv", ["run.point,cluster,run.seed,pswpin", ...rows].join("\n")));
  await sweep("noisy-sweep", "0,0,1,100", "0,0,2,140", "1,3,1,90", "1,3,2,120");
  assert.match(await answer(), /by -12.5 %, which is not significant/);
  await sweep("short-sweep", "0,0,1,100", "1,3,1,90");
  assert.match(await answer(), /which one seed cannot confirm\.$/);

  const line = (name: string, average: number) => ({
    name,
    points: [0, 1].map((x) => ({ x, label: `${x}`, average, low: average - 5, high: average + 5 })),
  });
  const curve = { ...JSON.parse(read("work/curve/curve.json")), crossovers: [] };
  for (const [other, claim] of [
    [104, /no line is clearly the lowest/],
    [120, /is lowest with “a”/],
  ] as const) {
    await open(
      save("two-lines", "curve.json", JSON.stringify({ ...curve, lines: [line("a", 100), line("b", other)] })),
    );
    assert.match(await answer(), claim);
  }
});

test("a curve names the line that the paired runs favor", async () => {
  typed(
    "faultline curve shared-counter --x vm.page-cluster=0,3 --line on:readahead=cluster --line off:readahead.algorithm=none --metric pswpin --seeds 6 --out work/paired",
  );
  await open("work/paired");
  assert.equal(await answer(), "At page-cluster = 3, pswpin is lowest with “off” (tentative).");
  await inspect("curve");
});

test("a sweep, a curve, a comparison and a reproduction of version 0.1 open", async () => {
  cpSync(join(resources, "released/sweep"), join(folder, "work/old-sweep"), { recursive: true });
  await open("work/old-sweep");
  assert.deepEqual((await cells("Results")).pgmajfault, ["39", "39", "39"]);

  await open("work/curve");
  assert.deepEqual((await cells("Points"))["0"], ["46.3 ms", "103 ms"]);
  assert.match(await answer(), /^Up to random tasks = 0.438, .* lower with “fixed”; above that, with “none”/);

  await open("work/compare");
  assert.equal(await answer(), "No metric differs significantly from the baseline, readahead.scope=global.");
  assert.deepEqual(await cells("slowest"), {
    global: ["", "564 µs", "", "baseline"],
    vma: ["", "564 µs", signed(0), "equal"],
  });
  assert.equal(await table("slowest").locator(".bars-interval").count(), 2);
  assert.equal((await cells("pgmajfault")).vma?.[3], "not significant");
  await page.getByLabel("Table: slowest in full").press("Enter");
  assert.equal((await cells("slowest in full")).vma?.[4], "1");

  await open("work/reproduce");
  assert.deepEqual((await cells("1"))["vanilla-5.6 calibrated"], ["", "49290", "80640", signed(0.636)]);
  assert.equal(await table("1").locator(".is-fitted").count(), 1);
  assert.equal(await page.getByRole("figure").count(), 0);
  assert.match(await page.locator(".answer").innerText(), /Righi and Huang/);
});

test("a reproduction begins with its claims, which stay text", async () => {
  const tested = {
    claim: HOSTILE,
    published: 0.2,
    emulated: 0.1,
    low: 0.05,
    high: 0.15,
    basis: "tested",
    verdict: "direction only",
    fitted: true,
  };
  const failed = {
    ...tested,
    claim: "Other",
    emulated: null,
    low: null,
    high: null,
    basis: "run failed",
    verdict: "undecided",
    fitted: false,
  };
  const cell = { row: "neither", column: "real", published: 2, emulated: 3, relativeError: 0.5, role: "predicted" };
  const file = { name: "pham-2g", scale: 1, seeds: 5, claims: [tested, failed], cells: [cell] };
  await open(save("claims", "reproduce.json", JSON.stringify(file)));
  assert.match(await page.locator(".answer").first().innerText(), /reproduces 0 of 2 claims, and contradicts none/);
  const rows = await cells("claims");
  assert.deepEqual(rows[HOSTILE], [
    signed(0.2),
    signed(0.1),
    `${signed(0.05)} to ${signed(0.15)}`,
    "direction only, fitted",
  ]);
  assert.deepEqual(rows.Other, [signed(0.2), "-", "run failed", "undecided"]);
  await inspect("claims");
});

test("a suite is a forest plot, and the name of a workload stays text", async () => {
  const suite = read(join(import.meta.dirname, "table.json")).replaceAll('"mixed"', JSON.stringify(HOSTILE));
  await open(save("suite", "table.json", suite));
  assert.deepEqual((await cells("pswpin"))[HOSTILE], ["", "34147", "27056", signed(-0.208), "better"]);
  assert.match(await answer(), /^vm.page-cluster=0 gives 1 improvement and 2 regressions in 3 workloads; .*699.4/);
  const [zero, interval] = await Promise.all(
    ["zero", "interval"].map((mark) => page.locator(`.is-better .bars-${mark}`).boundingBox()),
  );
  assert.ok(zero && interval);
  const [low, high] = [Math.log(1 - 0.278), Math.log(1 - 0.137)];
  assert.equal(((zero.x - interval.x) / interval.width).toFixed(1), (low / (low - high)).toFixed(1));
  assert.deepEqual(await table("pgmajfault").locator(".bars-tick").allTextContents(), ["1×", "2×", "4×", "8×"]);
  await inspect("suite");
  assert.equal(await page.locator("img").count(), 0);
});

test("a recording stands beside its emulation, with the numbers of validate", async () => {
  cpSync(join(resources, "recordings/timed/scenarios/out-of-memory"), join(folder, "work/real"), { recursive: true });
  await open("work/real");
  const { rows, summary }: Validation = JSON.parse(typed("faultline validate work/real --format json"));
  await finished();
  assert.ok((await answer()).includes(`Linux 6.12 by ${percent(summary.medianError ?? 0)}`));
  const steady = rows[0]?.processes.find((process) => process.name === "steady");
  assert.deepEqual((await cells("Elapsed time of steady")).baseline, [
    "",
    duration(steady?.recordedNanos ?? 0),
    duration(steady?.emulatedNanos ?? 0),
    signed(steady?.error ?? 0),
  ]);
  assert.deepEqual((await cells("Runs with a kill"))["leak, baseline"]?.slice(1, 3), ["2 of 2", "1 of 1"]);
  await page.getByRole("combobox", { name: "Setting" }).selectOption("machine.lru=mglru");
  const { recorded = 0, emulated = 0 } = rows[1]?.counters.pswpout ?? {};
  assert.deepEqual(
    (await cells("Faults and swap")).pswpout?.slice(1, 3).map((cell) => Number(cell.replaceAll(",", ""))),
    [recorded, emulated].map(Math.round),
  );
  await inspect("recording");
});

test("a damaged file gets one line", async () => {
  await open(save("broken-recording", "timed.csv", "format\n2\n"));
  assert.match(await page.getByRole("alert").innerText(), /^work\/broken-recording\/timed.csv:2: format must be 1.*$/);
  await open(save("broken-curve", "curve.json", '{"xUnit": "", "lines": [{"name": "a"}]}'));
  assert.equal(
    await page.getByRole("alert").innerText(),
    "work/broken-curve does not contain a valid Faultline curve.Try again",
  );
  for (const kind of ["recording", "curve"]) rmSync(join(folder, `work/broken-${kind}`), { recursive: true });
});
