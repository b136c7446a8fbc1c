import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import type { Summary } from "../api";
import { count, duration } from "../figures";
import {
  cells,
  finished,
  folder,
  framesASecond,
  inspect,
  link,
  open,
  page,
  press,
  read,
  tab,
  typed,
  visit,
} from "./harness";

const SMALL = "work/small-mixed.conf";
writeFileSync(
  join(folder, SMALL),
  `include classpath("io/faultline/config/presets/mixed.conf")
order = names
groups.t.memory-max = 8MiB
processes { p1.vmas.v.pages = 2048, p2.vmas.v.pages = 2048 }`,
);

const timeline = page.getByRole("region", { name: "Timeline" });
const axis = timeline.getByRole("slider", { name: "Time cursor" });
const track = (name: string) => timeline.locator(".track", { has: page.getByRole("heading", { name }) });
const values = (name: string) => track(name).locator(".value").allInnerTexts();
const picture = (name: RegExp) => timeline.getByRole("img", { name });

/** Waits for the finer film, and for the picture of it. */
async function settled(): Promise<void> {
  await finished();
  await page.evaluate(() => new Promise(requestAnimationFrame));
}

async function range(): Promise<{ from: number; to: number; at: number }> {
  await page.evaluate(() => new Promise(requestAnimationFrame));
  const [from = 0, to = 0, at = 0] = await axis.evaluate((it) =>
    [it.ariaValueMin, it.ariaValueMax, it.ariaValueNow].map(Number),
  );
  return { from, to, at };
}

/** A point of a track, at a share of its width. */
async function point(name: RegExp, share: number): Promise<[number, number]> {
  await picture(name).scrollIntoViewIfNeeded();
  const box = await picture(name).boundingBox();
  assert.ok(box);
  return [box.x + share * box.width, box.y + box.height / 2];
}

async function drag(from: number, to: number): Promise<void> {
  await page.mouse.move(...(await point(/^Memory/, from)));
  await page.mouse.down();
  await page.mouse.move(...(await point(/^Memory/, to)));
  await page.mouse.up();
}

function near(actual: number, expected: number, span: number): void {
  assert.ok(Math.abs(actual - expected) < span / 200, `${actual} is not within a few pixels of ${expected}`);
}

test("the timeline has the totals of the command line, and an odd link shows the whole run", async () => {
  typed(`faultline run ${SMALL} --out small-mixed`);
  const summary: Summary = JSON.parse(read("small-mixed/summary.json"));
  const tasks = summary.tasks.map((task) => `${task.process}.${task.name}`);
  const spent = (earner: string, spender: string) => summary.ledger.earnedBySpentBy[earner]?.[spender] ?? 0;
  await link({ "a.source": SMALL, "t.to": "0", "t.at": "x", "tab.name": "Hits" });
  await settled();
  assert.deepEqual(await range(), { from: 0, to: summary.virtualNanos, at: summary.virtualNanos });
  assert.deepEqual(
    await cells("Hits"),
    Object.fromEntries(tasks.map((earner) => [earner, tasks.map((spender) => count(spent(earner, spender)))])),
  );
  const [seq = 0, rnd = 0, taken] = (await values("Hits earned")).map((text) => Number(text.replace(",", "")));
  assert.equal(seq + rnd, summary.vmstat.swap_ra_hit);
  assert.equal(taken, spent("p1.seq", "p2.rnd") + spent("p2.rnd", "p1.seq"));
  for (const [i, { pgmajfault, virtualNanos }] of summary.tasks.entries()) {
    const told = await picture(new RegExp(`^${tasks[i]}:`)).getAttribute("aria-label");
    assert.ok(told?.endsWith(`, ${count(pgmajfault)} major faults, ends at ${duration(virtualNanos)}`), `${told}`);
  }
  const [some] = await values("Pressure");
  assert.ok((await page.locator(".answer").innerText()).includes(`${some}`), `the answer has no pressure of ${some}`);
  assert.equal(await track("zswap").count(), 0);
  assert.equal(await track("Kills").count(), 0);
  assert.equal(await track("Spinning on locks").count(), 0);
  assert.equal(await track("TLB shootdowns").count(), 0);
  assert.ok(((await timeline.boundingBox())?.height ?? 0) < 520);
});

test("the pointer zooms and pans all tracks, a finer film arrives, and the link keeps the range", async () => {
  const { to: end } = await range();
  const all = await cells("Hits");
  const [film] = await Promise.all([page.waitForRequest(/api\/film/), drag(0.5, 0.6)]);
  await settled();
  const { from, to } = await range();
  near(from, 0.5 * end, end);
  near(to, 0.6 * end, end);
  assert.ok(Number(new URL(film.url()).searchParams.get("to")) < 0.7 * end);
  const selected = await cells("Hits");
  assert.notDeepEqual(selected, all);
  await visit(page.url());
  await settled();
  assert.deepEqual(await cells("Hits"), selected);

  await page.keyboard.down("Shift");
  await drag(0.6, 0.4);
  await page.keyboard.up("Shift");
  near((await range()).from, from + 0.2 * (to - from), to - from);
  await page.keyboard.down("Control");
  await page.mouse.wheel(0, -200);
  await page.keyboard.up("Control");
  await page.waitForFunction((span) => {
    const { ariaValueMin, ariaValueMax } = document.querySelector(".timeline .axis") ?? {};
    return Number(ariaValueMax) - Number(ariaValueMin) < 0.6 * span;
  }, to - from);

  // in one microsecond, a task does one thing at a time
  await axis.focus();
  for (let step = 0; step < 40; step++) await page.keyboard.press("w");
  await settled();
  assert.match(await timeline.locator(".lane .value").last().innerText(), /^\S+ 100\s%$/);
  await press("Whole run");
  await settled();
  assert.deepEqual(await cells("Hits"), all);
  await page.waitForURL((url) => !url.hash.includes("t.from"));
});

test("the keyboard moves the cursor and the range, and passes a row of phases in one step", async () => {
  await page.mouse.move(0, 0);
  const { to: end } = await range();
  const means = await values("Memory");
  for (const key of ["Home", "PageDown", "ArrowRight"]) await axis.press(key);
  near((await range()).at, 0.11 * end, end);
  assert.notDeepEqual(await values("Memory"), means);
  for (const key of ["+", "+", "d", "Shift+ArrowRight", "a"]) await axis.press(key);
  near((await range()).from, 0.105 * end, end);
  for (const key of ["0", "Escape"]) await axis.press(key);
  await settled();
  assert.deepEqual(await values("Memory"), means);

  const seq = timeline.locator(".phases");
  assert.equal(await seq.locator(".name").innerText(), "Phases of p1.seq");
  await seq.getByRole("button").first().press("ArrowRight");
  assert.match(await seq.locator(".tip").innerText(), /^p1.seq.* wide .*lost to other tasks: \d+ to p2.rnd/);
  await page.keyboard.press("Tab");
  assert.equal(await page.locator(":focus").innerText(), "Hits earned");
  await seq
    .getByRole("button", { name: / wide / })
    .first()
    .focus();
  await page.keyboard.press("Enter");
  assert.match(page.url(), /t\.from=.*t\.to=/);
  await press("Whole run");
});

test("two fingers zoom, and one finger pans", async () => {
  const { to: end } = await range();
  const session = await page.context().newCDPSession(page);
  const swipe = async (from: number[], to: number[]) => {
    for (const [type, shares] of [
      ["touchStart", from],
      ["touchMove", to],
      ["touchEnd", []],
    ] as const) {
      const points = await Promise.all(shares.map((share) => point(/^Memory/, share)));
      await session.send("Input.dispatchTouchEvent", { type, touchPoints: points.map(([x, y], id) => ({ x, y, id })) });
    }
    return range();
  };
  const pinched = await swipe([0.4, 0.6], [0.4, 0.8]);
  near(pinched.from, 0.2 * end, end);
  near(pinched.to, 0.7 * end, end);
  near((await swipe([0.6], [0.4])).from, 0.3 * end, end);
  await session.detach();
  await press("Whole run");
});

test("one plays, steps through decisions, and follows the fault of a lane", async () => {
  const all = await cells("Hits");
  await press("Play");
  await timeline.locator(".cursor.playing").waitFor();
  await press("Pause");
  assert.notDeepEqual(await cells("Hits"), all);
  const decision = timeline.getByText("gets a window of");
  await press("Next decision");
  const first = await decision.innerText();
  const { at, to: end } = await range();
  await press("Next decision");
  assert.notEqual(await decision.innerText(), first);
  assert.ok((await range()).at > at);

  await page.mouse.click(...(await point(/^p2.rnd:/, 0.25)));
  near((await range()).at, 0.25 * end, end);
  assert.equal(await timeline.locator(".picked .name").innerText(), "p2.rnd");
  await Promise.all([page.waitForRequest(/api\/fault.*p2\.rnd/), press("Follow this fault")]);
  const lane = await point(/^p1.seq:/, 0.25);
  await Promise.all([page.waitForRequest(/api\/fault.*p1\.seq/), page.mouse.dblclick(...lane)]);
});

test("two runs with other tasks and lengths share the tracks, and a kill says who killed whom", async () => {
  await link({ "a.source": SMALL, "b.source": "desktop-and-leak", "tab.name": "Swap map" });
  const kill = timeline.getByRole("button", { name: /the OOM killer killed leak because/ });
  await picture(/^leak.grow in run B:.*killed at/).waitFor();
  await picture(/^p1.seq in run A:.*ends at/).waitFor();
  assert.equal(await kill.innerText(), "OOM killer → leak");
  assert.match(`${await picture(/^Memory/).getAttribute("aria-label")}`, /p1 in run A: .*leak in run B: /);
  const maps = () =>
    page.getByRole("img", { name: /cells are in use/ }).evaluateAll((all) => all.map((map) => map.ariaLabel));
  await settled();
  const atStart = await maps();
  assert.equal(atStart.length, 4);
  for (const key of ["Home", "PageDown"]) await axis.press(key);
  assert.notDeepEqual(await maps(), atStart);
  await kill.click();
  await inspect("timeline-two");
  await tab("Hits");
  assert.deepEqual(Object.keys(await cells("Hits of run A")), ["p1.seq", "p2.rnd"]);
});

test("a run on a RAM disk with contended locks has tracks of spinning and shootdowns, and names the lock", async () => {
  writeFileSync(
    join(folder, "work/contended.conf"),
    `kernel = "4.9", init = none, push-out = false
machine { cpus = 32, memory = 16MiB, cpu.model = server }
devices.d.model = ramdisk
swap.a { device = d, size = 64MiB }
processes.p { copies = 32, vmas.v.pages = 256, tasks.t { vma = v, pattern = sequential, write = true } }`,
  );
  await open("work/contended.conf");
  await settled();
  const note = await track("Spinning on locks").locator(".note").innerText();
  const lock = /^Longest on (\S+)$/.exec(note)?.[1];
  assert.match(`${await picture(/^Spinning on locks/).getAttribute("aria-label")}`, new RegExp(` ${lock}: .*mean`));
  assert.match(`${await values("TLB shootdowns")}`, /^[1-9]/);
  await inspect("timeline-locks");
});

test("a run of two million faults is seen while it goes on", async (t) => {
  await open("mixed-large");
  await picture(/^Memory/).waitFor();
  assert.equal(await page.locator(".run-view").getAttribute("aria-busy"), "true");
  t.diagnostic(`${await framesASecond()} frames a second while it runs`);
  await visit("about:blank");
});

test("a decision is drawn when it was made, although the next sample is at the end of the run", async () => {
  writeFileSync(
    join(folder, "work/one-fault.conf"),
    `kernel = "6.12"
    devices.d.model = nvme
    swap.a { device = d, size = 16MiB }
    processes.p { vmas.v { pages = 1, populate = true }, tasks.a { vma = v, pattern = sequential } }`,
  );
  await open("work/one-fault.conf");
  await settled();
  await page.mouse.click(...(await point(/^Readahead window/, 0.1)));
  await range();
  assert.match((await values("Readahead window")).join(), /^\d+$/);
});

test("memory and pressure come before readahead if the run is short of memory", async () => {
  for (const [source, order] of [
    ["desktop-and-leak", ["Memory", "Pressure", "Readahead"]],
    ["shared-counter", ["Readahead", "Memory", "Pressure"]],
  ] as const) {
    await open(source);
    await settled();
    const names = await timeline.locator("h3").allInnerTexts();
    assert.deepEqual(
      names.flatMap((name) => /^(Memory|Pressure|Readahead)/.exec(name)?.[1] ?? []),
      order,
    );
  }
});

test("tiles and tracks that no run uses are left out, and the diagram of the trap is on the first screen", async () => {
  const tiles = () => page.locator(".numbers dt").allInnerTexts();
  const rows = async () => (await timeline.locator(".counter h3 .term, .phases .name").allInnerTexts()).join();
  await page.setViewportSize({ width: 1280, height: 900 });
  await open("trap");
  await settled();
  assert.deepEqual(await tiles(), ["Elapsed time", "Major faults"]);
  assert.equal(await rows(), "Readahead window,Hits earned");
  for (const part of [".heads", ".culprit"]) {
    const box = await page.locator(`.sequence ${part}`).boundingBox();
    assert.ok(box && box.y > 0 && box.y + box.height <= 900, `${part} is at ${box?.y}`);
  }
  assert.equal(await page.evaluate(() => scrollY), 0);
  await page.setViewportSize({ width: 1280, height: 800 });

  // The scan has phases only if its window changes, as it does next to a single lookup.
  await link({ "a.source": "desktop-and-leak", "b.source": "trap", "b.random": "1" });
  await settled();
  assert.deepEqual(await tiles(), ["Elapsed time", "Major faults", "Memory pressure", "Kills"]);
  assert.match(await rows(), /Memory,Swap,.*Pressure.*Phases of report\.scan/);
});
