import type { Trace } from "../../src/model/index.ts";
import { type Prepared, runOnce } from "../../src/tools/simulator/index.ts";
import { firstSeed } from "./scale.ts";

/** Formats the top-level indications of a trace, such as `p1: 2 b`. */
export const answersIn = ({ events }: Trace): readonly string[] =>
  events.flatMap(({ kind, node, data }) =>
    kind === "answer" ? [`p${node}: ${(data as unknown[]).map(String).join(" ")}`] : [],
  );

/** Runs `seeds` seeds, and lists the violated or undecided properties of each run. */
export const failuresIn = (prepared: Prepared, seeds: number, from = firstSeed): readonly string[] =>
  Array.from({ length: seeds }, (_, at) => {
    const { violations, overdue } = runOnce(
      prepared,
      { kind: "seed", seed: from + at, edits: [] },
      { cover: "outside" },
    );
    return [...violations, ...overdue].map(({ property }) => property);
  }).flat();
