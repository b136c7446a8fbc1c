/** The argument of 2012 in five steps. test/tour.ts checks each claim against the runs. */
import type { Finished, Parameters } from "../api";
import { count, percent, sum } from "../figures";

type Row = { name: string; spentOfOthers: number; readAhead: number; wastedReadahead: number };

/** The parts of summary.json that only the tour reads. */
export type Details = {
  vmstat: Record<string, number>;
  ledger: { rows: Row[]; wastedReadahead: number };
  tasks: { name: string; pgmajfault: number; windows: Record<string, number> }[];
};

/** The numbers of a run of the preset mixed. A task that it lacks has zeros. */
export function facts({ vmstat, ledger, tasks }: Details) {
  const [reader, neighbor] = ["seq", "rnd"].map((name) => tasks.find((task) => task.name === name));
  const row = ledger.rows.find(({ name }) => name.endsWith(".rnd"));
  const share = (windows: Record<string, number> = {}, counts: (pages: number) => boolean) =>
    sum(Object.entries(windows).map(([pages, calls]) => (counts(Number(pages)) ? calls : 0))) /
    Math.max(1, sum(Object.values(windows)));
  return {
    pagesRead: vmstat.pswpin ?? 0,
    majorFaults: vmstat.pgmajfault ?? 0,
    wasted: ledger.wastedReadahead,
    readerFaults: reader?.pgmajfault ?? 0,
    readerFull: share(reader?.windows, (pages) => pages === 8),
    neighborWide: share(neighbor?.windows, (pages) => pages > 1),
    taken: row?.spentOfOthers ?? 0,
    neighborAhead: row?.readAhead ?? 0,
    neighborWasted: row?.wastedReadahead ?? 0,
  };
}

/** Writes a number of a run, or a placeholder until the run has finished. */
type Reading = (fact: keyof ReturnType<typeof facts>) => string;

export const reading =
  (finished?: Finished): Reading =>
  (fact) => {
    if (!finished) return "…";
    const value = facts(finished.summary as unknown as Details)[fact];
    return fact === "readerFull" || fact === "neighborWide" ? percent(value) : count(value);
  };

export type Step = {
  title: string;
  a: Parameters;
  b?: Parameters;
  pane?: string;
  tell(a: Reading, b: Reading): string;
  look: string;
};

const SHARED = { source: "mixed" };
const ALONE = { ...SHARED, random: "0" };
const PER_VMA = { ...SHARED, counter: "vma", placement: "slots" };

export const STEPS: Step[] = [
  {
    title: "A sequential reader alone",
    a: ALONE,
    tell: (a) =>
      "On a major fault, Linux reads a window of pages from swap. Each of them that is then used earns a hit, and " +
      `hits make the next window larger. A sequential reader gets the full 8 pages in ${a("readerFull")} of its ` +
      `windows, so it reads ${a("pagesRead")} pages with only ${a("readerFaults")} major faults.`,
    look: "In the timeline, the readahead window rises to 8 pages and stays there.",
  },
  {
    title: "A random neighbor",
    a: ALONE,
    b: SHARED,
    tell: (_, b) =>
      "In 2012, Shaohua Li asked what happens when a random task runs beside the reader. Its next page cannot be " +
      `predicted, so it should read one page at a time. Yet ${b("neighborWide")} of its windows are larger.`,
    look: "The readahead window of p2.rnd keeps rising above 1 page, while that of p1.seq stays near 8.",
  },
  {
    title: "The shared counter",
    a: SHARED,
    pane: "Hits",
    tell: (a) =>
      "Hugh Dickins's heuristic has one hit counter for the whole machine, and whoever faults next spends it. The " +
      `random task spends ${a("taken")} hits that the reader earned. It reads ${a("neighborAhead")} pages ahead, ` +
      `and ${a("neighborWasted")} of them are never used.`,
    look: "The Hits tab, below the timeline, shows the hits that flow from p1.seq to p2.rnd.",
  },
  {
    title: "A counter per VMA",
    a: SHARED,
    b: PER_VMA,
    pane: "Hits",
    tell: (a, b) =>
      "Li kept a counter for each memory area instead, so that neither task can spend the other's hits. Unused " +
      `readahead falls from ${a("wasted")} pages to ${b("wasted")}. Major faults rise from ${a("majorFaults")} to ` +
      `${b("majorFaults")}, because the random task no longer gets some of its pages by luck.`,
    look: "In run B, the window of p2.rnd stays at 1 page, and that of p1.seq stays at 8.",
  },
  {
    title: "Dickins's objection: placement",
    a: PER_VMA,
    b: { ...PER_VMA, layout: "parallel" },
    pane: "Swap map",
    tell: (a, b) =>
      "Dickins answered that tasks which swap out at the same time mix their pages on swap, so a window of swap " +
      "slots holds the neighbor's pages too. Even with its own counter, the reader then takes " +
      `${b("readerFaults")} major faults instead of ${a("readerFaults")}, and ${b("wasted")} pages are read in vain.`,
    look:
      "The Swap map tab shows the mix. Set Placement to Addresses, as VMA readahead does since " +
      "Linux 4.14. The reader's extra faults disappear, but the run stays slower.",
  },
];
