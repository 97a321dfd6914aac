import type { SystemModel } from "../../../model/index.ts";

/** A kind of system, and the scenario that shows how many processes such a system needs to tolerate f faulty ones. */
export interface BoundedSystem {
  readonly faults: "crash" | "lie";
  readonly signatures: boolean;
  readonly scenario: string;
  readonly model: SystemModel;
  /** The number of processes that the theorem requires, as a formula: `3f + 1`. */
  readonly needs: string;
  readonly fewest: (f: number) => number;
  /** The smallest n worth searching. With fewer processes, too few are correct for any two to disagree. */
  readonly smallest: (f: number) => number;
  /**
   * Present if a search can try all lies of the traitors. `nMax` is the largest n for which it can, and `set` holds the
   * parameters that the search needs.
   */
  readonly exhaustive?: { readonly nMax: number; readonly set: { readonly [name: string]: string } };
}

const liars = { network: "reliable", nodes: "byzantine" } as const;
/** All messages take equally long, so only the lies differ between runs. */
const sameDelays = { delayMsMin: "10", delayMsMax: "10" };

/** From the weakest faults to the strongest. */
const boundedSystems: readonly BoundedSystem[] = [
  {
    faults: "crash",
    signatures: false,
    scenario: "consensus/paxos",
    model: { network: "fair-loss", nodes: "crash-stop", timing: "eventually-synchronous" },
    needs: "2f + 1",
    fewest: (f) => 2 * f + 1,
    smallest: (f) => f + 1,
  },
  {
    faults: "lie",
    signatures: true,
    scenario: "byzantine/signed-messages",
    model: { ...liars, timing: "synchronous" },
    needs: "f + 2",
    fewest: (f) => f + 2,
    smallest: (f) => f + 2,
    exhaustive: { nMax: 4, set: { ...sameDelays, outOfTurn: "false" } },
  },
  {
    faults: "lie",
    signatures: false,
    scenario: "byzantine/oral-messages",
    model: { ...liars, timing: "synchronous" },
    needs: "3f + 1",
    fewest: (f) => 3 * f + 1,
    smallest: (f) => f + 2,
    exhaustive: { nMax: 4, set: sameDelays },
  },
  {
    faults: "lie",
    signatures: true,
    scenario: "byzantine/signed-broadcast",
    model: { ...liars, timing: "eventually-synchronous" },
    needs: "3f + 1",
    fewest: (f) => 3 * f + 1,
    smallest: (f) => f + 1,
  },
  {
    faults: "lie",
    signatures: false,
    scenario: "byzantine/reliable-broadcast",
    model: { ...liars, timing: "eventually-synchronous" },
    needs: "3f + 1",
    fewest: (f) => 3 * f + 1,
    smallest: (f) => f + 1,
  },
];

/** One system with n processes of which f are faulty. */
export interface BoundsCell {
  readonly system: BoundedSystem;
  readonly n: number;
  readonly f: number;
  /** Whether every run is tried. */
  readonly exhaustive: boolean;
  readonly set: { readonly [name: string]: string };
  /** The command that searches this cell alone, without `npx quorate`. */
  readonly command: string;
}

const commandOf = ({ scenario, model }: BoundedSystem, set: BoundsCell["set"], exhaustive: boolean): string => {
  const settings = Object.entries(set).map(([name, value]) => ` --set ${name}=${value}`);
  const nodes = model.nodes === "crash-stop" ? " --nodes crash-stop" : "";
  const timing = scenario.endsWith("broadcast") ? ` --timing ${model.timing}` : "";
  return `run ${scenario}${nodes}${timing}${settings.join("")}${exhaustive ? " --exhaustive" : ""}`;
};

/** The cells of the table, except those with too few correct processes to disagree. */
export const boundsCells = (ns: readonly number[], fs: readonly number[]): readonly BoundsCell[] =>
  fs.flatMap((f) =>
    boundedSystems.flatMap((system) =>
      ns
        .filter((n) => n >= system.smallest(f))
        .map((n): BoundsCell => {
          const exhaustive = f === 1 && n >= system.fewest(f) && n <= (system.exhaustive?.nMax ?? 0);
          const set = { n: String(n), f: String(f), ...(exhaustive ? system.exhaustive?.set : {}) };
          return { system, n, f, exhaustive, set, command: commandOf(system, set, exhaustive) };
        }),
    ),
  );
