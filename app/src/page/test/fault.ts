/** The tab "Follow a fault". */

import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { checkout, finished, folder, HOSTILE, inspect, link, page, press, read, tab, typed, visit } from "./harness";

const READERS = `
kernel = "6.1"
order = names
machine { cpus = 2, memory = 64MiB }
groups.g.memory-max = 1MiB
devices.d.model = nvme
swap.a { device = d, size = 16MiB }
readahead { scope = global, placement = slots }
processes.p { group = g, vmas.v.pages = 256, tasks.seq { vma = v, pattern = sequential, think = 20us } }
processes.q { group = g, vmas.v.pages = 256, tasks.rnd { vma = v, pattern = random } }
`;
const experiment = (name: string, more = "") => {
  writeFileSync(join(folder, `work/${name}.conf`), READERS + more);
  return `work/${name}.conf`;
};

const pane = page.locator(".fault");
const title = pane.getByRole("heading", { level: 3 });
const messages = () => pane.locator(".own .said b").allTextContents();
const hex = (rgb = "") =>
  `#${rgb
    .match(/\d+/g)
    ?.map((part) => Number(part).toString(16).padStart(2, "0"))
    .join("")}`;
const inLink = (key: string) => new URLSearchParams(new URL(page.url()).hash.slice(1)).get(key);
const shows = (kind: string) => pane.locator(".title .chip", { hasText: kind }).waitFor();

test("a stolen window is shown first, with the messages of the event log, and can be stepped through", async () => {
  const source = experiment("readers");
  await link({ "a.source": source });
  await shows("Stolen window");
  assert.match(await title.innerText(), /^q\.rnd faults on page/);
  assert.match(await pane.getByRole("list", { name: "Hits spent" }).innerText(), /earned by p\.seq/);
  assert.equal(inLink("f.number"), null);

  typed(`faultline run ${source} --events readers.jsonl`);
  const events = read("readers.jsonl")
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line));
  const faulting = Number(/page (\d+)/.exec(await title.innerText())?.[1]);
  const logged = events.filter(({ fault }) => fault?.task === 1 && fault.page === faulting);
  const lookup = logged.findIndex((_, i) => logged[i + 2]?.stolen);
  assert.deepEqual(
    (await messages()).slice(1, 4),
    logged.slice(lookup, lookup + 3).map(({ event }) => event),
  );
  assert.equal(
    await pane.getByRole("list", { name: "Pages of the window" }).getByRole("listitem").count(),
    logged[lookup + 2].window,
  );

  await pane.locator(".own").first().click();
  await press("Next step");
  await page.keyboard.press("ArrowRight");
  assert.match(await pane.locator(".detail").innerText(), /ChooseWindow.*spends \d+ hit.*swapin_nr_pages\(\)/s);

  // The cursor of the timeline has moved along, so the timeline leads to the same fault.
  const stolen = inLink("f.number");
  await press("Follow this fault");
  await page.waitForURL(/f.kind=decision/);
  assert.equal(inLink("f.number"), stolen);

  await pane.getByLabel(/^All \d+ messages$/).check();
  await pane.locator("[aria-current=step]").focus();
  await page.keyboard.press("End");
  assert.match(await pane.locator(":focus").innerText(), /Touched/);
  assert.match(await pane.locator("dl").innerText(), /duration of the fault\s+[\d.]+ µs\s+batch answered at/);
  await inspect("fault");

  await press("Next fault");
  await press("Next step");
  const shown = await pane.locator(".shown").innerText();
  await visit(page.url());
  await title.waitFor();
  assert.equal(await pane.locator(".shown").innerText(), shown);
});

test("faults are chosen by run, task and kind, and follow each other beyond one batch", async () => {
  const b = experiment("readers-zram", "devices.d.model = zram");
  await link({ "a.source": experiment("readers"), "b.source": b, "f.kind": "any", "f.number": "60" });
  for (const [name, numbers] of [
    ["Next fault", [83, 84, 85]],
    ["Previous fault", [68, 67, 66]],
  ] as const) {
    await title.waitFor();
    const turn = pane.getByRole("button", { name });
    // Within a batch, the page needs no server.
    await turn.evaluate((element: HTMLElement, number) => {
      for (let i = 0; i < 30 && !location.hash.includes(`f.number=${number}&`); i++) element.click();
    }, numbers[0]);
    for (const number of numbers.slice(1)) {
      await turn.click();
      await page.waitForURL(new RegExp(`f.number=${number}&`));
    }
  }

  await pane.getByLabel("Kind of fault").selectOption("zram");
  await pane.getByText("This run has no such fault.").waitFor();
  await pane.getByRole("button", { name: "Run B" }).click();
  await shows("From zram");
  await pane.getByLabel("Task of the fault").selectOption("q.rnd");
  await title.filter({ hasText: "q.rnd" }).waitFor();
  assert.deepEqual([inLink("f.run"), inLink("f.task"), inLink("f.kind")], ["B", "q.rnd", "zram"]);
  assert.ok(!(await messages()).includes("ChooseWindow"));
});

test("the followed fault stays at the cursor when a second run is added and changed", async () => {
  await link({ "a.source": experiment("readers"), "f.kind": "decision", "f.number": "300" });
  await title.waitFor();
  const when = () => pane.locator(".title .hint").innerText();
  const before = await when();
  await press("Compare with a second run");
  await page.getByRole("combobox", { name: "Readahead state" }).selectOption("vma");
  await finished();
  await page.waitForURL(/b\.counter=vma.*f\.number|f\.number.*b\.counter=vma/);
  assert.equal(await when(), before);
});

test("a run without swap faults has no such tab", async () => {
  await link({ "a.source": experiment("roomy", "groups.g.memory-max = 32MiB\npush-out = false") });
  await finished();
  assert.equal(await page.getByRole("tab", { name: "Follow a fault" }).count(), 0);
});

test("the page opens on the trap, and one click leads to the message that started the collapse", async () => {
  await link({ "tab.name": "Results" });
  await press("Show the miss that started it");
  const culprit = pane.locator(".culprit:focus");
  assert.match(await culprit.locator(".cause").innerText(), /^backend\.\S+ overwrote the position with slot/);
  assert.ok((await culprit.locator(".cause").innerText()).includes(await culprit.locator("mark").innerText()));
  const box = await culprit.boundingBox();
  assert.ok(box && box.y >= 0 && box.y + box.height <= 800);
  const colors = await pane
    .locator(".arrow")
    .evaluateAll((all) => all.map((each) => getComputedStyle(each).borderBottomColor));
  assert.equal(new Set(colors).size, 2);
  const picture = read(join(checkout, "docs/trap.svg"));
  assert.match(picture, new RegExp(`fill="${hex(colors[0])}"[^>]*>report.scan`));
  assert.match(picture, new RegExp(`fill="${hex([...new Set(colors)][1])}"[^>]*>Four lookups`));
  await inspect("rivals");

  const start = inLink("f.number");
  await pane.getByLabel(/^All \d+ messages$/).check();
  assert.ok((await pane.locator(".message").count()) > 2 * colors.length);
  await press("Next fault");
  assert.notEqual(inLink("f.number"), start);
  await page.locator(".collapses button").first().click();
  await culprit.waitFor();
  assert.deepEqual([inLink("f.kind"), inLink("f.number")], ["lost", start]);

  // No experiment can give a task such a name, so it is put into the server's answer.
  await page.route(
    /api\/faults/,
    async (route) => {
      const response = await route.fetch();
      await route.fulfill({ response, body: (await response.text()).replaceAll("backend.", HOSTILE) });
    },
    { times: 1 },
  );
  await press("Show the miss that started it");
  await pane.locator(".cause", { hasText: HOSTILE }).waitFor();
  assert.equal(await page.locator("img").count(), 0);

  await page.getByText("Kernel rules", { exact: true }).click();
  await page.getByRole("switch", { name: "fault-around", exact: true }).uncheck();
  assert.equal(inLink("a.rules.fault-around"), "off");
});

test("a comparison is saved as one file that makes no request, and a name in it stays text", async () => {
  const source = `work/${HOSTILE}-trap.conf`;
  writeFileSync(
    join(folder, source),
    'include classpath("io/faultline/config/presets/trap.conf")\nobjects { table.pages = 128, index.pages = 2048 }',
  );
  await link({ "a.source": source, "b.source": source, "b.counter": "task" });
  await tab("A against B");
  const [download] = await Promise.all([page.waitForEvent("download"), press("Save comparison.html")]);
  const file = join(folder, download.suggestedFilename());
  await download.saveAs(file);
  await page.goto("about:blank");
  const requests: string[] = [];
  const note = (request: { url(): string }) => requests.push(request.url());
  page.on("request", note);
  await page.goto(pathToFileURL(file).href);
  assert.match(await page.locator("h1").innerText(), /^Emulated comparison/);
  assert.ok((await page.locator("header").innerText()).includes(HOSTILE));
  assert.equal(await page.locator("img, script").count(), 0);
  assert.equal(await page.locator(".sequence:visible").count(), 2);
  assert.equal(await page.getByText(/^At .*, report.scan faults on/).count(), 2);
  assert.match(await page.locator(".cause:visible").innerText(), /^backend\.\S+ overwrote the position/);
  await inspect("comparison-file");
  page.off("request", note);
  assert.deepEqual(requests, [page.url()]);
});

test("the diagram of the cure shows the thread's own state, and explains the window from it", async () => {
  await link({
    "a.source": "trap",
    "a.patches.proposed-readahead": "on",
    "f.kind": "readahead",
    "f.task": "report.scan",
    // This miss widens the scan's own window. The one before it reads ahead with an unchanged window.
    "f.number": "58",
  });
  await pane.getByText("Own state of report.scan", { exact: true }).waitFor();
  const window = await pane.locator(".own .of-thread mark[data-name=window]").innerText();
  await pane.getByText(`The thread's own state gives ${window} pages.`).waitFor();
  await inspect("cure");
});
