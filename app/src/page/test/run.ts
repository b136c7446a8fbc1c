/** The answer, the settings and the comparison of two runs. */

import assert from "node:assert/strict";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import type { Locator } from "playwright-core";
import type { Summary } from "../api";
import { ticks } from "../bars";
import { count, elapsed } from "../figures";
import {
  cells,
  copied,
  finished,
  folder,
  HOSTILE,
  inspect,
  link,
  open,
  page,
  press,
  read,
  tab,
  typed,
  visit,
} from "./harness";

const answer = page.getByRole("region", { name: "Answer" });
const menu = page.getByLabel("Experiment or results");
const slider = (name: string) => page.getByRole("slider", { name, exact: true });
const choice = (name: string) => page.getByRole("combobox", { name, exact: true });
const highlighted = () => page.locator(".setting.changed > .term").allInnerTexts();

/** A changed setting starts a run at once, so the page is busy before this looks. */
async function change(action: Promise<unknown>): Promise<void> {
  await action;
  await finished();
}

async function assertOnFirstScreen(...parts: Locator[]): Promise<void> {
  await page.evaluate(() => scrollTo(0, 0));
  for (const part of parts) {
    const box = await part.first().boundingBox();
    assert.ok(box && box.y >= 0 && box.y + Math.min(box.height, 150) <= 800, `${part} is at ${box?.y}`);
  }
}

const firstScreen = () => [
  answer.locator("h2"),
  answer.locator(".numbers"),
  answer.locator("button.chip"),
  page.locator(".rest :is(canvas, .fault)"),
];

test("the answer is on top, and its numbers are those of the copied command, experiment and report", async (t) => {
  await open("mixed");
  await finished();
  await choice("Kernel").selectOption("7.3");
  await change(choice("LRU").selectOption("mglru"));
  for (const [name, key] of Object.entries({
    "page-cluster": "ArrowRight",
    "Memory limit": "ArrowLeft",
    "Random tasks": "ArrowRight",
  })) {
    await slider(name).focus();
    const began = performance.now();
    await page.keyboard.press(key);
    await page.waitForFunction(() => !document.querySelector(".rest > .stale"));
    t.diagnostic(`${name}: the first picture after ${Math.round(performance.now() - began)} ms`);
    await finished();
    assert.equal(await page.locator(":focus").getAttribute("aria-label"), name);
  }
  assert.deepEqual(await highlighted(), ["Kernel", "Memory limit", "page-cluster", "Random tasks", "LRU"]);
  assert.equal(await slider("Memory limit").getAttribute("aria-valuetext"), "48 MiB");
  await assertOnFirstScreen(...firstScreen());
  await inspect("run");

  typed(`${await copied("command")} --out work/run`);
  const summary: Summary = JSON.parse(read("work/run/summary.json"));
  const [time, faults] = await answer.locator("dd b").allInnerTexts();
  assert.deepEqual([time, faults], [elapsed(summary.virtualNanos), count(summary.vmstat.pgmajfault ?? -1)]);
  await answer.getByText(/^These are the figures of one seed/).waitFor();
  assert.equal(await answer.locator("dt", { hasText: "Kills" }).count(), 0);
  assert.equal(await copied("experiment"), read("work/run/experiment.conf"));
  const [download] = await Promise.all([page.waitForEvent("download"), press("Save report.html")]);
  assert.ok(read(await download.path()) === read("work/run/report.html"));
  await tab("Results");
  const shown = await cells("Results");
  assert.deepEqual(shown["event hash"], [summary.eventHash]);
  for (const name of ["pswpin", "pswpout", "swap_ra", "swap_ra_hit"])
    assert.deepEqual(shown[name], [`${summary.vmstat[name]}`]);

  await link({ "a.source": "work/run", "tab.name": "Results" });
  await page.getByRole("columnheader", { name: /^saved by/ }).waitFor();
  await finished();
  assert.deepEqual((await cells("Results"))["event hash"], [summary.eventHash, summary.eventHash]);
  await page.goto("about:blank");
  await page.setContent(read("work/run/report.html"));
  for (const folded of await page.locator("summary h2").all()) await folded.click();
  await inspect("report");
});

test("a second run is compared in the answer, with whether the difference is chance", async () => {
  await open("shared-counter");
  await finished();
  await change(press("Compare with a second run"));
  assert.match(await answer.locator("h2").innerText(), /^Both runs have the same settings/);
  await change(choice("Readahead state").selectOption("vma"));
  await answer.getByText(/^Over five seeds/).waitFor();
  assert.match(
    await answer.locator("h2").innerText(),
    /^Run B \(Readahead state: Per VMA\) takes [\d.]+\s% less time\.$/,
  );
  assert.match(await answer.locator("dd").nth(1).innerText(), /%\s+A: [\d,]+$/);
  await assertOnFirstScreen(...firstScreen(), page.locator(".setting.changed"));
  await tab("A against B");
  const means = await cells("Means of five seeds");
  assert.deepEqual([means["hit-ratio"]?.[3], means["p1.seq: time"]?.[3]], ["yes", "yes"]);
  const [, ofMeans] = /(\S+\s%)\s+A:/.exec(await answer.locator("dd").first().innerText()) ?? [];
  assert.ok(ofMeans && means["elapsed time"]?.[2]?.replace(/\s/g, " ").startsWith(ofMeans.replace(/\s/g, " ")));
  await answer.getByText(/^These are means of five seeds/).waitFor();
  assert.deepEqual((await cells("Settings that differ"))["readahead.scope"], ["global", "vma"]);
  await inspect("two");

  await visit(await copied("link"));
  await finished();
  assert.deepEqual(await highlighted(), ["Readahead state"]);
  await change(answer.getByRole("button", { name: /^Undo Readahead state/ }).click());
  assert.match(await answer.locator("h2").innerText(), /^Both runs have the same settings/);
  await change(press("Close B"));
  assert.equal(await page.locator(":focus").innerText(), "Compare with a second run");
  assert.doesNotMatch(page.url(), /b\.source/);
});

test("a headline claims no difference that is chance, and compares only a task with itself", async () => {
  const headline = async (state: Record<string, string>) => {
    await link(state);
    await answer.locator("h2", { hasText: /^(?!Running|Comparing)./ }).waitFor();
    return answer.locator("h2").innerText();
  };
  const source = "work/noisy.conf";
  writeFileSync(
    join(folder, source),
    `include classpath("io/faultline/config/presets/shared-counter.conf")
    processes.p2.copies = 0
    jitter { distribution = lognormal, share = 2, drift = 1, period = 10ms }`,
  );
  assert.equal(
    await headline({ "a.source": source, "b.source": source, "b.page-cluster": "4" }),
    "Run B (page-cluster: 4) has no significant change in time.",
  );
  assert.match(await answer.locator("dd").first().innerText(), /^[\d.]+ ms\s+A: [\d.]+ ms$/);

  assert.equal(
    await headline({ "a.source": "shared-counter", "b.source": "mixed" }),
    "The runs have no task in common, so their times cannot be compared.",
  );
  assert.equal(await answer.locator(".better, .worse").count(), 0);
  assert.equal(await menu.locator("option[value='work/curve']").count(), 1, "run B's menu has the saved results");
});

test("identical runs are said to be identical", async () => {
  await link({ "a.source": "mixed", "a.vma-ra": "on", "b.source": "mixed", "b.vma-ra": "off" });
  await answer.locator("h2", { hasText: /^(?!Running|Comparing)./ }).waitFor();
  assert.match(await answer.innerText(), /had no effect: the runs have identical times and counters/);
});

test("a switch without an effect says why, and zram gets a neutral name", async () => {
  await link({ "a.source": "mixed", "a.vma-ra": "off" });
  await answer.getByText("vma_ra_enabled has no effect, because swap is on a rotational drive.").waitFor();
  await link({ "a.source": "shared-counter", "a.vma-ra": "on" });
  await finished();
  assert.equal(await choice("Readahead state").inputValue(), "vma");
  assert.equal(await page.getByText("has no effect").count(), 0);
  await change(choice("Compression").selectOption("zram with lz4"));
  assert.match(await copied("command"), /devices\.advised-zram=/);
});

test("a scale of counts has whole ticks", () => {
  assert.deepEqual(
    [ticks([1], true), ticks([9], true), ticks([2])],
    [
      [0, 1],
      [0, 5, 10],
      [0, 0.5, 1, 1.5, 2],
    ],
  );
});

test("a time is rounded as on the command line", () => {
  assert.deepEqual([91_850, 1_005_000, 400].map(elapsed), ["91.9 µs", "1.01 ms", "400 ns"]);
});

test("a slider that is moved quickly ends in the run of its last value", async () => {
  await open("mixed");
  await finished();
  await slider("page-cluster").press("End");
  for (let step = 0; step < 6; step++) await page.keyboard.press("ArrowLeft", { delay: 25 * step });
  await finished();
  assert.equal(await copied("command"), "faultline run mixed --set vm.page-cluster=0");
  assert.equal(await page.getByRole("tab", { name: "Hits" }).count(), 0, "there is nothing to show");
  await page.getByRole("tab", { name: "Reproduce" }).press("ArrowLeft");
  assert.equal(await page.getByRole("tab", { selected: true }).innerText(), "Results");
  await press("Memory pressure");
  assert.match(await page.locator(".meaning").innerText(), /PSI/);
});

test("a trace and a file run, a name stays text, and a link of the released page opens", async () => {
  await open("work/sort.trace");
  await finished();
  await change(menu.selectOption(`work/${HOSTILE}.conf`));
  assert.equal(await copied("command"), `faultline run 'work/${HOSTILE}.conf'`);
  assert.equal(await page.locator("img").count(), 0);
  await inspect("zswap");
  await link({ "a.source": "mixed", "a.memory": "50%", "a.counter": "as stated", "t.to": "0", "t.at": "x" });
  await finished();
  assert.deepEqual(await highlighted(), ["Memory limit"]);
});

test("the menu leaves out what the server refuses, and a link to it gets the reason", async () => {
  await open("tebibyte");
  assert.match(await answer.locator(".failed").innerText(), /the web UI allows at most/);
  assert.equal(await menu.locator("optgroup option[value=tebibyte]").count(), 0);
  mkdirSync(join(folder, "work/damaged"));
  writeFileSync(join(folder, "work/damaged/summary.json"), "{}");
  await open("work/damaged");
  assert.match(await answer.locator(".failed").innerText(), /^work\/damaged/);
});

test("a collapse is named and drawn, and the panel varies the threads, the seed and the algorithm", async () => {
  writeFileSync(
    join(folder, "work/trap.conf"),
    `machine { cpus = 4, memory = 256MiB, initial-readahead = cold }
     devices.d.model = nvme
     swap.s { device = d, size = 128MiB }
     readahead = cluster
     processes.p {
       vmas.heap.pages = 16384
       tasks.scan { vma = heap, pages = 256, pattern = sequential, think = 200us }
       tasks.lookup { copies = 2, vma = heap, first-page = 512, pages = 15872, pattern = random, background = true }
     }`,
  );
  await open("work/trap.conf");
  await finished();
  const marks = page.locator(".collapses button");
  assert.match(await answer.innerText(), /readahead of p.scan collapsed/);
  assert.match((await marks.first().getAttribute("aria-label")) ?? "", /overwrote the previous position/);
  assert.equal(await page.locator(".is-decision h3 small").innerText(), "0–8 pages");
  assert.equal(await slider("Random tasks").getAttribute("aria-valuetext"), "2");
  await tab("Hits");
  await page
    .getByText(/Other tasks hid \d+ of its adjacent misses/)
    .first()
    .waitFor();
  await inspect("collapse");

  await change(slider("Random tasks").press("Home"));
  assert.equal(await marks.count(), 0);
  await change(slider("Seed").press("ArrowRight"));
  await change(choice("Algorithm").selectOption("example.Doubling"));
  const run = JSON.parse(typed(`${await copied("command")} --format json`));
  assert.deepEqual([run.seed, run.tasks.length, run.readahead], [2, 1, "example.Doubling, global, slots"]);
});
