/** Maps of curves and sweeps, and the runs behind their cells. */

import assert from "node:assert/strict";
import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import {
  cells,
  copied,
  cutMenus,
  finished,
  folder,
  HOSTILE,
  headline,
  inspect,
  link,
  menu,
  open,
  page,
  press,
  read,
  reloading,
  saved,
  tab,
  typed,
  visit,
} from "./harness";

const SERVICE = `
kernel = "7.3"
readahead = cluster
machine.cpus = 5
devices.d { model = nvme, spread = 1 }
swap.s { device = d, size = 32MiB }
processes.p.vmas.stream { pages = 256, populate = true }
processes.p.vmas.heap { pages = 3072, populate = true }
processes.p.vmas.a { pages = 256, populate = true }
processes.p.vmas.b { pages = 256, populate = true }
processes.p.vmas.c { pages = 256, populate = true }
processes.p.vmas.d { pages = 256, populate = true }
processes.p.vmas.e { pages = 256, populate = true }
processes.p.vmas.f { pages = 256, populate = true }
processes.p.tasks.scan { vma = stream, pattern = sequential, think = 5us, start = 1ms }
processes.p.tasks.rnd { vma = heap, pattern = random, copies = 4, think = 10us, background = true }`;

const SWEEP = `
experiment = service.conf
axes {
  readahead = [cluster, { name = "${HOSTILE}", value = { algorithm = hits, scope = task, placement = slots } }]
  intersperse = [1, 64]
  processes.p.tasks.rnd.copies = [2, 4]
  processes.p.tasks.rnd.think = [{ name = busy, value = 10us }, { name = calm, value = 200us }]
}
seeds = 3
metrics = [slowest, pgmajfault]`;

const cell = (panel: number, x: number, y: number) =>
  page.locator(`.cell[data-panel="${panel}"][data-x="${x}"][data-y="${y}"]`);
const message = () => page.locator(".fault .detail h4").innerText();

/** Waits for both runs and their diagram, and returns what the page says about it. */
async function explained(): Promise<string> {
  await page.locator(".fault [aria-current]").waitFor();
  return page.locator(".of-cell h2").innerText();
}

test("the map of a curve has the command's answer and files, and a cell opens at the message of its cause", async () => {
  writeFileSync(join(folder, "service.conf"), SERVICE);
  typed(
    "faultline curve service.conf --x processes.p.tasks.rnd.copies=2,4 --y intersperse=1,64 --line global:readahead=cluster --line own:readahead.scope=task --line vma:readahead=vma --seeds 6 --out work/map",
  );
  rmSync(join(folder, "service.conf"));
  const { map } = JSON.parse(read("work/map/curve.json"));
  await open("work/map");
  assert.equal(await headline(), map.answer.join(" "));
  assert.equal(await page.locator('optgroup[label="Maps"] [value="work/map"]').count(), 1);
  assert.equal(await saved("Save CSV"), read("work/map/curve.csv"));
  assert.equal(await saved("Save SVG"), read("work/map/curve.svg"));
  await cell(1, 0, 0).hover();
  assert.match(await page.locator(".readout").innerText(), /scattered pages/);
  await cell(0, 0, 0).focus();
  await page.keyboard.press("ArrowUp");
  await page.keyboard.press("ArrowRight");
  assert.match(await page.locator(".readout").innerText(), /overwritten position/);
  await inspect("map");

  await cell(0, 1, 1).press("Enter");
  const sentence = await explained();
  assert.match(sentence, /^Run A: p\.rnd-\d overwrote the position/);
  assert.match(await message(), /^ChooseWindow/);
  assert.ok((await page.locator(".of-cell").innerText()).includes(`seed ${map.panels[0].cells[3].typicalSeed}.`));
  assert.ok((await page.locator(".fault [aria-current]").innerText()).includes(sentence.replace("Run A: ", "")));
  assert.equal(await page.locator(".source [aria-pressed=true]").innerText(), "Run A");
  await inspect("cell");
  await press("Copy link to this view");
  await page.getByText("Copied the link.").waitFor();
  const copy = await page.evaluate(() => navigator.clipboard.readText());

  await page.goBack();
  await page.locator('.cell[data-panel="0"][data-x="1"][data-y="1"]:focus').waitFor();
  await cell(1, 0, 0).click();
  assert.match(await explained(), /^Run A: p\.scan .* on swap/);
  assert.match(await message(), /^ReadWindow/);

  await visit(copy);
  assert.equal(await explained(), sentence);
  assert.match(await message(), /^ChooseWindow/);
  const command = await copied("command");
  const file = command.split(" ")[2] ?? "";
  assert.match(file, /^cell-global-\w{4}\.conf$/);
  writeFileSync(join(folder, file), await saved(`Save ${file}`));
  assert.match(typed(command), /p\.scan/);
  await press("Close B");
  assert.ok(await page.locator(".of-cell h2").isHidden());
  await finished();
});

test("a sweep opens as a map whose choices stay in the link, and keeps its slices", async () => {
  writeFileSync(join(folder, "service.conf"), SERVICE);
  writeFileSync(join(folder, "grid.conf"), SWEEP);
  typed("faultline sweep grid.conf --out work/grid");
  await open("work/grid");
  await finished();
  assert.equal(await page.locator(".cell").count(), 8);
  assert.equal(await menu("Compare along").inputValue(), "readahead");
  assert.equal(await menu("Vertical axis").inputValue(), "intersperse");
  assert.ok((await page.locator(".map").textContent())?.includes(HOSTILE));
  await inspect("sweep-map");

  await menu("Vertical axis").selectOption("processes.p.tasks.rnd.think");
  await menu("Horizontal axis").selectOption("processes.p.tasks.rnd.think");
  await menu("Baseline").selectOption(HOSTILE);
  await menu("Metric").selectOption("pgmajfault");
  await finished();
  await visit(page.url());
  assert.equal(await menu("Vertical axis").inputValue(), "processes.p.tasks.rnd.copies");
  const report = typed(
    `faultline report work/grid --map think,copies --along 'readahead=${HOSTILE}' --metric pgmajfault --format csv`,
  );
  await finished();
  assert.equal(await saved("Save CSV"), report);

  await cell(1, 1, 0).click();
  assert.match(await explained(), /This is a typical major fault of p\.scan/);
  assert.equal(await menu("Kind of fault").inputValue(), "major");
  assert.match(await copied("experiment"), /intersperse = 64/);
  await page.getByRole("link", { name: "Back to the map" }).click();
  assert.equal(await menu("Metric").inputValue(), "pgmajfault");
  await press("Slices");
  await page.getByRole("figure", { name: "pgmajfault by intersperse" }).waitFor();
  assert.equal(await menu("processes.p.tasks.rnd.think").inputValue(), "busy");
});

test("a cell that the map lacks is refused with a way back", async () => {
  await link({ "m.source": "work/curve", "m.cell": "0.0.0" });
  await page.getByRole("alert").getByText("contains no map").waitFor();
  await page.getByRole("link", { name: "Back to the map" }).waitFor();
});

const causes = (pages: string, seeds: number, metrics = "") => `
experiment = trap
axes {
  readahead.scope = [global, { name = "own ${HOSTILE}", value = task }]
  processes.backend.tasks.more.copies = [1, 3]
  objects.table.pages = [${pages}]
}
seeds = ${seeds}
${metrics}`;

function sweep(name: string, text: string): void {
  writeFileSync(join(folder, `${name}.conf`), text);
  typed(`faultline sweep ${name}.conf --out work/${name}`);
}

const trapped = () => page.getByRole("link", { name: /more 3, .*pages 1024|pages 1024, .*more 3/ });

test("a cell names the cause that run names, also if the sweep has kept no causes", async () => {
  for (const [name, metrics] of [
    ["with-causes", 'metrics = [slowest, "causes.*"]'],
    ["grown", ""],
  ] as const) {
    sweep(name, causes("256, 1024", 5, metrics));
    await open(`work/${name}`);
    await trapped().click();
    assert.match(await explained(), /overwrote the position/);
    assert.match(await page.locator(".of-cell").innerText(), /overwritten position/);
    assert.equal(await menu("Kind of fault").inputValue(), "lost");
  }
});

test("a link to a cell keeps its meaning when the sweep gets more values and seeds", async () => {
  await open("work/grown");
  await trapped().click();
  const sentence = await explained();
  const address = page.url();
  await page.goto("about:blank");
  sweep("grown", causes("128, 256, 1024", 6));

  await visit(address);
  assert.equal(await explained(), sentence);
  assert.ok(await page.locator(".of-cell h2").isVisible());
  await reloading(() => page.getByRole("link", { name: "Back to the map" }).click());
  await trapped().and(page.locator(":focus")).waitFor();
  assert.equal(await page.locator(".cell").count(), 6);
});

test("the comparison that is saved from a cell names its sides, as text", async () => {
  await open("work/grown");
  await trapped().click();
  await finished();
  await tab("A against B");
  await cells("Means of five seeds");
  const html = await saved("Save comparison.html");
  await page.goto("about:blank");
  const text = await page.evaluate((file) => {
    const { body, images } = new DOMParser().parseFromString(file, "text/html");
    return images.length > 0 ? "" : body.textContent;
  }, html);

  assert.ok(text.includes("A (global)") && text.includes(`B (own ${HOSTILE})`), text);
  assert.match(text, /readahead\S*scope/);
  assert.match(text, /A: faultline run cell-global-\w{4}\.conf\s+B: faultline run cell-own-/);
});

test("a sweep that is saved while its map is redrawn has the map of its metric", async () => {
  await open("work/grown");
  await finished();
  let answer = () => {};
  const allowed = new Promise<void>((allow) => {
    answer = allow;
  });
  await page.route(/api\/map/, (route) => allowed.then(() => route.continue()));
  await menu("Metric").selectOption("pswpin");
  const download = page.waitForEvent("download");
  await press("Save sweep.html");
  answer();
  const html = read(await (await download).path());
  await page.unrouteAll({ behavior: "wait" });

  assert.match(html, /<b>pswpin<\/b>/);
  assert.ok(html.includes(`<title>${await page.locator(".map svg > title").textContent()}</title>`));
  assert.doesNotMatch(html, /Drawing the map|slowest task by/);
});

test("the legend explains its marks, and the menus show their whole keys", async () => {
  await open("work/grid");
  await finished();
  assert.match((await page.locator(".map .legend").textContent()) ?? "", /(boundary|undecided): \w+/);
  for (const width of [800, 1280]) {
    await page.setViewportSize({ width, height: 800 });
    assert.deepEqual(await cutMenus(), []);
  }
});

test("a sweep with two axes says what a map needs", async () => {
  sweep("flat", "experiment = trap\naxes { objects.table.pages = [64, 128], vm.page-cluster = [0, 3] }\nseeds = 2");
  await open("work/flat");
  await page.getByText("A map needs a third").waitFor();
});
