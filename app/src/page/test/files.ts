/** Files that appear, change or break while a page is open. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { finished, headline, menu, open, page, press, small, write } from "./harness";

const listed = (group: string, source: string) => page.locator(`optgroup[label="${group}"] [value="${source}"]`);

test("a file that changes under an open page is run again, also through an include", async () => {
  write("watched-part.conf", small(64));
  write("watched.conf", 'include "watched-part.conf"\nswap.s.size = 16MiB');
  await open("work/watched.conf");
  await finished();
  assert.match(await headline(), /256 KiB/);

  write("watched-part.conf", small(512));
  await page.getByRole("heading", { name: /swapped in 2 MiB/ }).waitFor();
  await page.getByText(/has changed, so this page has started again/).waitFor();

  write("watched.conf", `${small(128)}swapiness = 1`);
  await page
    .locator(".answer")
    .getByText(/line 4: unknown key swapiness/)
    .waitFor();
  write("watched.conf", small(128));
  await page.getByRole("heading", { name: /swapped in 512 KiB/ }).waitFor();
});

test("a new file appears in the menu, and one that cannot be opened has its reason", async () => {
  await open("sequential");
  await finished();
  const refused = {
    "stray.conf": [`${small(64)}swapiness = 1`, /line 4: unknown key swapiness/],
    "huge.conf": [small(64) + "# comment\n".repeat(500_000), /at most 4 MiB/],
    "long.conf": [`${small(64)}processes.p.tasks.t.passes = 9000000`, /allows at most/],
    "grid.conf": ["experiment = trap\naxes { seed = [1, 2] }", /sweep/],
  } as const;
  for (const [name, [text]] of Object.entries(refused)) write(name, text);
  write("other-ending.txt", small(64));
  write("NEW.CONF", small(64));

  for (const name of ["other-ending.txt", "NEW.CONF"])
    await listed("Experiments", `work/${name}`).waitFor({ state: "attached" });
  for (const [name, [, reason]] of Object.entries(refused))
    assert.match((await listed("Files that cannot be opened", `work/${name}`).textContent()) ?? "", reason);

  await menu("Experiment or results").selectOption("work/stray.conf");
  await press("Edit or paste");
  await page.getByRole("button", { name: "Line 4" }).waitFor();
});
