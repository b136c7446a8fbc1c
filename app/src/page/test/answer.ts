/** The headline of a run, and the next steps that it offers. */

import assert from "node:assert/strict";
import { copyFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { checkout, copied, finished, folder, inspect, link, open, page, press, typed } from "./harness";

const menu = page.getByRole("combobox", { name: "Experiment or results" });
const words = (text: string) => text.replace(/\s+/g, " ").trim();

for (const source of ["servers/tar-limit", "contention/sharing-helps"])
  test(`${source} is in the menu, and has the headline of the terminal`, async () => {
    await open(source);
    await finished();
    assert.equal(await menu.locator(`optgroup [value="${source}"]`).count(), 1);
    const lines = await page.locator(".answer :is(h2, .more)").allTextContents();
    // The terminal has the note on a vendor's kernel on standard error.
    const shown = words(lines.filter((line) => !line.includes("is a vendor's kernel")).join(" "));
    assert.equal(shown, words(typed(`faultline run ${source}`)).slice(0, shown.length));
    await inspect(source.replace("/", "-"));
  });

test("the menu has the experiments before the scenarios for advice", async () => {
  await open("trap");
  await finished();
  const groups = await menu.locator("optgroup").evaluateAll((all) => all.map((each) => each.getAttribute("label")));
  assert.equal(groups[groups.indexOf("Presets") + 1], "Rows of suites");
  assert.equal(groups.at(-1), "Scenarios");
});

test("asking for advice on a capture leads to its run, which has the commands", async () => {
  const source = "work/grep.capture";
  copyFileSync(join(checkout, "src-test/src/test/resources/captures/busy/grep-pc0.capture"), join(folder, source));
  await link({ view: "advise", "q.source": source });
  await page.locator(".answer h2", { hasText: "is capped" }).waitFor();
  await finished();
  const [apply, undo] = await page.locator(".capture .command").allTextContents();
  assert.match(`${apply}`, /\nneed_no_small_cgroup \d+\nsysctl -w vm.page-cluster=3\n/);
  assert.match(`${undo}`, /\nsysctl -w vm.page-cluster=0\n/);
  await page.getByText("Threads and tried settings").click();
  await page.locator(".capture table", { hasText: "vm.page-cluster=5" }).waitFor();
  await inspect("capture-advice");
  rmSync(join(folder, source));
});

test("a scattered reader is offered the cure for its kind of memory", async () => {
  // Since 7.3.10, a drive takes free clusters before holes, so the pages would lie in order.
  writeFileSync(
    join(folder, "work/scattered.conf"),
    `kernel = "7.3.8"
    machine { cpus = 4, memory = 32MiB }
    readahead = cluster
    devices.d.model = nvme
    swap.s { device = d, size = 64MiB }
    processes.p.vmas.v.pages = 1024
    processes.p.tasks.scan { vma = v, pattern = sequential }
    used-swap { size = 25MiB, freed = 5MiB }`,
  );
  for (const [source, cure] of [
    ["servers/tar-limit", "Try readahead by file index"],
    ["work/scattered.conf", "Try readahead by address"],
  ] as const) {
    await open(source);
    await finished();
    assert.deepEqual(await page.getByRole("button", { name: /^Try / }).allTextContents(), [cure]);
    await press(cure);
    await page.locator(".answer h2:not(.stale)", { hasText: /less time|as fast/ }).waitFor();
  }
});

test("two kernels lead to a bisect command that works", async () => {
  const source = "work/two kernels.conf";
  writeFileSync(
    join(folder, source),
    'include classpath("io/faultline/config/presets/trap.conf")\nobjects { table.pages = 128, index.pages = 2048 }',
  );
  await link({ "a.source": source, "b.source": source, "b.kernel": "6.12" });
  const command = await page.locator(".bisect .command").innerText();
  assert.equal(command, `faultline bisect '${source}' --good 7.3 --bad 6.12`);
  assert.match(typed(`${command} --seeds 2`), /6\.12/);
  await inspect("bisect");
  await press("Close B");
  assert.equal(await page.locator(".bisect .command").count(), 0);
});

test("an experiment with typos stays in the menu, and shows each error on a line", async () => {
  const source = "work/typos.conf";
  writeFileSync(
    join(folder, source),
    'include classpath("io/faultline/config/presets/trap.conf")\nmachine.cpu-s = 2\nswap.main.sise = 1GiB',
  );
  await open(source);
  await menu.waitFor();
  assert.equal(await menu.locator(`optgroup[label="Files that cannot be opened"] [value="${source}"]`).count(), 1);
  const lines = (await page.locator(".answer .failed").innerText()).split("\n");
  assert.equal(lines.filter((line) => /cpu-s|sise/.test(line)).length, 2);
  await inspect("typos");
  rmSync(join(folder, source));
});

test("the spread of a drive is a setting", async () => {
  await open("trap");
  await page.getByRole("slider", { name: "Latency spread" }).press("Home");
  await page.getByRole("button", { name: /^Undo Latency spread.*Constant/ }).waitFor();
  await finished();
  assert.equal(await copied("command"), "faultline run trap --set devices.nvme0.spread=0");
});
