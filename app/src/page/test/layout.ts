/** What must be on the screen together, and the way of the keyboard. */

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  checkout,
  cutMenus,
  finished,
  headline,
  isOnScreen,
  link,
  menu,
  open,
  page,
  press,
  read,
  write,
} from "./harness";

for (const width of [800, 1280]) {
  test(`at ${width} pixels, a setting and the answer are on the screen together`, async () => {
    await page.setViewportSize({ width, height: 800 });
    await open("trap");
    await finished();
    await page.getByRole("slider", { name: "Random tasks" }).fill("2");
    await finished();
    for (const part of [page.getByRole("slider", { name: "Random tasks" }), page.locator(".answer h2")])
      assert.ok(await isOnScreen(part), `${part}`);
    assert.deepEqual(await cutMenus(), []);
  });

  test(`at ${width} pixels, the tour shows what it names`, async () => {
    await page.setViewportSize({ width, height: 800 });
    await link({ view: "tour" });
    await finished();
    for (const named of [page.locator(".fault [aria-current]"), page.getByRole("slider", { name: "Random tasks" })]) {
      await press("Next");
      await finished();
      await named.waitFor();
      for (const part of [named, page.locator(".tour .look")]) assert.ok(await isOnScreen(part), `${part}`);
    }
  });
}

test("the keyboard skips the settings, and reaches Play in a few stops", async () => {
  await open("trap");
  await page.locator(".fault [aria-current]").waitFor();
  await page.getByRole("button", { name: "Skip to the results" }).press("Enter");
  for (let stop = 0; stop < 2; stop++) await page.keyboard.press("Tab");
  assert.equal(await page.evaluate(() => document.activeElement?.textContent), "Play");
  assert.equal(await page.locator("button, a").first().innerText(), "Skip to the results");
});

test("the first stolen window of trap names its cause", async () => {
  await open("trap");
  await page.locator(".fault [aria-current]").waitFor();
  await menu("Task of the fault").selectOption("");
  await menu("Kind of fault").selectOption("stolen");
  await page
    .locator(".fault [aria-current]")
    .getByText(/opened the shared window|that opened this window/)
    .waitFor();
});

test("the hit ratio of the manual's server is a share", async () => {
  write("server.conf", /```hocon server\.conf\n(.*?)```/s.exec(read(`${checkout}/docs/experiments.md`))?.[1] ?? "");
  await open("work/server.conf");
  await finished();
  assert.ok(Number(/hit ratio of ([\d.]+)/.exec(await headline())?.[1]) <= 100);
});
