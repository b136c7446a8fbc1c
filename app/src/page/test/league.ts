/** Leagues of compare and of sweeps, and the runs behind their dots. */

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  back,
  cells,
  finished,
  focused,
  HOSTILE,
  inspect,
  isOnScreen,
  open,
  page,
  read,
  reloading,
  saved,
  small,
  typed,
  write,
} from "./harness";

const AHEAD = `ahead ${HOSTILE}`;
const LEAGUE = `
experiment = workloads.conf
seeds = 3
variants = [
  { name = linux }
  { name = none, set.readahead.algorithm = none }
  { name = "${AHEAD}", set.readahead.algorithm = lookahead }
]`;
const WORKLOADS = `workloads = [
  { name = scan, experiment { ${small(1024)} processes.p.tasks.t.think = 10us } }
  { name = lookups, experiment { ${small(512)} processes.p.tasks.t.pattern = random } }
]`;

for (const command of ["compare", "sweep"])
  test(`a dot in the league of ${command} opens both policies where the stall disappears`, async () => {
    write("../ranked.conf", LEAGUE);
    write("../workloads.conf", WORKLOADS);
    typed(`faultline ${command} ranked.conf --out work/league-${command}`);
    await open(`work/league-${command}`);
    assert.deepEqual(Object.keys(await cells("Standings")), [AHEAD, "linux", "none"]);
    assert.equal(await saved("Save SVG"), read("work/league-compare/league.svg"));
    await inspect(`league-${command}`);

    const dot = page.getByRole("link", { name: `${AHEAD} on scan` });
    await reloading(() => dot.click());
    await finished();
    const sentence = await page.locator(".of-cell").innerText();
    assert.match(sentence, /The largest difference is the time spent waiting for I\/O/);
    const [, a, b] = /(\d+)\s% of the time in A, and (\d+)\s% in B/.exec(sentence) ?? [];
    assert.ok(Number(a) > 40 && Number(b) < 10, sentence);
    assert.ok((await page.locator(".of-cell").innerText()).includes(`run B is “${AHEAD}”`));
    assert.match(page.url(), /t\.to=\d+/);
    const lanes = page.getByRole("img", { name: /^p\.t in run B: .*pages read ahead/ });
    for (const part of [lanes, page.locator(".track", { hasText: "Read ahead" }).first()])
      assert.ok(await isOnScreen(part), `${part}`);
    await inspect(`dot-${command}`);

    await back();
    await focused(dot);
  });
