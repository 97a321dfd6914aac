import { seeded } from "../model/index.ts";
import type { Prepared, Setup } from "../simulate/index.ts";
import { drawFrom } from "../simulate/scenario/workload.ts";

const variantsSampled = 32;

/** Whether the scenario's `swarm` chooses the faulty processes anew in some runs. */
const drawsCandidates = ({ swarm }: Setup): boolean =>
  Array.from({ length: variantsSampled }, (_, at) => swarm?.(drawFrom(seeded(at + 1), "swarm"))).some(
    (variant) => variant?.faults !== undefined && "candidates" in variant.faults,
  );

/** The names of the processes that the scenario spares from crashes, pauses and lies in every run. */
export const neverFaultyIn = ({ setup }: Prepared): readonly string[] => {
  const { processes, faults, plan = [] } = setup;
  if (faults?.candidates === undefined || drawsCandidates(setup)) return [];
  return processes
    .filter((_, node) => !faults.candidates?.includes(node))
    .filter((process) => !plan.some((fault) => "node" in fault && processes[fault.node] === process))
    .map(({ name }) => name);
};
