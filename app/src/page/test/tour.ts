/** The guided tour: its steps, and that what it says is true of the runs. */

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Finished, Parameters } from "../api";
import { count } from "../figures";
import { type Details, facts, reading, STEPS } from "../tour/steps";
import { address, finished, inspect, link, page, press } from "./harness";

const known = new Map<string, Finished>();

async function run(parameters: Parameters): Promise<Finished> {
  const query = `${new URLSearchParams(parameters)}`;
  if (!known.has(query)) {
    const events = await (await fetch(`${address}api/run?${query}`)).text();
    known.set(query, JSON.parse(/^event: done\ndata: (.*)$/m.exec(events)?.[1] ?? "null"));
  }
  return known.get(query) as Finished;
}

const factsOf = async (parameters: Parameters = {}) => facts((await run(parameters)).summary as unknown as Details);

test("each claim of the tour holds in its runs", async () => {
  const alone = await factsOf(STEPS[0]?.a);
  assert.ok(alone.readerFull > 0.99 && alone.readerFaults < alone.pagesRead / 7);

  const shared = await factsOf(STEPS[1]?.b);
  assert.ok(shared.neighborWide > 0.2 && shared.readerFull > 0.9);

  const { summary } = await run(STEPS[2]?.a ?? {});
  assert.deepEqual(await factsOf(STEPS[2]?.a), shared);
  assert.equal(shared.taken, summary.ledger.earnedBySpentBy["p1.seq"]?.["p2.rnd"]);
  assert.ok(shared.taken > 0 && shared.neighborWasted > shared.neighborAhead / 2);

  const perVma = await factsOf(STEPS[3]?.b);
  assert.ok(perVma.taken === 0 && perVma.neighborWide < 0.01 && perVma.readerFull > 0.99);
  assert.ok(perVma.wasted < shared.wasted / 100);
  assert.ok(perVma.majorFaults > shared.majorFaults && perVma.readerFaults <= shared.readerFaults);

  const mixedUp = await factsOf(STEPS[4]?.b);
  assert.ok(mixedUp.readerFaults > 2 * perVma.readerFaults && mixedUp.wasted > 100 * perVma.wasted);
  const byAddress = await factsOf({ ...STEPS[4]?.b, placement: "addresses" });
  assert.ok(byAddress.readerFaults < 1.01 * perVma.readerFaults);
  const elapsed = async (parameters = {}) => (await run(parameters)).headline.elapsedNanos;
  assert.ok((await elapsed({ ...STEPS[4]?.b, placement: "addresses" })) > 1.1 * (await elapsed(STEPS[4]?.a)));
});

test("the tour opens at the step of a link, and can be followed, changed and left", async () => {
  const tour = page.getByRole("region", { name: "Guided tour" });
  await link({ view: "tour", "tour.step": "4" });
  await finished();
  const step = STEPS[3];
  const story = step?.tell(reading(await run(step.a)), reading(await run(step.b ?? {})));
  assert.equal(await tour.locator(".story").textContent(), story);
  assert.ok(story?.includes(count((await factsOf(step?.a)).wasted)));
  assert.equal(await page.getByRole("tab", { selected: true }).textContent(), "Hits");
  const track = await page.locator(".rest canvas").first().boundingBox();
  assert.ok(track && track.y + track.height <= 800, "the first track is on the first screen");
  await inspect("tour");

  await press("Next");
  assert.match(page.url(), /tour\.step=5/);
  assert.match(page.url(), /b\.layout=parallel/);
  await page.getByRole("combobox", { name: "Placement" }).selectOption("addresses");
  await tour.getByText("You have changed the settings of this step.").waitFor();
  await press("Restore this step");
  await tour.getByText("Dickins answered").waitFor();

  await press("Step 2 of 5: A random neighbor");
  await press("Back");
  await tour.getByRole("heading", { name: "A sequential reader alone" }).waitFor();
  assert.equal(await page.evaluate(() => document.activeElement?.textContent), "Next");
  await press("Leave");
  await tour.waitFor({ state: "detached" });
  await finished();
  assert.match(page.url(), /a\.source=mixed&a\.random=0/);
  assert.doesNotMatch(page.url(), /tour/);
});
