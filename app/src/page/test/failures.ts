/** Requests that fail. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { finished, headline, menu, open, page, press, typed, write } from "./harness";

async function failing(route: RegExp, action: () => Promise<unknown>): Promise<void> {
  await page.route(route, (request) => request.abort());
  await action();
  await page.getByRole("button", { name: "Try again" }).first().waitFor();
  await page.unroute(route);
}

test("after a failed run the settings stay, and it can be tried again", async () => {
  await open("trap");
  await finished();
  await failing(/api\/(run|settings)/, () => menu("Readahead state").selectOption("task"));
  assert.equal(await menu("Readahead state").inputValue(), "task");
  await press("Try again");
  await page.getByRole("button", { name: /Undo Readahead state/ }).waitFor();
  await finished();
  assert.doesNotMatch(await headline(), /could not/);
  assert.equal(await page.getByRole("button", { name: "Try again" }).count(), 0);
});

for (const [route, source, result] of [
  ["catalogue", "sequential", ".timeline .lane"],
  ["settings", "sequential", ".setting"],
  ["faults", "trap", ".fault [aria-current]"],
  ["work", "work/curve", ".chart"],
] as const)
  test(`a failed request for the ${route} can be tried again`, async () => {
    await failing(new RegExp(`api/${route}`), () => open(source));
    await press("Try again");
    await page.locator(result).first().waitFor();
  });

test("a finished sweep says that the server has stopped, until it answers again", async () => {
  write("../ended.conf", "experiment = trap\naxes { objects.table.pages = [64, 128] }\nseeds = 2");
  typed("faultline sweep ended.conf --out work/ended");
  await open("work/ended");
  await finished();
  await page.route(/api\//, (request) => request.abort());
  const notice = page.getByRole("status").getByText("The server is not responding");
  await notice.waitFor();
  await page.unroute(/api\//);
  await notice.waitFor({ state: "detached" });
});
