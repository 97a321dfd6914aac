// A leader that is elected again must forget what its followers had. Random faults almost never show that, so these runs
// have five servers and only planned partitions.
//
// 1. p0 is elected, since the others reach only p0.
// 2. It copies several entries to p1 alone, while the other three elect a leader with one entry.
// 3. That leader replaces the entries of p0.
// 4. p0 is elected again, and 5. copies a new entry to p3 alone. With what p1 had, that looks like a majority.
// 6. p1, p2 and p4 commit another entry.
//
// Copies of the answers of p1 may arrive as late as the fifth phase.
import type { NodeId } from "../../../model/index.ts";
import type { Draw, Fault, Script, Setup } from "../../../simulate/index.ts";
import { unguessable } from "../workloads.ts";

const nodes = [0, 1, 2, 3, 4];

/** The end of each phase, and the groups within which servers reach each other. */
const phases: readonly (readonly [untilMs: number, groups: readonly string[]])[] = [
  [1_000, ["01", "02", "03", "04"]],
  [1_700, ["01", "234"]],
  [2_000, ["0234"]],
  [3_000, ["03", "04"]],
  [3_200, ["03"]],
  [4_300, ["124"]],
];

const plan = phases.flatMap(([until, groups], phase) =>
  nodes.flatMap((node): readonly Fault[] => {
    const isLinked = (other: NodeId): boolean =>
      groups.some((one) => one.includes(`${node}`) && one.includes(`${other}`));
    const right = nodes.filter((other) => other > node && !isLinked(other));
    const at = phases[phase - 1]?.[0] ?? 0;
    return right.length === 0 ? [] : [{ kind: "partition", form: "full", at, until, left: [node], right }];
  }),
);

/** Its client does not wait for answers. */
const requestsAt = (draw: Draw, node: NodeId, timesMs: readonly number[]): Script => ({
  node,
  calls: timesMs.map((atMs, at) => ({
    request: "execute",
    args: [unguessable(`${"abcde"[node]}${at + 1}`, draw, "faults")],
    afterMs: atMs - (timesMs[at - 1] ?? 0),
  })),
});

/** Longer than any wait within the phases, so that no retry adds entries. */
export const secondReignRetryMs = 2_700;

export const secondReign: ReturnType<NonNullable<Setup["swarm"]>> = {
  workload: (draw) => [
    requestsAt(draw, 0, [1_010, 1_020, 1_030, 1_040, 1_050, 3_010]),
    requestsAt(draw, 2, [1_600, 4_100]),
  ],
  plan,
  windowMs: phases.at(-1)![0],
  faults: { crashes: 0, partitions: 0, pauses: 0, slowNodes: 0, slowDisks: 0 },
  dials: { knobs: "as set", gstMs: 0, loss: 0, duplication: 0.5, copyDelayMsMax: 2_500 },
};
