/**
 * Shared by all tests. Drives the page against ./faultline serve, in chromium or, with FIREFOX=1, in firefox-esr.
 * Times are printed and not judged. With SCREENSHOTS=FOLDER every view is saved in several widths, light and dark.
 */

import assert from "node:assert/strict";
import { type ChildProcess, execSync, spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { after, afterEach } from "node:test";
import axe from "axe-core";
import { chromium, firefox, type Locator } from "playwright-core";

export const HOSTILE = "<img src=x onerror=alert(1)>";
export const checkout = resolve(import.meta.dirname, "../../../..");
export const folder = mkdtempSync(join(tmpdir(), "faultline-page-"));
const options = {
  cwd: folder,
  env: { ...process.env, PATH: `${folder}/bin:${process.env.PATH}`, XDG_CONFIG_HOME: `${folder}/config` },
};
export const typed = (command: string) => execSync(command, { ...options, encoding: "utf8", stdio: "pipe" });
/** Starts a command that runs beside the test. */
export function started(...words: string[]): ChildProcess {
  const child = spawn("faultline", words, { ...options, stdio: "ignore" });
  process.on("exit", () => child.kill());
  return child;
}
export const read = (file: string) => readFileSync(resolve(folder, file), "utf8");

mkdirSync(join(folder, "bin"));
symlinkSync(process.env.FAULTLINE ?? join(checkout, "faultline"), join(folder, "bin/faultline"));
for (const work of ["curve", "compare", "reproduce"])
  cpSync(join(checkout, "src-test/src/test/resources/released", work), join(folder, "work", work), { recursive: true });
cpSync(
  join(checkout, "config/src/main/resources/io/faultline/config/traces/sort.trace"),
  join(folder, "work/sort.trace"),
);
writeFileSync(
  join(folder, `work/${HOSTILE}.conf`),
  'include classpath("io/faultline/config/presets/mixed.conf")\nzswap.max-pool-percent = 2\ninit = parallel',
);

cpSync(join(checkout, "docs/samples/own-heuristic/src/main/java/example/Doubling.java"), join(folder, "Doubling.java"));

/** Starts a server, and gives the address that it prints. */
export async function serve(...words: string[]): Promise<[ChildProcess, URL]> {
  const child = spawn("faultline", ["serve", "--no-cache", ...words], options);
  process.on("exit", () => child.kill());
  return [child, new URL(`${/http:\S+/.exec(`${await once(child.stdout, "data")}`)}`)];
}

const [server, first] = await serve("work", "--port", "0", "--class-path", "Doubling.java");
export const printed = first.href;
export const address = `${first.origin}/`;
export const token = `${first.searchParams.get("token")}`;
export const authorization = `Bearer ${token}`;
const downloads = join(folder, "downloads");
mkdirSync(downloads);
// Neither browser may reach another host, which both try by themselves.
// Playwright 1.65 and later need a command that Firefox 153 lacks.
export const browser = await (process.env.FIREFOX
  ? firefox.launch({
      channel: "moz-firefox",
      downloadsPath: downloads,
      executablePath: typed("command -v firefox-esr").trim(),
      firefoxUserPrefs: {
        "network.dns.disabled": true,
        "network.proxy.type": 0,
        "browser.download.alwaysOpenPanel": false,
      },
    })
  : chromium.launch({
      executablePath: typed("command -v chromium").trim(),
      args: ["--disable-gpu", "--disable-quic", "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"],
    }));
export const page = await browser.newPage({
  viewport: { width: 1280, height: 800 },
  permissions: process.env.FIREFOX ? [] : ["clipboard-read", "clipboard-write"],
});
const troubles: string[] = [];
page.setDefaultTimeout(40_000);
page.on("pageerror", (error) => troubles.push(error.message));
page.on("console", (message) => /Content Security/.test(message.text()) && troubles.push(message.text()));
// A blob that a page on the disk has made has the origin "null".
const isOwn = (url: string) =>
  url.includes(`${address}`) || url.startsWith(`file://${folder}/`) || url.startsWith("blob:null/");
page.on("request", (request) => isOwn(request.url()) || troubles.push(request.url()));
await page.goto(`${printed}#view=advise`);
afterEach(() => assert.deepEqual(troubles.splice(0), []));
after(async () => {
  await browser.close();
  server.kill();
  rmSync(folder, { recursive: true });
});

export const press = (name: string) => page.getByRole("button", { name, exact: true }).first().click();
/** Waits until the answer is there and nothing on the page is busy. */
export const finished = async () => {
  await page.locator(".answer h2:not(.stale):not(:empty)").waitFor({ state: "attached" });
  await page.waitForFunction(() => !document.querySelector('[aria-busy="true"]'));
};
export const tab = (name: string) => page.getByRole("tab", { name, exact: true }).click();

export const menu = (name: string) => page.getByRole("combobox", { name, exact: true });
export const headline = () => page.locator(".answer:not([aria-busy]) h2").first().innerText();
export const write = (name: string, text: string | Buffer) => writeFileSync(join(folder, "work", name), text);

/** The content of the file that a button saves. */
export async function saved(name: string): Promise<string> {
  if (process.env.FIREFOX) return savedByFirefox(name);
  const [download] = await Promise.all([page.waitForEvent("download"), press(name)]);
  return read(await download.path());
}

/** Its driver does not report a download. A file is empty until Firefox renames the finished part. */
async function savedByFirefox(name: string): Promise<string> {
  for (const old of readdirSync(downloads)) rmSync(join(downloads, old));
  await press(name);
  for (let look = 0; look < 400; look++) {
    const [file, part] = readdirSync(downloads);
    const text = file && !part && !file.endsWith(".part") ? read(join(downloads, file)) : "";
    if (text) return text;
    await page.waitForTimeout(100);
  }
  assert.fail(`${name} has saved nothing`);
}

/** Waits until an element has the focus. In a headless Firefox, :focus matches nothing. */
export async function focused(element: Locator): Promise<void> {
  await page.waitForFunction((each) => each === document.activeElement, await element.elementHandle());
}

/** Does something that makes the page load its view anew, and waits for that view. */
export async function reloading(action: () => Promise<unknown>): Promise<void> {
  await Promise.all([page.waitForEvent("load"), action()]);
  await page.locator("main:not([aria-busy])").waitFor();
}

export const back = () => reloading(() => page.evaluate(() => history.back()));
export const forward = () => reloading(() => page.evaluate(() => history.forward()));

/** Whether all of an element can be seen without scrolling, once the page has redrawn it and scrolled to it. */
export async function isOnScreen(element: Locator): Promise<boolean> {
  for (let attempt = 0; attempt < 50; attempt++) {
    const seen = await element.evaluate((each) => {
      const { top, bottom, left, right } = each.getBoundingClientRect();
      const hit = document.elementFromPoint((left + right) / 2, (top + bottom) / 2);
      return top >= 0 && bottom <= innerHeight + 1 && (each.contains(hit) || !!hit?.contains(each));
    });
    if (seen) return true;
    await page.waitForTimeout(100);
  }
  return false;
}

/** A page reloads itself when a test changes its file, which can interrupt the first attempt. */
async function leave(): Promise<void> {
  await page.goto("about:blank").catch(() => page.waitForTimeout(1000).then(() => page.goto("about:blank")));
}

export async function visit(link: string): Promise<void> {
  await leave();
  await page.goto(link);
}

export const link = (state: Record<string, string>) => visit(`${address}#${new URLSearchParams(state)}`);
export const open = (source: string) => link({ "a.source": source });

export async function cells(name: string, within: Locator = page.locator("main")): Promise<Record<string, string[]>> {
  const table = within.getByRole("table", { name, exact: true });
  await table.waitFor();
  const rows = await table
    .locator("tbody tr")
    .evaluateAll((all) => all.map((row) => [...row.children].map((cell) => cell.textContent)));
  return Object.fromEntries(rows.map(([head, ...rest]) => [head, rest]));
}

export async function copied(what: string): Promise<string> {
  await tab("Reproduce");
  await press(`Copy ${what}`);
  await page.getByText(`Copied the ${what}.`).waitFor();
  return page.evaluate(() => navigator.clipboard.readText());
}

/** Cells of which the edge of their table shows only a part. */
const cutCells = () =>
  page.locator(".scroll td:visible").evaluateAll((all) =>
    all.flatMap((cell) => {
      const { left, right } = cell.getBoundingClientRect();
      const edge = cell.closest(".scroll")?.getBoundingClientRect().right ?? 0;
      return left < edge - 3 && right > edge + 3 ? [cell.textContent] : [];
    }),
  );

/** The chosen entries that their menus are too narrow for. */
export const cutMenus = () =>
  page.locator("select:visible:not(.picker)").evaluateAll((all) =>
    all.flatMap((each) => {
      const text = (each as HTMLSelectElement).selectedOptions[0]?.text ?? "";
      const pen = document.createElement("canvas").getContext("2d");
      if (pen) pen.font = getComputedStyle(each).font;
      return (pen?.measureText(text).width ?? Infinity) + 28 > each.clientWidth ? [text] : [];
    }),
  );

/** No width makes the page scroll sideways or cuts a figure, and axe finds nothing in either theme. */
export async function inspect(view: string): Promise<void> {
  // The served page has a layout of its own for 800 pixels, and a saved file does not.
  const isServed = page.url().startsWith(address);
  await page.evaluate(axe.source);
  for (const colorScheme of ["dark", "light"] as const) {
    await page.emulateMedia({ colorScheme });
    for (const width of [390, ...(isServed ? [800] : []), ...(process.env.SCREENSHOTS ? [2560] : []), 1280]) {
      await page.setViewportSize({ width, height: 800 });
      await page.waitForFunction(() =>
        [...document.querySelectorAll(".chart, html")].every((each) => each.scrollWidth <= each.clientWidth),
      );
      assert.deepEqual(await cutCells(), []);
      if (process.env.SCREENSHOTS) {
        // once the charts have their new size
        await page.evaluate(async () => {
          for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
        });
        await page.screenshot({
          path: `${process.env.SCREENSHOTS}/${view}-${width}-${colorScheme}.png`,
          fullPage: true,
        });
      }
    }
    // All rules run, but the many elements that pass are neither described nor transferred.
    const found = await page.evaluate<axe.AxeResults>(
      "axe.run({ runOnly: ['wcag2a', 'wcag2aa', 'wcag21aa'], resultTypes: ['violations'] })",
    );
    assert.deepEqual(
      found.violations.map((each) => `${each.id}: ${each.nodes[0]?.html}`),
      [],
    );
  }
}

export const framesASecond = () =>
  page.evaluate(async () => {
    let frames = 0;
    for (const end = performance.now() + 2000; performance.now() < end; frames++)
      await new Promise(requestAnimationFrame);
    return frames / 2;
  });

/** An experiment of three lines. */
export const small = (pages: number) => `devices.d.model = nvme
swap.s { device = d, size = 8MiB }
processes.p { vmas.v.pages = ${pages}, tasks.t { vma = v, pattern = sequential } }
`;
