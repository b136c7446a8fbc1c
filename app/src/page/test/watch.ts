/** Sweeps that are not finished: the page follows them, and can be saved. */

import assert from "node:assert/strict";
import { once } from "node:events";
import { existsSync, readdirSync, statSync, writeFileSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import {
  cells,
  finished,
  folder,
  HOSTILE,
  inspect,
  menu,
  open,
  page,
  press,
  read,
  started,
  typed,
  visit,
} from "./harness";

function define(name: string, seeds: number): string {
  writeFileSync(
    join(folder, `${name}.conf`),
    `experiment {
      devices.d.model = nvme, swap.a { device = d, size = 1MiB }
      processes.p { vmas.v { pages = 8, populate = true }, tasks.t { vma = v, pattern = random } }
    }
    axes {
      readahead = [cluster, { name = "</style>${HOSTILE}", value = vma }]
      vm.page-cluster = [0, 2, 3]
      processes.p.vmas.v.pages = [8, 32]
    }
    seeds = ${seeds}`,
  );
  return `${name}.conf`;
}

const progress = page.getByRole("region", { name: "Progress" });
const marked = (title: string) => progress.getByRole("status").getByText(title).waitFor();
const listed = (group: string, source: string) =>
  page.locator(`optgroup[label="${group}"] [value="${source}"]`).waitFor({ state: "attached" });

/** Waits until the results rest on more runs. */
async function grown(): Promise<void> {
  const basis = page.locator(".answer > p").first();
  await basis.filter({ hasNotText: await basis.innerText() }).waitFor();
}

/** Opens the saved copy, and checks that it needs nothing else. */
async function openCopy(): Promise<void> {
  const [download] = await Promise.all([page.waitForEvent("download"), press("Save sweep.html")]);
  const file = join(folder, "sweep.html");
  await download.saveAs(file);
  await page.goto("about:blank");
  const requests: string[] = [];
  const note = (request: { url(): string }) => requests.push(request.url());
  page.on("request", note);
  await page.goto(pathToFileURL(file).href);
  page.off("request", note);
  assert.deepEqual(requests, [page.url()]);
  assert.equal(await page.locator('script, button, select, img:not([src^="data:image/png"])').count(), 0);
  assert.ok((await page.locator("main").textContent())?.includes(HOSTILE));
  assert.equal(
    await page
      .locator(".card")
      .first()
      .evaluate((card) => getComputedStyle(card).borderTopWidth),
    "1px",
  );
  if (process.env.SCREENSHOTS)
    await page.screenshot({ path: `${process.env.SCREENSHOTS}/sweep-copy.png`, fullPage: true });
}

test("the page follows a sweep that starts later, keeps the visitor's place, and says when it stops", async (t) => {
  await open("work/live");
  await page.getByText("does not exist").waitFor();
  const sweep = started("sweep", define("live", 100_000), "--out", "work/live", "--cores", "1");
  t.after(() => sweep.kill("SIGKILL"));
  await marked("Unfinished sweep");
  await progress.getByText(/runs\/(s|min)/).waitFor();
  assert.match(await progress.innerText(), /Time left\s+\d/);
  assert.equal((await cells("Nodes")).local?.[1], "1");

  await page.setViewportSize({ width: 1280, height: 500 });
  await menu("Metric").selectOption("pgmajfault");
  await finished();
  await page.locator('.cell[data-x="1"][data-y="1"]').focus();
  const place = () =>
    page.evaluate(() => document.activeElement?.closest(".cell")?.closest(".card")?.getBoundingClientRect().top ?? NaN);
  await grown();
  assert.ok(await page.locator('.cell[data-x="1"][data-y="1"]:focus').isVisible());
  assert.ok((await place()) < 500 && (await page.evaluate(() => scrollY)) > 0);
  assert.equal(await menu("Metric").inputValue(), "pgmajfault");

  await Promise.all([page.waitForEvent("load"), press("Slices")]);
  await finished();
  const line = page.locator(".u-series", { hasText: "cluster" }).filter({ hasNotText: "page-cluster" }).first();
  await line.locator("th").click();
  const summary = page.getByLabel("Table: pgmajfault by vm.page-cluster");
  await summary.press("Enter");
  await page
    .locator(".chart")
    .first()
    .evaluate((chart) => chart.scrollIntoView());
  const top = async () => (await summary.boundingBox())?.y;
  const before = await top();
  await grown();
  await grown();
  assert.ok(await summary.evaluate((each) => each.matches("[open] > :focus")));
  assert.match((await line.getAttribute("class")) ?? "", /u-off/);
  assert.ok(Math.abs(((await top()) ?? NaN) - (before ?? NaN)) <= 1);

  sweep.kill("SIGKILL");
  await once(sweep, "exit");
  await marked("Stopped sweep");
  assert.doesNotMatch(await progress.innerText(), /runs\/s|local/);
  await inspect("sweep-stopped");
  await openCopy();
  await marked("Stopped sweep");
  assert.match(await page.title(), /^Unfinished sweep work\/live$/);
  assert.equal(await page.getByRole("img", { name: /^pgmajfault by/ }).count(), 2);
});

test("a sweep in parts is listed when it starts, shows its missing cells, and turns into the finished one", async () => {
  await open("work/curve");
  await finished();
  const part = (which: string) => typed(`faultline sweep ${define("halves", 1)} --part ${which} --out work/halves`);
  part("1/2");
  await listed("Unfinished sweeps", "work/halves");
  const files = () =>
    readdirSync(join(folder, "work/halves"), { recursive: true }).map((name) => [
      name,
      statSync(join(folder, "work/halves", `${name}`)).mtimeMs,
    ]);
  const untouched = files();
  await menu("Experiment or results").selectOption("work/halves");
  await marked("Stopped sweep");
  await finished();
  assert.match(await progress.innerText(), /of 12\s+6/);
  const missing = page.getByRole("link", { name: /no seed has finished/ });
  assert.ok((await missing.count()) > 0);
  assert.doesNotMatch(await page.locator(".answer").innerText(), /needs more seeds/);
  await inspect("sweep-unfinished");
  const address = page.url();
  await openCopy();
  assert.match((await page.locator(".map").textContent()) ?? "", /Unfinished sweep: 6 of 12/);
  assert.deepEqual(files(), untouched);

  await visit(address);
  await menu("Metric").selectOption("pswpin");
  await menu("Metric").focus();
  part("2/2");
  await progress.getByText("Merge its parts").waitFor();
  typed("faultline report work/halves");
  await marked("Finished sweep");
  await listed("Saved sweeps", "work/halves");
  assert.equal(await missing.count(), 0);
  assert.doesNotMatch(await page.locator(".cards").first().innerText(), /unfinished|so far/i);
  assert.equal(await page.locator("select:focus").inputValue(), "pswpin");
  assert.equal(JSON.parse(read("work/halves/status.json")).done, 12);
  await openCopy();
  assert.equal(await page.title(), "Saved sweep work/halves");
});

test("figures that the server no longer confirms are marked, until it answers again", async () => {
  typed(`faultline sweep ${define("lost", 2)} --part 1/2 --out work/lost`);
  await open("work/lost");
  await finished();
  await page.route(/api\/progress/, (route) => route.abort());
  await marked("Not up to date");
  assert.equal(await page.locator(".cell").count(), 6);
  await page.unroute(/api\/progress/);
  await marked("Stopped sweep");
});

test("a map keeps the focus when later runs add a metric", async () => {
  typed(`faultline sweep ${define("growing", 2)} --part 1/2 --out work/growing`);
  await open("work/growing");
  await finished();
  await page.locator('.cell[data-x="1"][data-y="1"]').focus();
  await page.route(/api\/(progress|sweep)/, async (route) => {
    const json = await (await route.fetch()).json();
    json.revision = "later";
    json.metrics?.push("added");
    await route.fulfill({ json });
  });
  await menu("Metric").locator("option", { hasText: "added" }).waitFor({ state: "attached" });
  await page.unrouteAll({ behavior: "wait" });
  assert.ok(await page.locator('.cell[data-x="1"][data-y="1"]:focus').isVisible());
});

async function freePort(): Promise<number> {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  await once(server.close(), "close");
  return port;
}

test("the page follows a sweep on a cluster, and shows that a node has left", async (t) => {
  const [first, second] = [`127.0.0.1:${await freePort()}`, `127.0.0.1:${await freePort()}`];
  const node = (address: string, ...more: string[]) => started("node", "--listen", address, "--cores", "1", ...more);
  const nodes = [node(first)];
  t.after(() => {
    for (const each of nodes) each.kill("SIGKILL");
  });
  while (!existsSync(join(folder, "config/faultline/cluster.key"))) await page.waitForTimeout(200);
  nodes.push(node(second, "--join", first));
  nodes.push(started("sweep", define("shared", 20_000), "--join", first, "--out", "work/shared"));
  page.setDefaultTimeout(120_000);
  t.after(() => page.setDefaultTimeout(40_000));
  await open("work/shared");
  await marked("Unfinished sweep");
  const row = (address: string) => progress.getByRole("row").filter({ hasText: address });
  for (const address of [first, second]) await row(address).getByText("working").waitFor();
  await page.locator(".cell").first().waitFor();
  await grown();

  nodes[1]?.kill();
  await row(second).getByText("left").waitFor();
  await grown();
});
