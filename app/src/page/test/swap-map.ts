/** The tab "Swap map". */

import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { finished, folder, inspect, link, page, press, visit } from "./harness";

const SOURCE = "work/interspersed.conf";
writeFileSync(
  join(folder, SOURCE),
  `kernel = "6.1", order = names, intersperse = 2
devices.d.model = hard-disk
swap.a { device = d, size = 32MiB }
processes.p {
  vmas { heap { pages = 3072, populate = true }, stream { pages = 512, populate = true } }
  tasks.scan { vma = stream, pattern = sequential, accesses = 64 }
}`,
);

const pane = page.getByRole("tabpanel", { name: "Swap map" });
const [whole, enlarged] = [pane.locator("figure").first(), pane.locator("figure").last()];
const legend = () => pane.getByRole("listitem").allInnerTexts();

/** The owners of the first enlarged slots, by the colors of their pixels and of the legend. */
const painted = () =>
  pane.evaluate((it) => {
    const canvas = [...it.querySelectorAll("canvas")].at(-1) as HTMLCanvasElement;
    return [0, 1, 2, 3, 4, 5].map((cell) => {
      const x = ((cell + 0.4) * canvas.width) / 64;
      const color = `rgb(${canvas.getContext("2d")?.getImageData(x, 2, 1, 1).data.slice(0, 3).join(", ")})`;
      const keys = [...it.querySelectorAll(".swatch")];
      return keys.find((key) => getComputedStyle(key).backgroundColor === color)?.parentElement?.textContent;
    });
  });

test("the map of one process is colored by VMA, and its enlarged part shows runs of two pages", async () => {
  await link({ "a.source": SOURCE, "tab.name": "Swap map" });
  await finished();
  assert.equal(await pane.getByRole("button", { pressed: true }).innerText(), "By VMA");
  assert.deepEqual(await legend(), ["p.stream", "p.heap", "several VMAs"]);
  assert.match(await whole.innerText(), /slots 1 to 4,096, 4 per cell/);
  assert.deepEqual(await painted(), ["p.heap", "p.heap", "p.stream", "p.stream", "p.heap", "p.heap"]);
  await inspect("swap-map");

  await whole.locator("canvas").click();
  await finished();
  const caption = await enlarged.innerText();
  assert.match(caption, /slots 1,\d+ to 2,\d+, 1 per cell/);
  assert.deepEqual(await painted(), Array(6).fill("p.heap"));
  await press("By process");
  assert.deepEqual(await legend(), ["p"]);
  await visit(page.url());
  await finished();
  assert.deepEqual([await legend(), await enlarged.innerText()], [["p"], caption]);
  await pane.getByRole("slider", { name: "Enlarged slots" }).press("Home");
  await enlarged.getByText("slots 1 to 1,024").waitFor();
});

test("an odd link shows the map of several processes by process", async () => {
  await link({ "a.source": "trap", "tab.name": "Swap map", "map.by": "x", "map.slot": "-7" });
  await finished();
  assert.equal(await pane.getByRole("button", { pressed: true }).innerText(), "By process");
  assert.match(`${await enlarged.getByRole("img").getAttribute("aria-label")}`, /^[1-9]\d* of 1024 cells/);
  await press("By VMA");
  assert.deepEqual((await legend()).slice(0, 2), ["table", "index"]);
});
