/** The file comparison.html of compare --out. */

import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { folder, inspect, open, page, read, typed, visit } from "./harness";

const show = (out: string) => visit(pathToFileURL(join(folder, out, "comparison.html")).href);

test("a saved comparison has the terminal's headline, a dot for each seed, and a text that repeats it", async () => {
  const [headline = ""] = typed(
    "faultline compare trap --vary patches.proposed-readahead=false,true --seeds 6 --out work/cure",
  ).split("\n");
  assert.match(headline, /^report.scan is [\d.]+ times as fast/);
  await show("work/cure");
  assert.equal(await page.locator("header p").first().innerText(), headline);
  assert.match(await page.locator("header").innerText(), /Linux 7.3, with swap on nvme/);
  assert.equal(await page.locator(".dots i").count(), 12);
  assert.equal(await page.locator(".two-states:visible").count(), 1);
  await page.getByText(/The thread's own state gives/).waitFor();
  assert.match(`${await page.locator(".task", { hasText: "report.scan" }).first().getAttribute("style")}`, /series-0/);
  await inspect("comparison-cure");

  const [command, base = ""] = await page.locator("#experiments pre").allTextContents();
  writeFileSync(join(folder, "experiment.conf"), base);
  const times = (json: string) => JSON.parse(json).metrics[0].combinations[0].runs;
  assert.deepEqual(times(typed(`${command?.trim()} --format json`)), times(read("work/cure/compare.json")));

  await open("work/cure");
  await page.getByRole("heading", { name: headline }).waitFor();
});

test("a suite with several variants has a chart for each workload, which names the kills", async () => {
  const small = "experiment = trap, set.objects { table.pages = 128, index.pages = 2048 }";
  writeFileSync(
    join(folder, "suite.conf"),
    `workloads = [{ name = shared, ${small} }, { name = private, ${small}, set.readahead.scope = task }]`,
  );
  typed(
    "faultline compare suite.conf --vary devices.nvme0.read-error-rate=0,0.002,0.5 --metric time --metric kills --seeds 3 --out variants",
  );
  await show("variants");
  assert.equal(await page.locator(".seeds").count(), 2);
  assert.equal(await page.locator("#experiments details").count(), 6);
  assert.match(await page.locator(".seeds .gap").last().innerText(), /3 of 3 runs had a kill/);
  await inspect("comparison-suite");
});
