import type { SystemModel, TraceEvent } from "quorate/model";
import { findScenario } from "quorate/scenarios";
import { prepare, runOnce } from "quorate/simulate";

/** The textbook message count of an operation, and how to measure it in a simulated run. */
export interface MessageCount {
  /** Protocol and operation: `Ricart–Agrawala, one entry`. */
  readonly name: string;
  readonly scenario: string;
  /** The formula for display, such as `2 (n − 1)`. */
  readonly formula: string;
  readonly expected: (n: number) => number;
  /** The process counts to measure. */
  readonly sizes: readonly number[];
  readonly parameters: (n: number) => { readonly [name: string]: number | string | boolean };
  /** Overrides for the default model, which is reliable and synchronous because the formulas assume no faults. */
  readonly model?: Partial<SystemModel>;
  /** Must match exactly one event per operation. */
  readonly isOperation: (event: TraceEvent) => boolean;
  /** Selects the sends that the formula counts. Default: those to another process. */
  readonly isCounted?: (send: TraceEvent) => boolean;
}

const runs = 10;
const seedsMax = 500;
const toAnother = ({ node, peer }: TraceEvent): boolean => node !== peer;

/** Messages per operation with `n` processes: the mean of ten runs without faults. */
export const messagesPerOperation = (count: MessageCount, n: number): number => {
  const { scenario: id, isOperation, isCounted = toAnother } = count;
  const scenario = findScenario(id);
  if (scenario === undefined) throw new Error(`unknown scenario ${id}`);
  const model = { network: "reliable", nodes: "crash-stop", timing: "synchronous", ...count.model } as const;
  const prepared = prepare(scenario, count.parameters(n), model);
  const traces: (readonly TraceEvent[])[] = [];
  for (let seed = 1; seed <= seedsMax && traces.length < runs; seed++) {
    const { trace, plan } = runOnce(prepared, { kind: "seed", seed, edits: [] }, { trace: true });
    if (plan.length === 0 && trace !== null) traces.push(trace.events);
  }
  const events = traces.flat();
  const operations = events.filter(isOperation).length;
  if (operations === 0) throw new Error(`${id} has no operation in a run without faults: set f to 0`);
  return events.filter((event) => event.kind === "send" && isCounted(event)).length / operations;
};

/** Matches an external call of the given request. */
export const isCallOf =
  (request: string) =>
  ({ kind, name }: TraceEvent): boolean =>
    kind === "call" && name === request;
