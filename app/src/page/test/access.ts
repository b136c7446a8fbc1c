/** The token of the printed address: what needs it, and where it must not end up. */

import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer, type IncomingHttpHeaders } from "node:http";
import type { AddressInfo } from "node:net";
import { type TestContext, test } from "node:test";
import type { Page } from "playwright-core";
import { address, browser, copied, finished, page, printed, serve, token, visit } from "./harness";

const ADVISE = "#view=advise";

/** A tab of a browser that has not visited any server. */
async function newcomer(t: TestContext): Promise<Page> {
  const context = await browser.newContext();
  t.after(() => context.close());
  return context.newPage();
}

async function works(tab: Page): Promise<void> {
  await tab.locator("main:not([aria-busy]) select").first().waitFor();
}

const isLocked = (tab: Page) => tab.getByRole("heading", { name: "Faultline needs its token" }).waitFor();

test("the first visit keeps its view, and leaves the token in no address, link or saved page", async () => {
  await visit(`${printed}#a.source=sequential`);
  await finished();
  assert.ok(page.url().startsWith(`${address}#a.source=sequential`), page.url());
  const saved = await (await page.context().newCDPSession(page)).send("Page.captureSnapshot");
  const cookies = JSON.stringify(await page.context().cookies());
  for (const text of [page.url(), await copied("link"), saved.data.replaceAll("=\r\n", ""), cookies])
    assert.ok(!text.includes(token));
  assert.equal(await page.evaluate(() => document.cookie), "");
});

test("a link is locked until the first visit, and then works after a reload and from another site", async (t) => {
  const tab = await newcomer(t);
  await tab.goto(address + ADVISE);
  await isLocked(tab);
  const other = await tab.context().newPage();
  await other.goto(printed + ADVISE);
  await works(other);
  await tab.reload();
  await works(tab);
  await tab.goto(`data:text/html,<a href="${encodeURIComponent(address + ADVISE)}">link</a>`);
  await tab.getByRole("link").click();
  await works(tab);
});

test("what the browser sends to a server on another port opens no data", async (t) => {
  const neighbor = createServer((_, response) => response.end()).listen(0, "127.0.0.1");
  t.after(() => neighbor.close());
  await once(neighbor, "listening");
  const tab = await newcomer(t);
  await tab.goto(printed + ADVISE);
  await works(tab);
  const [[{ headers }]] = (await Promise.all([
    once(neighbor, "request"),
    tab.evaluate((to) => location.assign(to), `http://127.0.0.1:${(neighbor.address() as AddressInfo).port}/`),
  ])) as [[{ headers: IncomingHttpHeaders }], unknown];
  assert.match(`${headers.cookie}`, /^faultline-/);
  assert.equal(headers.referer, undefined);
  assert.ok(!JSON.stringify(headers).includes(token));
  assert.equal((await fetch(`${address}api/sweeps`, { headers: { cookie: `${headers.cookie}` } })).status, 401);
});

test("two servers work side by side, and a restarted one needs its new address", async (t) => {
  const [second, before] = await serve("--port", "0");
  t.after(() => second.kill());
  const tab = await newcomer(t);
  for (const each of [printed, before.href, address, `${before.origin}/`]) {
    await tab.goto(each + ADVISE);
    await works(tab);
  }
  second.kill();
  await once(second, "exit");
  const [restarted, after] = await serve("--port", before.port);
  t.after(() => restarted.kill());
  await tab.reload();
  await isLocked(tab);
  await tab.goto(before.href);
  await isLocked(tab);
  await tab.goto(after.href + ADVISE);
  await works(tab);
});
