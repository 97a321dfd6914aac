import type { TraceEvent } from "quorate/model";
import { isCallOf, type MessageCount } from "./message-count.ts";

const sizes = [4, 7, 9];
const hasKind =
  (...kinds: readonly string[]) =>
  ({ data }: TraceEvent): boolean =>
    kinds.includes((data as { readonly kind?: string }).kind ?? "");

/** With equal delays, messages are never reordered, so none is sent twice. */
const steady = (n: number) => ({ n, f: 0, delayMsMin: 1, delayMsMax: 1, syncMsMin: 0.1, syncMsMax: 0.1 });

/** The book includes messages that a process sends to itself, and excludes those of the failure detector. */
const decision = {
  sizes,
  parameters: steady,
  isOperation: ({ kind, node }: TraceEvent) => kind === "answer" && node === 0,
  isCounted: hasKind("proposal", "decided", "ack"),
};
const command = { sizes, parameters: steady, isOperation: isCallOf("propose") };

/** Consensus and replicated logs. Heartbeats and client requests aren't counted. */
export const consensusCounts: readonly MessageCount[] = [
  {
    ...decision,
    name: "flooding consensus",
    scenario: "consensus/flooding",
    formula: "2 n²",
    expected: (n) => 2 * n * n,
  },
  {
    ...decision,
    name: "uniform flooding, n rounds",
    scenario: "consensus/flooding-uniform",
    parameters: (n) => ({ ...steady(n), rounds: n }),
    formula: "n³",
    expected: (n) => n ** 3,
  },
  {
    ...decision,
    name: "hierarchical consensus",
    scenario: "consensus/hierarchical",
    formula: "n²",
    expected: (n) => n * n,
  },
  {
    ...decision,
    name: "uniform hierarchical, until its broadcast",
    scenario: "consensus/hierarchical-uniform",
    formula: "2 n",
    expected: (n) => 2 * n,
  },
  {
    ...command,
    name: "Multi-Paxos, one command",
    scenario: "consensus/multi-paxos",
    isCounted: hasKind("accept", "accepted", "chosen"),
    formula: "3 (n − 1)",
    expected: (n) => 3 * (n - 1),
  },
  {
    ...command,
    name: "Viewstamped Replication, one command",
    scenario: "consensus/viewstamped",
    // The measured count is slightly higher: a backup acknowledges again if a heartbeat precedes the commit.
    isCounted: hasKind("Prepare", "PrepareOk"),
    formula: "2 (n − 1)",
    expected: (n) => 2 * (n - 1),
  },
  {
    name: "HotStuff, one view",
    scenario: "byzantine/hotstuff",
    sizes,
    parameters: steady,
    // Count one proposal per view: the copy sent to p0, or to p1 if p0 is the leader.
    isOperation: (event) =>
      event.kind === "send" && hasKind("proposal")(event) && event.peer === (event.node === 0 ? 1 : 0),
    isCounted: hasKind("proposal", "vote", "certified", "new-view", "wish"),
    formula: "4 (n − 1)",
    expected: (n) => 4 * (n - 1),
  },
];
