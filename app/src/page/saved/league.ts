/** A league. The server ranks and draws it, and the page makes each dot lead to its two runs. */

import { get, Latest } from "../api";
import { button, h, Status, save, table } from "../dom";
import { explore } from "../example";
import { percent } from "../figures";
import type { Link } from "../link";
import { redraw } from "../redraw";
import { answer, notes, panel, wide } from "./parts";
import { picture, wire } from "./targets";

type Result = { workload: string; ratio: number | null; newKills: number };
type Mean = { mean: number | null };
type Standing = {
  name: string;
  variant: number | null;
  all: Mean;
  realPrograms: Mean;
  heldOut: Mean;
  worstWorkload: Result | null;
  worstTask: { workload: string; name: string; ratio: number } | null;
  kills: number;
  wasted: number | null;
  results: Result[];
};

/** What `/api/league` answers. */
type Drawn = {
  sentences: string[];
  evidence: string;
  league: { baseline: string; standings: Standing[] };
  svg: string;
  csv: string;
};

const INVITATION =
  "Each dot is a workload, as the geometric mean of its tasks' times. Click it, or press Enter, to see where its two runs differ.";
const HEADS = ["variant", "mean", "real programs", "held out", "worst workload", "worst task", "kills", "waste"];

const score = (ratio?: number | null) => ratio?.toFixed(2) ?? "-";

function line({
  name,
  variant,
  all,
  realPrograms,
  heldOut,
  worstWorkload,
  worstTask,
  kills,
  wasted,
}: Standing): string[] {
  const isBase = variant === null;
  return [
    name,
    ...[all, realPrograms, heldOut].map(({ mean }) => score(mean)),
    worstWorkload && !isBase ? `${score(worstWorkload.ratio)} ${worstWorkload.workload}` : "-",
    worstTask && !isBase ? `${score(worstTask.ratio)} ${worstTask.name} in ${worstTask.workload}` : "-",
    `${kills}`,
    percent(wasted),
  ];
}

export class LeagueView {
  readonly element = h("div", { class: "cards whole", "aria-busy": "true" });
  private readonly status = new Status();
  private readonly loading = new Latest((why, retry) => {
    this.status.fail(why, retry);
    this.element.replaceChildren(answer("The league could not be drawn.", "", this.status.element));
    this.element.ariaBusy = null;
  });

  constructor(
    private readonly source: string,
    private readonly link: Link,
  ) {}

  draw(basis = ""): Promise<void> {
    return this.loading.begin(async (signal) => {
      this.show(await get<Drawn>("league", { source: this.source }, signal), basis);
      this.element.ariaBusy = null;
    });
  }

  private show({ sentences: [first = "", ...rest], evidence, league, svg, csv }: Drawn, basis: string): void {
    const { source, link } = this;
    const drawing = picture(svg);
    const readout = h("p", { class: "readout" }, INVITATION);
    const targets = [...drawing.querySelectorAll("g.variant")].flatMap((row, group) => {
      const { name: variant = "", results = [] } = league.standings[group] ?? {};
      // The dots of a row are drawn from left to right.
      const drawn = results.filter(({ ratio }) => ratio !== null).sort((a, b) => (a.ratio ?? 0) - (b.ratio ?? 0));
      return [...row.querySelectorAll<SVGElement>("g.workload")].map((element, x) => {
        const { workload = "", ratio, newKills } = drawn[x] ?? {};
        const words = `${variant} on ${workload}: ${score(ratio)} of the time of ${league.baseline}${newKills ? ", with a new kill" : ""}.`;
        const dot = JSON.stringify([variant, workload]);
        element.dataset.name = dot;
        return { element, words, group, x, y: 0, dot, open: () => explore(link, dot, { source, variant, workload }) };
      });
    });
    wire(drawing, targets, (words) => readout.replaceChildren(words ?? INVITATION));
    const downloads = h(
      "div",
      { class: "row" },
      button("Save SVG", () => save("league.svg", svg)),
      button("Save CSV", () => save("league.csv", csv)),
    );
    const standings = table("Standings", HEADS, league.standings.map(line));
    standings.classList.add("stacked", "standings");
    redraw(this.element, () =>
      this.element.replaceChildren(
        answer(first, basis, notes([...rest, evidence])),
        wide(panel("League", downloads, readout, h("div", { class: "map" }, drawing))),
        wide(panel("Standings", "lower is better", standings)),
      ),
    );
    const at = link.take("at");
    targets.find(({ dot }) => dot === at)?.element.focus();
  }
}
