/** Play, with the diagram of messages. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { finished, link, page, press, tab, visit } from "./harness";

const pane = page.locator(".fault");
const axis = page.getByRole("slider", { name: "Time cursor" });
const inLink = (key: string) => new URLSearchParams(new URL(page.url()).hash.slice(1)).get(key);
const paused = () => pane.getByRole("button", { name: "Play" }).waitFor();

async function start(state: Record<string, string> = {}): Promise<void> {
  await link({ "a.source": "trap", ...state });
  await finished();
  await pane.locator("[aria-current]").waitFor();
  await pane.getByLabel("Speed").selectOption("4");
}

async function cursor(): Promise<number> {
  await page.evaluate(() => new Promise(requestAnimationFrame));
  return Number(await axis.getAttribute("aria-valuenow"));
}

/** The time of the selected message, which its details give to the nanosecond. */
async function messageNanos(): Promise<number> {
  const text = await pane.locator("dl div", { hasText: /^time/ }).locator("dd").innerText();
  assert.match(text, / ms$/);
  return Math.round(1e6 * Number.parseFloat(text));
}

test("Play shows the scan and the lookups replace the position, and a pause agrees with the timeline and the link", async () => {
  await start();
  await press("Play");
  for (const task of ["report.scan", "backend.", "report.scan"])
    await page.waitForFunction(
      (name) =>
        document.querySelector("[aria-current]:has(mark[data-name=position])")?.textContent?.includes(` ${name}`),
      task,
    );
  assert.equal(await pane.locator("li:has([aria-current]) ~ li .arrow:visible").count(), 0);
  await pane.getByRole("heading", { name: "faults on page 2 of" }).waitFor();
  await press("Pause");
  const [nanos, shown] = [await messageNanos(), await pane.locator(".shown").innerText()];
  assert.deepEqual([await cursor(), Number(inLink("t.at"))], [nanos, nanos]);
  await visit(page.url());
  await pane.locator("[aria-current]").waitFor();
  assert.equal(await pane.locator(".shown").innerText(), shown);

  await press("Play");
  await pane.getByRole("button", { name: "Next step" }).click();
  await paused();
  assert.ok((await cursor()) >= nanos);
  assert.equal(await cursor(), await messageNanos());
});

test("Play fetches the next batch once and ahead of time, and the cursor never goes back", async () => {
  await start({ "f.kind": "lost", "f.task": "report.scan" });
  await pane.getByRole("button", { name: "Next fault" }).evaluate((turn: HTMLElement) => {
    for (let i = 0; i < 22; i++) turn.click();
  });
  const requests: string[] = [];
  const note = (request: { url(): string }) => request.url().includes("api/stamps") || requests.push(request.url());
  const faulting = async () =>
    Number(/page (\d+)/.exec(await pane.getByRole("heading", { level: 3 }).innerText())?.[1]);
  const first = await faulting();
  page.on("request", note);
  await Promise.all([page.waitForRequest(/api\/faults/), press("Play")]);
  const times: number[] = [];
  while ((await faulting()) < first + 3) times.push(await cursor());
  await press("Pause");
  page.off("request", note);
  assert.equal(requests.length, 1, `${requests}`);
  assert.deepEqual(
    times,
    times.toSorted((a, b) => a - b),
  );
});

test("Play goes on from a moved cursor, ends with the range, and leaves the pace to another tab", async () => {
  await start({ "t.from": "40000000", "t.to": "40400000", "t.at": "40200000" });
  await press("Play");
  await pane.locator(".title", { hasText: /at 40\.[23]/ }).waitFor();
  await paused();
  const nanos = await cursor();
  assert.ok(nanos > 40_200_000 && nanos <= 40_400_000, `${nanos}`);
  assert.equal(nanos, await messageNanos());
  assert.equal(inLink("t.to"), "40400000");

  await tab("Hits");
  await press("Play");
  await page.getByRole("button", { name: "Play", exact: true }).waitFor();
  assert.equal(await cursor(), 40_400_000);
});

test("with reduced motion, Play steps without animation", async () => {
  await start();
  await pane.getByLabel("Speed").selectOption("0.25");
  await press("Play");
  const motion = () =>
    page
      .locator(".playing .sequence")
      .evaluate((it) => [
        getComputedStyle(it).scrollBehavior,
        getComputedStyle(it.querySelector("[aria-current] .arrow") ?? it).animationName !== "none",
      ]);
  assert.deepEqual(await motion(), ["smooth", true]);
  await page.emulateMedia({ reducedMotion: "reduce" });
  assert.deepEqual(await motion(), ["auto", false]);
  await pane.getByText("Step 2 of").waitFor();
  await page.emulateMedia({ reducedMotion: null });
  await press("Pause");
});
