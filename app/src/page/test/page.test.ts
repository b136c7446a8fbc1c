/**
 * Drives the page in Chromium, which has to be on the PATH, against ./faultline serve.
 * Times are printed and not judged. With SCREENSHOTS=FOLDER every view is saved in three widths, light and dark.
 */

import assert from "node:assert/strict";
import { execSync, spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { after, afterEach, test } from "node:test";
import axe from "axe-core";
import { chromium, type Locator } from "playwright-core";
import type { Summary } from "../api";

const HOSTILE = "<img src=x onerror=alert(1)>";
const checkout = resolve(import.meta.dirname, "../../../..");
const folder = mkdtempSync(join(tmpdir(), "faultline-page-"));
const options = { cwd: folder, env: { ...process.env, PATH: `${folder}/bin:${process.env.PATH}` } };
const typed = (command: string) => execSync(command, { ...options, encoding: "utf8", stdio: "pipe" });
const read = (file: string) => readFileSync(resolve(folder, file), "utf8");

mkdirSync(join(folder, "bin"));
symlinkSync(process.env.FAULTLINE ?? join(checkout, "faultline"), join(folder, "bin/faultline"));
for (const work of ["curve", "compare", "reproduce"])
  cpSync(join(checkout, "src-test/src/test/resources/released", work), join(folder, "work", work), { recursive: true });
cpSync(
  join(checkout, "config/src/main/resources/io/faultline/config/traces/sort.trace"),
  join(folder, "work/sort.trace"),
);
writeFileSync(
  join(folder, `work/${HOSTILE}.conf`),
  'include classpath("io/faultline/config/presets/mixed.conf")\nzswap.max-pool-percent = 2\ninit = parallel',
);
typed("faultline sweep page-cluster-sweep --out work/sweep");

const server = spawn("faultline", ["serve", "work", "--port", "0"], options);
process.on("exit", () => server.kill());
const address = /http:\S+/.exec(`${await once(server.stdout, "data")}`)?.[0];
const browser = await chromium.launch({
  executablePath: typed("command -v chromium").trim(),
  args: ["--disable-gpu", "--disable-quic", "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"],
});
const page = await browser.newPage({
  viewport: { width: 1280, height: 900 },
  permissions: ["clipboard-read", "clipboard-write"],
});
const troubles: string[] = [];
page.setDefaultTimeout(40_000);
page.on("pageerror", (error) => troubles.push(error.message));
page.on("console", (message) => /Content Security/.test(message.text()) && troubles.push(message.text()));
page.on("request", (request) => request.url().includes(`${address}`) || troubles.push(request.url()));
afterEach(() => assert.deepEqual(troubles.splice(0), []));
after(async () => {
  await browser.close();
  server.kill();
  rmSync(folder, { recursive: true });
});

const a = page.getByRole("region", { name: "Run A" });
const b = page.getByRole("region", { name: "Run B" });
const press = (name: string) => page.getByRole("button", { name, exact: true }).first().click();
const finished = (panel = a) => panel.getByText("Finished.", { exact: true }).waitFor();

async function visit(link: string): Promise<void> {
  await page.goto("about:blank");
  await page.goto(link);
}

const open = (source: string) => visit(`${address}#${new URLSearchParams({ "a.source": source })}`);

async function cells(name: string, within: Locator = a): Promise<Record<string, string[]>> {
  const table = within.getByRole("table", { name, exact: true });
  await table.waitFor();
  const rows = await table
    .locator("tbody tr")
    .evaluateAll((all) => all.map((row) => [...row.children].map((cell) => cell.textContent)));
  return Object.fromEntries(rows.map(([head, ...rest]) => [head, rest]));
}

async function copied(what: string): Promise<string> {
  await press(`Copy ${what}`);
  await page.getByText(`Copied the ${what}.`).waitFor();
  return page.evaluate(() => navigator.clipboard.readText());
}

/** Cells of which the edge of their table shows only a part. */
const cutCells = () =>
  page.locator(".scroll td:visible").evaluateAll((all) =>
    all.flatMap((cell) => {
      const { left, right } = cell.getBoundingClientRect();
      const edge = cell.closest(".scroll")?.getBoundingClientRect().right ?? 0;
      return left < edge - 3 && right > edge + 3 ? [cell.textContent] : [];
    }),
  );

/** No width makes the page scroll sideways or cuts a figure, and axe finds nothing in either theme. */
async function inspect(view: string): Promise<void> {
  await page.evaluate(axe.source);
  for (const colorScheme of ["dark", "light"] as const) {
    await page.emulateMedia({ colorScheme });
    for (const width of [390, 2560, 1280]) {
      await page.setViewportSize({ width, height: 900 });
      await page.waitForFunction(() =>
        [...document.querySelectorAll(".chart, html")].every((each) => each.scrollWidth <= each.clientWidth),
      );
      assert.deepEqual(await cutCells(), []);
      if (process.env.SCREENSHOTS) {
        // once the charts have their new size, to the end: there the player covers nothing
        await page.evaluate(async () => {
          for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
          scrollTo(0, document.documentElement.scrollHeight);
        });
        await page.screenshot({
          path: `${process.env.SCREENSHOTS}/${view}-${width}-${colorScheme}.png`,
          fullPage: true,
        });
      }
    }
    const found = await page.evaluate<axe.AxeResults>("axe.run({ runOnly: ['wcag2a', 'wcag2aa', 'wcag21aa'] })");
    assert.deepEqual(
      found.violations.map((each) => `${each.id}: ${each.nodes[0]?.html}`),
      [],
    );
  }
}

const framesASecond = () =>
  page.evaluate(async () => {
    let frames = 0;
    for (const end = performance.now() + 2000; performance.now() < end; frames++)
      await new Promise(requestAnimationFrame);
    return frames / 2;
  });

test("what the page shows is the summary of the copied command, of the copied experiment, and of the report", async (t) => {
  await open("random");
  await finished();
  await a.getByLabel("Experiment or results").selectOption("mixed");
  await finished();
  for (const [name, key] of Object.entries({
    "page-cluster": "ArrowRight",
    memory: "ArrowLeft",
    "think time": "ArrowRight",
    kernel: "End",
    "random tasks": "ArrowRight",
  })) {
    const slider = a.getByRole("slider", { name });
    await slider.focus();
    const began = performance.now();
    await page.keyboard.press(key);
    await page.waitForFunction(() => !document.querySelector(".stale"));
    t.diagnostic(`${name}: the first picture after ${Math.round(performance.now() - began)} ms`);
    await finished();
  }
  typed(`${await copied("command")} --out work/run`);
  const summary: Summary = JSON.parse(read("work/run/summary.json"));
  const shown = await cells("Results");
  const tasks = summary.tasks.map((task) => `${task.process}.${task.name}`);
  assert.equal(tasks.length, 3);
  assert.deepEqual(shown["event hash"], [summary.eventHash]);
  for (const name of ["pgmajfault", "pswpin", "pswpout", "swap_ra", "swap_ra_hit"])
    assert.deepEqual(shown[name], [`${summary.vmstat[name]}`]);
  assert.deepEqual(
    await cells("Hits"),
    Object.fromEntries(
      tasks.map((earner) => [earner, tasks.map((spender) => `${summary.ledger.earnedBySpentBy[earner]?.[spender]}`)]),
    ),
  );
  assert.equal(await copied("experiment"), read("work/run/experiment.conf"));
  const [download] = await Promise.all([page.waitForEvent("download"), press("Save report.html")]);
  assert.ok(read(await download.path()) === read("work/run/report.html"));

  await open("work/run");
  await finished();
  assert.deepEqual((await cells("Results"))["event hash"], [summary.eventHash, summary.eventHash]);
  await page.goto("about:blank");
  await page.setContent(read("work/run/report.html"));
  for (const folded of await page.locator("summary h2").all()) await folded.click();
  await inspect("report");
});

test("one plays, steps and selects, and a link brings it back", async (t) => {
  await open("mixed");
  await finished();
  assert.ok(await a.getByText("zswap by process").isHidden());
  await inspect("run");
  const all = await cells("Hits");
  await press("Play");
  t.diagnostic(`${await framesASecond()} frames a second while playing`);
  await press("Pause");
  assert.notDeepEqual(await cells("Hits"), all);
  await press("Next decision");
  const first = await page.getByText("gets a window of").innerText();
  await press("Next decision");
  assert.notEqual(await page.getByText("gets a window of").innerText(), first);

  const chart = a.getByRole("figure", { name: "Windows" }).locator(".u-over");
  await chart.hover({ position: { x: 100, y: 50 } });
  await page.mouse.down();
  await chart.hover({ position: { x: 200, y: 50 } });
  await page.mouse.up();
  await chart.hover({ position: { x: 5, y: 50 } });
  const times = await a.locator(".u-series:first-child .u-value").allInnerTexts();
  assert.equal(times.length, 3);
  assert.equal(new Set(times).size, 1);
  assert.match(`${times[0]}`, /^[23]\d\d(\.\d)? ms$/);
  const selected = await cells("Hits");
  assert.notDeepEqual(selected, all);
  await visit(await copied("link"));
  await finished();
  assert.deepEqual(await cells("Hits"), selected);
  await press("Whole run");
  assert.deepEqual(await cells("Hits"), all);

  await a
    .getByRole("button", { name: /^p1.seq.*wide/ })
    .first()
    .focus();
  assert.match(await a.locator(".told").innerText(), /lost to other tasks: \d+ to p2.rnd/);
  await press("cross-talk");
  assert.match(await page.locator(".meaning").innerText(), /hits/);
});

test("two runs stand side by side, with what differs and whether that is chance", async () => {
  await open("mixed");
  await finished();
  await press("Compare with a second run");
  await page.getByText("Both runs have the same settings").waitFor();
  await b.getByRole("slider", { name: "hit counter scope" }).press("End");
  const means = await cells("Means of five seeds", page.locator(".versus"));
  assert.deepEqual([means["hit-ratio"]?.[3], means.pswpout?.[3]], ["yes", "equal"]);
  assert.deepEqual((await cells("Settings that differ", page.locator(".versus")))["readahead.scope"], [
    "global",
    "vma",
  ]);
  await inspect("two");
});

test("a sweep has a slider for each axis", async () => {
  await open("work/sweep");
  await a.getByRole("slider").first().press("End");
  await a.getByRole("slider").last().press("End");
  const [head = [], ...rows] = read("work/sweep/results.csv")
    .trim()
    .split("\n")
    .map((line) => line.split(","));
  const faults = rows.slice(-3).map((row) => Number(row[head.indexOf("pgmajfault")]));
  assert.deepEqual((await cells("Results")).pgmajfault?.slice(1).map(Number), [
    Math.min(...faults),
    Math.max(...faults),
  ]);
  await inspect("sweep");
});

test("a curve, a comparison and a reproduction of version 0.1 open", async () => {
  await open("work/curve");
  assert.deepEqual((await cells("Points"))["0"], ["46.3 ms", "103 ms"]);
  await inspect("curve");
  await open("work/compare");
  assert.equal((await cells("slowest")).vma?.[0], "564 µs");
  assert.equal((await cells("pgmajfault")).vma?.[2], "no");
  await inspect("comparison");
  await open("work/reproduce");
  assert.deepEqual((await cells("1"))["1. vanilla-5.6"]?.slice(0, 2), ["49290", "80640"]);
  assert.match(await a.innerText(), /Righi and Huang/);
  await inspect("reproduction");
});

test("a trace and a file run, a name stays text, and a refusal is shown", async () => {
  await open("work/sort.trace");
  await finished();
  await a.getByLabel("Experiment or results").selectOption(`work/${HOSTILE}.conf`);
  await finished();
  assert.equal(await copied("command"), `faultline run 'work/${HOSTILE}.conf'`);
  assert.equal(await page.locator("img").count(), 0);
  assert.ok(await a.getByText("zswap by process").isVisible());
  await inspect("zswap");
  await a.getByLabel("Experiment or results").selectOption("tebibyte");
  assert.match(await a.locator(".failed").innerText(), /the web UI allows at most/);
});

test("the keyboard reaches the player first, keeps its focus, and passes a row of episodes in one step", async () => {
  await open(`work/${HOSTILE}.conf`);
  await finished();
  const focused = page.locator(":focus");
  for (const key of ["Tab", "Tab", "Tab", "Tab", "PageDown", "Tab", "Tab", "Enter"]) await page.keyboard.press(key);
  assert.match(page.url(), /t\.to=/);
  assert.equal(await focused.getAttribute("aria-label"), "Virtual time");
  const marks = a.locator(".episodes button");
  await marks.first().press("ArrowRight");
  assert.equal(await a.locator(".told").innerText(), await marks.nth(1).getAttribute("aria-label"));
  await page.keyboard.press("Tab");
  assert.match(await a.locator(".told").innerText(), /^p2.rnd/);
});

test("sliders that are moved in quick succession end in the runs of their last values", async () => {
  await visit(`${address}#a.source=mixed&b.source=mixed`);
  for (const panel of [a, b]) {
    await panel.getByRole("slider", { name: "kernel" }).press("End");
    for (let step = 0; step < 20; step++) await page.keyboard.press("ArrowLeft", { delay: panel === a ? 20 : 130 });
  }
  await page.getByText("Both runs have the same settings").waitFor();
  assert.equal(await copied("command"), "faultline run mixed --set kernel=3.6");
});

test("an odd link leaves the player, and a damaged run is named", async () => {
  await visit(`${address}#a.source=&t.to=0&t.at=x`);
  await finished();
  assert.ok(await page.getByRole("region", { name: "Player" }).isVisible());
  mkdirSync(join(folder, "work/damaged"));
  writeFileSync(join(folder, "work/damaged/summary.json"), "{}");
  await open("work/damaged");
  assert.equal(await a.locator(".failed").innerText(), "work/damaged does not contain a valid Faultline run.");
});

test("a run of two million faults is seen while it goes on", async (t) => {
  await open("mixed-large");
  await page.waitForFunction(
    () => document.querySelector(".uplot") && document.body.textContent?.includes("Running ..."),
  );
  t.diagnostic(`${await framesASecond()} frames a second while it runs`);
  await finished();
  await press("Play");
  t.diagnostic(`${await framesASecond()} frames a second while it plays`);
  assert.ok(Number((await cells("Results")).pswpin?.[0]) > 2_000_000);
});
