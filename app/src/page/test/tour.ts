/** The guided tour: its steps, and that what it says is true of the runs. */

import assert from "node:assert/strict";
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import type { Finished, Parameters } from "../api";
import type { Batch } from "../fault/faults";
import { count, sum } from "../figures";
import { CONCLUSION, type Details, facts, STEPS } from "../tour/steps";
import * as trap from "../tour/trap";
import { address, authorization, finished, folder, inspect, link, page, press } from "./harness";

const SEEDS = 30;
const TRAP_SEEDS = 10;
const tour = page.getByRole("region", { name: "Guided tour" });

async function run<T = Finished>(parameters: Parameters = {}, job = "run"): Promise<T> {
  const response = await fetch(`${address}api/${job}?${new URLSearchParams(parameters)}`, {
    headers: { authorization },
  });
  const events = await response.text();
  return JSON.parse(/^event: done\ndata: (.*)$/m.exec(events)?.[1] ?? events);
}

/** Checks two seeds at a time, because a run uses only one CPU. */
async function eachSeed(seeds: number, check: (seed: number) => Promise<void>): Promise<void> {
  await Promise.all(
    [1, 2].map(async (first) => {
      for (let seed = first; seed <= seeds; seed += 2) await check(seed);
    }),
  );
}

/** What the claims are about, for one of the tour's runs with another seed. */
async function measure(parameters: Parameters, seed: number) {
  const source = `work/seeds/${seed}.conf`;
  const preset = `io/faultline/config/presets/${parameters.source}.conf`;
  writeFileSync(join(folder, source), `include required(classpath("${preset}"))\nseed = ${seed}`);
  const { summary } = await run({ ...parameters, source });
  const [readerTime = 0, neighborTime = 0] = summary.tasks.map((task) => task.virtualNanos ?? Number.NaN);
  return {
    ...facts(summary as unknown as Details),
    readerTime,
    neighborTime,
    fromReader: summary.ledger.earnedBySpentBy["p1.seq"]?.["p2.rnd"],
    crossTalk: summary.ledger.crossTalk,
    adjacency: (summary as unknown as { placement: { adjacency: number } }).placement.adjacency,
    hash: summary.eventHash,
  };
}

test(`each claim of the tour holds for each of ${SEEDS} seeds`, async () => {
  mkdirSync(join(folder, "work/seeds"));
  const hashes = new Set();
  await eachSeed(SEEDS, async (seed) => {
    const known = new Map<Parameters, Awaited<ReturnType<typeof measure>>>();
    for (const own of new Set(STEPS.flatMap(({ a, b }) => (b ? [a, b] : [a]))))
      known.set(own, await measure(own, seed));
    const runsOf = (step: number) => {
      const { a = {}, b = a } = STEPS[step - 1] ?? {};
      const [one, other] = [known.get(a), known.get(b)];
      assert.ok(one && other);
      const holds = (claim: string, fact: boolean) =>
        assert.ok(fact, `step ${step}, seed ${seed}: ${claim}\n${JSON.stringify([one, other])}`);
      return { a: one, b: other, holds };
    };
    {
      const { a, holds } = runsOf(1);
      holds("the window stays at 8 pages", a.readerFull > 0.98);
      holds("few pages need a major fault", a.readerFaults < a.pagesRead / 7);
    }
    {
      const { a, b, holds } = runsOf(2);
      holds("the neighbor's window keeps rising", b.neighborWide > 0.5);
      holds("the reader's window keeps falling", b.readerFull < 0.7);
      holds("the reader takes more major faults", b.readerFaults > 1.3 * a.readerFaults);
      holds("the reader is slower", b.readerTime > 1.1 * a.readerTime);
      hashes.add(b.hash);
    }
    {
      const { a, holds } = runsOf(3);
      holds("the neighbor spends the reader's hits", a.taken > 500 && a.taken === a.fromReader);
      holds("it seldom uses what it reads ahead", a.neighborWasted > 0.8 * a.neighborAhead);
    }
    {
      const { a, b, holds } = runsOf(4);
      holds("neither task spends the other's hits", b.crossTalk === 0);
      holds("the windows are 1 and 8 pages", b.neighborWide < 0.02 && b.readerFull > 0.98);
      holds("unused readahead falls", b.wasted < a.wasted / 20);
      holds("the reader takes fewer major faults", b.readerFaults < 0.75 * a.readerFaults);
      holds("both finish sooner", b.readerTime < 0.95 * a.readerTime && b.neighborTime < 0.95 * a.neighborTime);
    }
    {
      const { a, b, holds } = runsOf(5);
      holds("the pages are mixed on swap", a.adjacency > 0.99 && b.adjacency < 0.99);
      holds("the reader takes more major faults", b.readerFaults > 1.3 * a.readerFaults);
      holds("more pages are read in vain", b.wasted > 3 * a.wasted);
      holds("the reader is slower", b.readerTime > 1.1 * a.readerTime);
    }
    {
      const { a, b, holds } = runsOf(6);
      holds("the reader's window is back at 8 pages", a.readerFull < 0.9 && b.readerFull > 0.98);
      holds("the reader takes fewer major faults", b.readerFaults < 0.75 * a.readerFaults);
      holds("unused readahead falls", b.wasted < a.wasted / 3);
      holds("the reader is faster", b.readerTime < 0.95 * a.readerTime);
    }
  });
  assert.equal(hashes.size, SEEDS, "each seed gives another run");
  rmSync(join(folder, "work/seeds"), { recursive: true });
});

test("each comparison of the tour has a significant headline, and what a step points at is on the first screen", async () => {
  const headlines = [
    (await run(STEPS[0]?.a)).headlineSentences[0],
    /^In run B \(Random tasks: 1\), p1\.seq takes [\d.]+\s(% more time|times as long)\.$/,
    (await run(STEPS[2]?.a)).headlineSentences[0],
    /^Run B \(Readahead state: Per VMA\) takes [\d.]+\s% less time\.$/,
    /^In run B \(Swap layout: Interleaved\), p1\.seq takes [\d.]+\s(% more time|times as long)/,
    /^In run B \(Placement: Addresses\), p1\.seq (takes [\d.]+\s% less time|is [\d.]+ times as fast)/,
  ];
  await link({ view: "tour", "tour.name": "2012" });
  for (const [i, { pane, title }] of STEPS.entries()) {
    await tour.getByRole("heading", { name: title }).waitFor();
    await page.locator(".answer h2:not(.stale)", { hasText: headlines[i] }).waitFor();
    await finished();
    const pointedAt = pane
      ? page.getByRole("tabpanel", { name: pane })
      : page.getByRole("img", { name: /^Readahead window/ });
    const box = await pointedAt.boundingBox();
    assert.ok(box && box.y + Math.min(box.height, 150) <= 800, `step ${i + 1} points at ${box?.y}`);
    if (pane === "Swap map") assert.match(await pointedAt.innerText(), /^At 0\b/);
    if (pane) await inspect(`tour-${i + 1}`);
    await press(i < STEPS.length - 1 ? "Next" : "Finish");
  }
  await tour.getByText(CONCLUSION.story).waitFor();
  assert.equal(await page.locator(":focus").innerText(), "Change this machine yourself");
  await inspect("tour-end");
});

test("the tour opens at the step of a link, keeps its text when a setting changes, and can be left", async () => {
  await link({ view: "tour", "tour.step": "4" });
  await finished();
  const step = STEPS[3];
  const [a, b] = [await run(step?.a), await run(step?.b)];
  const story = step?.tell(a, b);
  assert.equal(await tour.locator(".story").textContent(), story);
  assert.ok(story?.includes(count(facts(a.summary as unknown as Details).wasted)));

  await page.getByRole("combobox", { name: "Swap layout" }).selectOption("parallel");
  for (const again of [false, true]) {
    if (again) await page.reload();
    await tour.getByText("You have changed the settings.").waitFor();
    await finished();
    assert.equal(await tour.locator(".story").textContent(), story);
  }
  await press("Restore this step");
  assert.doesNotMatch(page.url(), /layout/);

  await press("Step 2 of 6: A random neighbor");
  await press("Back");
  await tour.getByRole("heading", { name: "A sequential reader alone" }).waitFor();
  assert.equal(await page.evaluate(() => document.activeElement?.textContent), "Next");
  await press("Leave");
  await tour.waitFor({ state: "detached" });
  await finished();
  assert.match(page.url(), /a\.source=shared-counter&a\.random=0/);
  assert.doesNotMatch(page.url(), /tour/);
});

test(`each claim about the trap holds over ${TRAP_SEEDS} seeds`, async () => {
  const escaping: number[] = [];
  await eachSeed(TRAP_SEEDS, async (seed) => {
    const [first, cause, single, cure, limit] = trap.STEPS;
    const holds = (claim: string, fact: boolean) => assert.ok(fact, `seed ${seed}: ${claim}`);
    const measured = async (parameters?: Parameters) => {
      const result = await run({ ...parameters, seed: `${seed}` });
      const { summary } = result;
      const task = trap.foreground(result);
      assert.ok(task?.virtualNanos);
      const { tasks, ledger } = summary as unknown as Details;
      const windows = tasks[summary.tasks.indexOf(task)]?.windows ?? {};
      return {
        time: task.virtualNanos,
        share: (pages: number) => (windows[pages] ?? 0) / sum(Object.values(windows)),
        collapses: summary.collapse?.timeline ?? [],
        wasted: ledger.rows.find(({ name }) => name === `${task.process}.${task.name}`)?.wastedReadahead ?? 0,
      };
    };
    const trapped = await measured(first?.a);
    const escapes = trapped.share(1) <= 0.7;
    if (escapes) escaping.push(seed);
    const gain = escapes ? 1 : 2;
    for (const freed of [await measured(first?.b), await measured(cure?.b)]) {
      holds("the scan is faster, and twice as fast as a trapped one", trapped.time > gain * freed.time);
      holds("its window opens without a collapse", freed.share(8) > 0.9 && freed.collapses.length === 0);
    }
    const besideOne = await measured(single?.b);
    holds("the same holds next to one lookup", trapped.time > gain * besideOne.time);
    holds("its window opens", besideOne.share(8) > 0.4);
    const start = { "fault.kind": "lost", "fault.at": `${trapped.collapses[0]?.fromNanos}` };
    const { faults, wanted } = await run<Batch>({ ...cause?.a, seed: `${seed}`, ...start }, "faults");
    assert.match(`${faults[wanted]?.diagram.cause?.sentence}`, /^backend\.\S+ overwrote the position/);
    const [base, patched] = [await measured(limit?.a), await measured(limit?.b)];
    holds("the short lookup is slower", patched.time > 1.05 * base.time);
    holds("it borrows wide windows in vain", patched.share(1) < 0.5 && patched.wasted > base.wasted);
  });
  assert.ok(escaping.length <= 1 && !escaping.includes(1), `the scan escapes early with the seeds ${escaping}`);
});

test("the tour goes from the trap to its cause, its cure and the limits of the cure", async () => {
  const headlines = [
    /Per thread.* (less time|as fast)/,
    /report\.scan/,
    /Random tasks: 1.* (less time|as fast)/,
    /proposed-readahead: on.* (less time|as fast)/,
    /proposed-readahead: on.* (more time|as long)/,
  ];
  await link({ view: "tour" });
  for (const [i, { title, pane }] of trap.STEPS.entries()) {
    await tour.getByRole("heading", { name: title }).waitFor();
    await page.locator(".answer h2:not(.stale)", { hasText: headlines[i] }).waitFor();
    if (pane) await page.locator(".shown:not([inert]) .culprit").waitFor();
    if (i === 2) await inspect("tour-one-lookup");
    await press(i < trap.STEPS.length - 1 ? "Next" : "Finish");
  }
  await tour.getByRole("link", { name: "Follow the argument of 2012" }).waitFor();
});
