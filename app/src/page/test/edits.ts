/** A file that is edited while a page shows it. */

import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { copied, finished, link, open, page, press, tab, write } from "./harness";

const MACHINE = "devices.d.model = nvme\nswap.s { device = d, size = 8MiB }\n";
const scan = (pages: number) => `processes.p { vmas.v.pages = ${pages}, tasks.t { vma = v, pattern = sequential } }`;
const trace = (pages: number) =>
  `address\n${Array.from({ length: pages }, (_, index) => `0x${((256 + index) * 4096).toString(16)}\n`).join("")}`;

/** The page must also notice an edit that comes between two of its looks at the files. */
async function withoutLooks(t: TestContext): Promise<void> {
  await page.route(/api\/stamps/, (route) => route.fulfill({ json: {} }));
  t.after(() => page.unrouteAll({ behavior: "ignoreErrors" }));
}

async function renewed(): Promise<void> {
  await page.getByText(/has changed, so this page has started again/).waitFor();
  await finished();
}

test("a second run after an edit repeats the first one with the new text", async (t) => {
  await withoutLooks(t);
  write("edited.conf", MACHINE + scan(64));
  await open("work/edited.conf");
  await finished();
  write("edited.conf", MACHINE + scan(512));
  await press("Compare with a second run");
  await renewed();

  await tab("Reproduce");
  const texts = await page.locator("details pre.command").allTextContents();
  assert.equal(texts.length, 2);
  for (const text of texts) assert.match(text, /pages = 512/);
});

for (const [name, text, part] of [
  ["part.conf", 'include "part.conf"', scan],
  ["part.trace", "processes.p.trace = part.trace", trace],
] as const)
  test(`no report is saved from another ${name} than the page shows`, async (t) => {
    await withoutLooks(t);
    write("whole.conf", MACHINE + text);
    write(name, part(64));
    await open("work/whole.conf");
    await finished();
    const before = await copied("experiment");
    const saved: string[] = [];
    const count = () => saved.push(name);
    page.on("download", count);
    write(name, part(512));
    await press("Save report.html");
    await renewed();
    page.off("download", count);

    assert.deepEqual(saved, []);
    assert.notEqual(await copied("experiment"), before);
  });

test("a question is not answered from another text than its preview", async (t) => {
  await withoutLooks(t);
  write("asked.conf", MACHINE + scan(64));
  await link({ view: "advise", "q.source": "work/asked.conf" });
  const before = await page.locator(".facts").innerText();
  write("asked.conf", `${MACHINE}machine.memory = 96MiB\n${scan(64)}`);
  await press("Ask");
  await page.getByText(/has changed, so this page has started again/).waitFor();

  assert.notEqual(await page.locator(".facts").innerText(), before);
});
