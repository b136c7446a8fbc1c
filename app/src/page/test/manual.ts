/** The manual's site, opened from a disk. The harness fails a test that asks another host for anything. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { checkout, folder, page, typed, visit } from "./harness";

test("a search in the manual finds a key, without a server", async () => {
  typed(`'${checkout}/packaging/manual/build' manual`);
  await visit(`file://${folder}/manual/findings/readahead-trap/index.html`);

  await page.getByRole("textbox", { name: "Search" }).pressSequentially("vm.dirty_background_ratio");
  await page.locator('.md-search-result a[href*="reference/keys.html"]').first().click();

  await page.waitForURL(`file://${folder}/manual/reference/keys.html?*`);
  assert.match(await page.locator("article h1").first().innerText(), /^Key reference/);
});

test("a question about a Linux name leads to the row of its key", async () => {
  await visit(`file://${folder}/manual/index.html`);

  await page.getByRole("textbox", { name: "Search" }).fill("What is vm.page_cluster?");
  await page.keyboard.press("End");
  await page.locator('.md-search-result a[href*="#"]').first().click();

  await page.waitForURL(`file://${folder}/manual/reference/keys.html?*`);
  assert.match(await page.locator("tr:target").innerText(), /^page-cluster\s/);
});

test("a word that the manual lacks does not hide the sections with the other words", async () => {
  await visit(`file://${folder}/manual/index.html`);

  await page.getByRole("textbox", { name: "Search" }).fill("job array xyzzy");
  await page.keyboard.press("End");

  const result = page.locator('.md-search-result a[href*="job-arrays.html"][href*="#"]').first();
  assert.match(await result.innerText(), /Missing:\s+xyzzy/);
});
