import type { TraceEvent } from "quorate/model";
import { isCallOf, type MessageCount } from "./message-count.ts";

/** The heartbeat interval is so long that no heartbeat is counted. */
const chain = (scenario: string, request: "append" | "read") => ({
  scenario,
  sizes: [4, 7, 10],
  parameters: (n: number) => ({
    n,
    f: 0,
    readPercent: request === "read" ? 100 : 0,
    heartbeatMs: 10_000,
    delayMsMax: 1,
  }),
  isOperation: isCallOf(request),
});

const commit = { sizes: [2, 5, 9], isOperation: isCallOf("commit") };
const allVoteYes = (participants: number) => ({ participants, noOneIn: 0 });
const kindOf = ({ data }: TraceEvent): unknown => (data as { readonly kind?: unknown }).kind;

/** These counts include the client's messages. For atomic commit, n is the number of participants. */
export const replicationCounts: readonly MessageCount[] = [
  {
    name: "primary-backup, update",
    scenario: "replication/primary-backup",
    formula: "4",
    expected: () => 4,
    sizes: [2],
    parameters: (n) => ({ n, f: 0, readPercent: 0, pingMs: 10_000 }),
    isOperation: isCallOf("append"),
  },
  // n + 1 messages up to the reply, plus n − 1 acknowledgements.
  { ...chain("replication/chain", "append"), name: "chain replication, update", formula: "2n", expected: (n) => 2 * n },
  { ...chain("replication/craq", "read"), name: "CRAQ, clean read", formula: "2", expected: () => 2 },
  {
    ...commit,
    name: "two-phase commit",
    scenario: "commit/two-phase",
    formula: "3n",
    expected: (n) => 3 * n,
    parameters: (n) => ({ ...allVoteYes(n), transactions: 1, syncMsMax: 1 }),
    // The formula counts messages up to the decision, so acknowledgements are excluded.
    isCounted: (send) => kindOf(send) !== "acknowledge",
  },
  {
    ...commit,
    name: "three-phase commit",
    scenario: "commit/three-phase",
    formula: "5n",
    expected: (n) => 5 * n,
    parameters: (n) => ({ ...allVoteYes(n), f: 0 }),
  },
  {
    ...commit,
    name: "Paxos Commit, F = 1",
    scenario: "commit/paxos",
    // Gray and Lamport count one fewer: their initiator is a participant and needs no prepare message.
    formula: "(n + 1)(F + 3) − 3",
    expected: (n) => (n + 1) * 4 - 3,
    parameters: (n) => ({ ...allVoteYes(n), f: 0, timeoutMs: 1_000 }),
  },
];
