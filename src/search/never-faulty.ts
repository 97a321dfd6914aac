import type { Prepared } from "../simulate/index.ts";

/** The names of the processes that the scenario spares from crashes, pauses and lies. */
export const neverFaultyIn = ({ setup: { processes, faults, plan = [] } }: Prepared): readonly string[] =>
  processes
    .filter((_, node) => faults?.candidates?.includes(node) === false)
    .filter((process) => !plan.some((fault) => "node" in fault && processes[fault.node] === process))
    .map(({ name }) => name);
