/** Back, Forward and reloads. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { back, finished, forward, headline, link, menu, open, page, press, reloading } from "./harness";

const random = page.getByRole("slider", { name: "Random tasks" });

async function shown(): Promise<string[]> {
  await finished();
  const menus = [menu("Experiment or results"), menu("Readahead state")];
  return [...(await Promise.all(menus.map((each) => each.inputValue()))), await headline()];
}

test("Back and Forward move through settings and experiments", async () => {
  await open("trap");
  const steps = [await shown()];
  await menu("Readahead state").selectOption("task");
  steps.push(await shown());
  await random.fill("0");
  steps.push(await shown());
  await menu("Experiment or results").selectOption("sequential");
  await page.getByRole("heading", { name: steps[2]?.[2] }).waitFor({ state: "detached" });
  steps.push(await shown());
  assert.equal(new Set(steps.map((step) => step[2])).size, 4);

  for (const step of steps.slice(0, -1).reverse()) {
    await back();
    assert.deepEqual(await shown(), step);
  }
  for (const step of steps.slice(1)) {
    await forward();
    assert.deepEqual(await shown(), step);
  }
});

test("Back and Forward move through the steps of a tour and its end", async () => {
  const title = () => page.locator(".tour h2").innerText();
  await link({ view: "tour", "tour.step": "4", "tour.name": "trap" });
  await finished();
  await press("Next");
  await press("Finish");
  await back();
  assert.equal(await title(), "The limits of the cure");
  await back();
  assert.equal(await title(), "The cure");
  assert.equal(await menu("Experiment or results").inputValue(), "trap");
  await forward();
  await forward();
  assert.equal(await title(), "What you have seen");
});

test("a reload keeps the run whose settings are shown, and Back closes run B", async () => {
  await open("sequential");
  await finished();
  await press("Compare with a second run");
  await press("Run A");
  await reloading(() => page.reload());
  assert.equal(await page.locator(".source [aria-pressed=true]").innerText(), "Run A");
  await back();
  await page.getByRole("button", { name: "Compare with a second run" }).waitFor();
});

test("a link can ask for no random task", async () => {
  await link({ "a.source": "trap", "a.random": "0" });
  await finished();
  assert.equal(await random.getAttribute("aria-valuetext"), "0");
  assert.deepEqual(await page.locator(".lane .name").allInnerTexts(), ["report.scan"]);
});
