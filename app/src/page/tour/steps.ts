/** The argument of 2012 in six steps. test/tour.ts checks each claim with 30 seeds. */
import type { Finished, Parameters } from "../api";
import { count, percent, sum } from "../figures";

type Row = { name: string; spentOfOthers: number; readAhead: number; wastedReadahead: number };

/** The parts of summary.json that only the tour reads. */
export type Details = {
  vmstat: Record<string, number>;
  ledger: { rows: Row[]; wastedReadahead: number };
  tasks: { name: string; pgmajfault: number; windows: Record<string, number> }[];
};

/** The numbers of a run of the preset shared-counter. A task that it lacks has zeros. */
export function facts({ vmstat, ledger, tasks }: Details) {
  const [reader, neighbor] = ["seq", "rnd"].map((name) => tasks.find((task) => task.name === name));
  const row = ledger.rows.find(({ name }) => name.endsWith(".rnd"));
  const share = (windows: Record<string, number> = {}, counts: (pages: number) => boolean) =>
    sum(Object.entries(windows).map(([pages, calls]) => (counts(Number(pages)) ? calls : 0))) /
    Math.max(1, sum(Object.values(windows)));
  return {
    pagesRead: vmstat.pswpin ?? 0,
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

const reading =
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
  cursor?: number;
  /** The key of the setting that the step names. */
  setting?: string;
  tell(a?: Finished, b?: Finished): string;
  look: string;
};

const SHARED = { source: "shared-counter" };
const ALONE = { ...SHARED, random: "0" };
const PER_VMA = { ...SHARED, counter: "vma", placement: "slots" };
const INTERLEAVED = { ...PER_VMA, layout: "parallel" };

const TOLD: (Omit<Step, "tell"> & { tell(a: Reading, b: Reading): string })[] = [
  {
    title: "A sequential reader alone",
    a: ALONE,
    tell: (a) =>
      "On a major fault, Linux reads a window of pages from swap. Each of them that is then used earns a hit, and " +
      `hits make the next window larger. A sequential reader gets the full 8 pages in ${a("readerFull")} of its ` +
      `windows, so it reads ${a("pagesRead")} pages with only ${a("readerFaults")} major faults.`,
    look: "In the timeline, the readahead window stays at 8 pages.",
  },
  {
    title: "A random neighbor",
    a: ALONE,
    b: SHARED,
    tell: (a, b) =>
      "In 2012, Shaohua Li asked what happens when a random task runs beside the reader. Its next page cannot be " +
      `predicted, so it should read one page at a time. Yet ${b("neighborWide")} of its windows are larger. The ` +
      `reader's windows shrink, and it takes ${b("readerFaults")} major faults instead of ${a("readerFaults")}.`,
    look: "In run B, the readahead window of p2.rnd keeps rising above 1 page, and that of p1.seq keeps falling below 8.",
  },
  {
    title: "The shared counter",
    a: SHARED,
    pane: "Hits",
    tell: (a) =>
      "Linux's cluster readahead uses Hugh Dickins's heuristic, which has one hit counter for the whole machine. Whoever " +
      `faults next spends it. The random task spends ${a("taken")} hits that the reader earned. It reads ` +
      `${a("neighborAhead")} pages ahead, and ${a("neighborWasted")} of them are never used.`,
    look: "The Hits tab below shows the hits that flow from p1.seq to p2.rnd.",
  },
  {
    title: "A counter per VMA",
    a: SHARED,
    b: PER_VMA,
    tell: (a, b) =>
      "Li kept a counter for each memory area (VMA) instead, so that neither task can spend the other's hits. Unused " +
      `readahead falls from ${a("wasted")} pages to ${b("wasted")}. The reader's major faults fall from ` +
      `${a("readerFaults")} to ${b("readerFaults")}, and both tasks finish sooner.`,
    look: "In run B, the window of p2.rnd is almost always 1 page, and that of p1.seq stays at 8.",
  },
  {
    title: "Dickins's objection: placement",
    a: PER_VMA,
    b: INTERLEAVED,
    pane: "Swap map",
    cursor: 0,
    tell: (a, b) =>
      "Dickins answered that tasks which swap out at the same time mix their pages on swap, so a window of swap " +
      "slots holds the neighbor's pages too. Even with its own counter, the reader then takes " +
      `${b("readerFaults")} major faults instead of ${a("readerFaults")}, and ${b("wasted")} pages are read in vain.`,
    look: "The Swap map tab below shows the start of the runs. In run B, many cells hold the pages of both processes.",
  },
  {
    title: "Reading ahead by address",
    a: INTERLEAVED,
    b: { ...INTERLEAVED, placement: "addresses" },
    tell: (a, b) =>
      "Since Linux 4.14, VMA readahead has a counter per VMA and reads the neighboring addresses, wherever their " +
      `slots are. On the same mixed layout, the reader's major faults fall from ${a("readerFaults")} to ` +
      `${b("readerFaults")}, and unused readahead falls from ${a("wasted")} pages to ${b("wasted")}.`,
    look: "In run B, the window of p1.seq is back at 8 pages.",
  },
];

export const STEPS: Step[] = TOLD.map((step) => ({ ...step, tell: (a, b) => step.tell(reading(a), reading(b)) }));

/** What the tour says after its last step. */
export const CONCLUSION = {
  title: "What you have seen",
  story:
    "A shared hit counter lets a random task spend a reader's hits. A counter per VMA prevents that, and reading by " +
    "address also copes with a mixed layout. Linux does both unless swap is on a rotational drive or vma_ra_enabled " +
    "is off, as it is on this machine.",
  source: "shared-counter",
  other: { name: "trap", label: "Take the tour of the trap" },
};
