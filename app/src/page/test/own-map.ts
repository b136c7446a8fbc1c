/** Maps that are chosen in the page, and served curve files. */

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  back,
  finished,
  focused,
  HOSTILE,
  headline,
  inspect,
  isOnScreen,
  link,
  menu,
  open,
  page,
  press,
  read,
  reloading,
  saved,
  small,
  typed,
  write,
} from "./harness";

const textbox = (name: string) => page.getByRole("textbox", { name, exact: true });
const drawn = () => page.getByRole("button", { name: "Save SVG" }).waitFor();

const READERS = `${small(256)}readahead = cluster
machine.cpus = 4
processes.q { vmas.v.pages = 512, tasks.t { vma = v, pattern = random, background = true } }`;

test("pasted text becomes a map whose file gives the same picture on the command line", async () => {
  await link({ "a.source": "sequential", "side.text": "on" });
  await page.waitForFunction(() => document.querySelector<HTMLTextAreaElement>(".editor textarea")?.value);
  await textbox("Text of the experiment").fill(READERS);
  await reloading(() => press("Draw a map"));
  await menu("Vertical axis").selectOption("key:");
  await textbox("Vertical axis: key").fill("processes.p.vmas.v.pages");
  await textbox("Vertical axis: values").fill(`128,"${HOSTILE}":256`);
  await menu("Seeds").selectOption("3");
  await press("Draw the map");
  await drawn();
  assert.equal(await page.locator(".cell").count(), 10);
  assert.equal(await page.getByRole("link", { name: HOSTILE }).count(), 5);
  for (const width of [800, 1280]) {
    await page.setViewportSize({ width, height: 800 });
    for (const part of [page.getByRole("button", { name: "Draw the map" }), page.locator(".cell").first()])
      assert.ok(await isOnScreen(part), `${part} at ${width}`);
  }
  await inspect("own-map");

  write("../mine.conf", await saved("Save the map's file"));
  typed("faultline curve mine.conf --out mine");
  const svg = await saved("Save SVG");
  assert.equal(svg, read("mine/curve.svg"));
  assert.doesNotMatch(svg, /<img/);
  assert.equal(await saved("Save CSV"), read("mine/curve.csv"));

  const answer = await headline();
  await reloading(() => page.locator('.cell[data-x="3"][data-y="1"]').click());
  await finished();
  assert.match(await page.locator(".of-cell").innerText(), /Run A is “Global” and run B is “Per thread”/);
  await back();
  await drawn();
  await focused(page.locator('.cell[data-x="3"][data-y="1"]'));
  assert.equal(await headline(), answer);
  assert.equal(await textbox("Vertical axis: key").inputValue(), "processes.p.vmas.v.pages");
});

test("the cells fill in, and a map can be stopped and continued", async () => {
  await link({ view: "map", "a.source": "trap" });
  await menu("Seeds").selectOption("50");
  await press("Draw the map");
  const filled = page.locator(".cell").filter({ hasText: /ratio \d/ });
  await filled.first().waitFor();
  await press("Stop");
  assert.match(await headline(), /stopped the map/);
  assert.equal(await page.getByRole("button", { name: "Save SVG" }).count(), 0);
  await inspect("own-map-stopped");
  await press("Continue");
  await page.locator('.answer[aria-busy="true"] progress').waitFor();
  await press("Stop");
});

test("choices that make no map are refused in words", async () => {
  await link({ view: "map", "a.source": "trap" });
  await menu("Vertical axis").selectOption("random");
  await press("Draw the map");
  await page.getByText("Choose three different settings").waitFor();
  await menu("Vertical axis").selectOption("key:");
  await textbox("Vertical axis: key").fill("swapiness");
  await textbox("Vertical axis: values").fill("1,2");
  await press("Draw the map");
  await page.getByText(/unknown key swapiness/).waitFor();
});

test("served curve files are in the menu, and a link to a cell shows the progress of its map", async () => {
  write("readers.conf", READERS);
  const x = 'x { name = pages, keys = [processes.p.vmas.v.pages], values = "64,128" }';
  const lines = 'lines = [{ name = shared }, { name = own, set = ["readahead.scope=task"] }]';
  const y = 'y { name = cluster, keys = [vm.page-cluster], values = "2,3" }';
  write("lines.conf", `curve { experiment = readers.conf, seeds = 2, ${x}, ${lines} }`);
  write("cells.conf", `curve { experiment = readers.conf, seeds = 40, ${x}, ${y}, ${lines} }`);
  await link({ "m.source": "work/cells.conf", "m.cell": "0.1.1" });
  await page.getByRole("progressbar").waitFor();
  await finished();
  await reloading(() => page.getByRole("link", { name: "Back to the map" }).click());
  await drawn();
  await focused(page.locator('.cell[data-x="1"][data-y="1"]'));

  await page.locator('optgroup[label="Curve files"] [value="work/lines.conf"]').waitFor({ state: "attached" });
  await reloading(() => menu("Experiment or results").selectOption("work/lines.conf"));
  await page.getByRole("table", { name: "Points" }).waitFor();
  await open("sequential");
});
