/** Experiments that are pasted, opened or edited in the page. */

import assert from "node:assert/strict";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import {
  address,
  back,
  finished,
  folder,
  HOSTILE,
  headline,
  inspect,
  link,
  menu,
  open,
  page,
  press,
  reloading,
  saved,
  serve,
  small,
  tab,
  typed,
  visit,
  write,
} from "./harness";

const field = page.getByRole("textbox", { name: "Text of the experiment" });
const errors = page.getByRole("list", { name: "Errors" });
const shows = (size: string) => page.getByRole("heading", { name: `swapped in ${size}` }).waitFor();

/** Opens the editor without the draft of an earlier test, and waits for its text. */
async function edit(state: Record<string, string>): Promise<void> {
  await link(state);
  await finished(); // In Firefox, a click can miss its button while the page is being built.
  await page.evaluate(() => {
    for (const storage of [localStorage, sessionStorage]) storage.removeItem("draft");
  });
  await press("Edit or paste");
  await page.waitForFunction(() => document.querySelector<HTMLTextAreaElement>(".editor textarea")?.value);
}

test("pasted text runs, and its download and command give the same run", async () => {
  await edit({ "a.source": "sequential" });
  await field.fill(small(256));
  await field.press("Control+Enter");
  await shows("1 MiB");
  await finished();
  await inspect("editor");
  assert.equal(await saved("Download"), small(256));

  await tab("Results");
  const hash = await page.getByRole("row", { name: "event hash" }).getByRole("cell").innerText();
  await tab("Reproduce");
  const command = await page.locator("pre.command").first().innerText();
  assert.equal(command, "faultline run work/sequential-edited.conf");
  write("sequential-edited.conf", await saved("Save sequential-edited.conf"));
  assert.ok(typed(`${command} --event-hash`).includes(hash));
});

test("the editor starts from the current run, with its comments and its changed settings", async () => {
  await edit({ "a.source": "trap", "a.random": "2", "a.counter": "task" });
  await finished();
  const before = await headline();
  assert.match(await field.inputValue(), /^# Four lookups.*readahead\.scope = task/s);
  await press("Run");
  await page.waitForFunction(() => location.hash.includes("a.source=text"));
  await finished();
  assert.equal(await headline(), before);
});

test("each error is shown at its line, and the run on the screen stays", async () => {
  await edit({ "a.source": "sequential" });
  await finished();
  const before = await headline();
  await field.fill(`${small(64)}machine.cpus = many\n\nswapiness = 1\n`);
  await press("Run");
  await errors.getByText("swapiness").waitFor();

  const marked = await page
    .locator(".code-area [data-line]")
    .evaluateAll((all) => all.map((each) => each.dataset.line));
  assert.deepEqual(marked, ["4", "6"]);
  await press("Line 6");
  const caret = await field.evaluate(({ value, selectionStart }: HTMLTextAreaElement) => value.slice(selectionStart));
  assert.equal(caret, "swapiness = 1\n");
  assert.equal(await headline(), before);
  await inspect("editor-errors");
});

test("text is not lost by a reload, another experiment, Back or its replacement", async () => {
  await edit({ "a.source": "sequential" });
  const mine = "# unfinished\nmachine {";
  const isMine = () => errors.getByText(/never closed/).waitFor();
  await field.fill(mine);
  await reloading(() => page.reload());
  await isMine();
  await menu("Experiment or results").selectOption("mixed");
  await finished();
  await back();
  await isMine();
  await press("Start from the current run");
  await errors.getByText(/never closed/).waitFor({ state: "detached" });
  await press("Bring back my text");
  assert.equal(await field.inputValue(), mine);
});

test("a file opens as people save it, and its name stays text", async () => {
  await edit({ "a.source": "sequential" });
  const buffer = Buffer.from(`\ufeff${small(512).replaceAll("\n", "\r\n")}`, "utf16le");
  writeFileSync(join(folder, `${HOSTILE}.txt`), buffer);
  await page.locator(".editor [type=file]").setInputFiles(join(folder, `${HOSTILE}.txt`));
  await shows("2 MiB");
  assert.equal(await page.getByRole("textbox", { name: "Name" }).inputValue(), `work/${HOSTILE}.txt.conf`);
  await finished();
  await tab("Reproduce");
  assert.doesNotMatch(await saved("Save report.html"), /<img/);
  assert.equal(await page.locator("img").count(), 0);
});

test("text that is too large, names a file elsewhere or loads a class is refused", async () => {
  writeFileSync(join(folder, "outside.conf"), small(64));
  write("inside.conf", small(32));
  await edit({ "a.source": "sequential" });
  for (const [text, refusal] of [
    ['include "../outside.conf"', /outside the directories/],
    [`${small(64)}processes.q.trace = "${folder}/Doubling.java"`, /outside the directories/],
    [`${small(64)}readahead.algorithm = java.awt.Frame`, /Line 4 edited text cannot load the class/],
    [`${small(64)}processes.p.tasks.t.passes = 9000000`, /allows at most/],
  ] as const) {
    await field.fill("");
    await errors.getByRole("listitem").waitFor({ state: "detached" });
    await field.fill(text);
    await press("Run");
    assert.match(await errors.getByRole("listitem").innerText(), refusal);
  }
  writeFileSync(join(folder, "large.conf"), "#".repeat(5 << 20));
  await page.locator(".editor [type=file]").setInputFiles(join(folder, "large.conf"));
  await page.getByRole("status").getByText("at most 4 MiB").waitFor();

  await field.fill('include "inside.conf"\nreadahead.algorithm = example.Doubling');
  await press("Run");
  await shows("128 KiB");
});

test("a link to an edited text outlasts its server", async (t) => {
  const [first, before] = await serve("--port", "0");
  t.after(() => first.kill());
  const tab = await page.context().browser()?.newPage();
  assert.ok(tab);
  t.after(() => tab.close());
  await tab.goto(`${before.href}#a.source=sequential&side.text=on`);
  await tab.waitForFunction(() => document.querySelector<HTMLTextAreaElement>(".editor textarea")?.value);
  await tab.locator(".editor textarea").fill(small(768));
  await tab.getByRole("button", { name: "Run", exact: true }).click();
  await tab.getByRole("heading", { name: "swapped in 3 MiB" }).waitFor();
  const { hash } = new URL(tab.url());

  first.kill();
  await once(first, "exit");
  await tab.getByText("The server is not responding").first().waitFor();
  const [second, after] = await serve("--port", before.port);
  t.after(() => second.kill());
  await tab.goto(after.href + hash);
  await tab.getByRole("heading", { name: "swapped in 3 MiB" }).waitFor();

  await visit(address + hash);
  await page.getByText("kept only in the browser").first().waitFor();
  await open("sequential");
});
