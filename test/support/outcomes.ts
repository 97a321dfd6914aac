import type { Trace } from "../../src/model/index.ts";
import { type Prepared, runOnce } from "../../src/tools/simulator/index.ts";

/** Formats the top-level indications of a trace, such as `p1: 2 b`. */
export const answersIn = ({ events }: Trace): readonly string[] =>
  events.flatMap(({ kind, node, data }) =>
    kind === "answer" ? [`p${node}: ${(data as unknown[]).map(String).join(" ")}`] : [],
  );

/** Runs seeds 1 to `seeds`, and lists the violated or undecided properties of each run. */
export const failuresIn = (prepared: Prepared, seeds: number): readonly string[] =>
  Array.from({ length: seeds }, (_, at) => {
    const { violations, overdue } = runOnce(prepared, { kind: "seed", seed: at + 1, edits: [] }, { cover: "outside" });
    return [...violations, ...overdue].map(({ property }) => property);
  }).flat();
