import { scenarios } from "quorate/scenarios";
import { type AnyScenario, prepare, runOnce } from "quorate/simulate";
import type { Consensus } from "./protocol-cluster.ts";

/** Each message takes 1 ms and everything else is instant, so an operation's latency equals its message delays. */
const unitDelays = {
  ...{ clients: 1, f: 0, delayMsMin: 1, delayMsMax: 1, delays: "uniform", gstMs: 0, chaosDelayMsMax: 1 },
  ...{ syncMsMin: 0, syncMsMax: 0 },
};
const runs = 20;
/** The delays are the same for any number of replicas. */
const replicas = 4;

/** Returns the message delays from a client's call to its response. It takes the minimum, because runs have faults. */
export const messageDelays = (consensus: Consensus): number => {
  const id = consensus === "pbft" ? "byzantine/pbft" : "service/counter";
  const scenario = scenarios.find((one) => one.id === id) as AnyScenario;
  const own = consensus === "pbft" ? { n: replicas, operations: 3 } : { replicas, calls: 3 };
  const prepared = prepare(scenario, { ...unitDelays, ...own });
  const delays: number[] = [];
  for (let seed = 1; seed <= runs; seed++) {
    const { trace } = runOnce(prepared, { kind: "seed", seed, edits: [] }, { trace: true, eventsMax: 20_000 });
    let calledAt: number | null = null;
    for (const { kind, name, at } of trace?.events ?? []) {
      if (kind === "call") calledAt = name === "invoke" || name === "execute" ? at : null;
      else if (kind === "answer" && calledAt !== null && (name === "returned" || name === "outcome")) {
        delays.push(at - calledAt);
        calledAt = null;
      }
    }
  }
  return Math.round(Math.min(...delays));
};
