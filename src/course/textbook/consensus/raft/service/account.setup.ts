/* A bank account on three servers of the service's Raft. Figure 2 has neither snapshots nor a read index. */
import { among, channel, type NodeId, network, stack } from "../../../../../model/index.ts";
import type { RaftMessage } from "../../../../../service/consensus/raft/messages.ts";
import {
  type AnyProperty,
  linearizable,
  properties,
  property,
  specificationOf,
} from "../../../../../tools/checkers/index.ts";
import type { AnyScenario, Draw, Script } from "../../../../../tools/simulator/index.ts";
import { bareSessions } from "../../../links/bare-sessions.ts";
import { figure2Scenario } from "../figure-2.scenario.ts";
import { accountClient, type Call, type Reply } from "./account-client.ts";
import {
  type AccountOptions,
  type AccountState,
  accountServer,
  openingBalance,
  type Payment,
} from "./account-server.ts";
import { steppableRaft } from "./steppable-raft.ts";

export const serverNames: readonly string[] = ["s1", "s2", "s3"];
export const serverIds: readonly NodeId[] = [...serverNames.keys()];
export const annId: NodeId = serverIds.length;
export const bobId: NodeId = annId + 1;

export type BetweenServers = RaftMessage<Payment, AccountState>;

/** A restarted server executes its log again, so only an execution at another index is a second one. */
const executedOnce: AnyProperty = property<{ readonly indexes: Map<string, number> }>({
  id: "ExecutedOnce",
  kind: "safety",
  text: "No payment is executed at two indexes of the log.",
  init: () => ({ indexes: new Map() }),
  on({ indexes }, { kind, name, args, event }, report) {
    if (kind !== "indication" || name !== "executed") return;
    const [index, { client, number }] = args as readonly [number, Payment];
    const first = indexes.getOrInsert(`${client} ${number}`, index);
    report.premise();
    if (first !== index) report.violated(`one payment is executed at the indexes ${first} and ${index}`, event);
  },
});

/** Balances only fall, so a higher one is older. Unlike linearizability, this is judged at each reply. */
const freshReads: AnyProperty = property<{ lowest: number; readonly bounds: Map<NodeId, number> }>({
  id: "FreshReads",
  kind: "safety",
  text: "No read returns an older balance than a call that completed before it began.",
  init: () => ({ lowest: openingBalance, bounds: new Map() }),
  on(s, { kind, name, node, args, event }, report) {
    if (kind === "request") s.bounds.set(node, name === "read" ? s.lowest : openingBalance);
    if (kind !== "indication" || name !== "result") return;
    const [balance] = args as readonly [number];
    const bound = s.bounds.get(node)!;
    s.lowest = Math.min(s.lowest, balance);
    report.premise();
    if (balance > bound) report.violated(`a read returns ${balance}, after a call has returned ${bound}`, event);
  },
});

/** An operation is the amount that it pays, which is 0 for a read. */
const account = specificationOf<number, number, unknown>({
  name: "account",
  init: () => openingBalance,
  apply: (balance, amount) => ({ state: balance - amount, output: balance - amount }),
  readOnly: (amount) => amount === 0,
  describe: (amount, balance) => `${amount === 0 ? "read" : `pay ${amount}`} → ${String(balance ?? "?")}`,
});

const linearizability: AnyProperty = linearizable("LIN", account, {
  input: (name, [, amount]) => (name === "pay" ? (amount as number) : 0),
  output: (name, [output]) => (name === "result" ? { output } : undefined),
});

const workload = (draw: Draw): readonly Script[] =>
  [annId, bobId].map((node) => ({
    node,
    resumes: true,
    calls: Array.from({ length: 8 }, () => {
      const server = draw.pick("server", serverIds);
      const call = draw.chance("pays", 0.5)
        ? { request: "pay", args: [server, 10] }
        : { request: "read", args: [server] };
      return { ...call, until: ["result"], afterMs: draw.pause("pause", 80) };
    }),
  }));

const allPrecautions: AccountOptions = {
  keepsSessions: true,
  confirmsReads: true,
  savesSessions: true,
  snapshotEvery: null,
};

/** A leader's no-op and two payments. */
export const snapshotEvery = 3;

export const accountScenario = (changes: Partial<AccountOptions> = {}): AnyScenario => ({
  ...figure2Scenario,
  // The lab's scenario to which the lesson leads. It has the same precautions, in the code of the real service.
  id: "service/counter",
  setup: () => {
    const calls = channel<Call, Reply>("clients");
    const log = stack(steppableRaft<Payment, AccountState>(), {
      sessions: stack(bareSessions<BetweenServers>(), { links: network<BetweenServers>("raft") }),
    });
    const server = stack(accountServer({ ...allPrecautions, ...changes }), {
      log: among(serverIds, log),
      clients: calls.callee,
    });
    const client = stack(accountClient(serverIds), { servers: calls.caller });
    return {
      processes: [
        ...serverNames.map((name) => ({ name, stack: server })),
        ...["Ann", "Bob"].map((name) => ({ name, stack: client })),
      ],
      workload,
      properties: properties(executedOnce, freshReads, linearizability),
      faults: { crashes: 3, partitions: 3 },
      windowMs: 1_500,
      patienceMs: 3_000,
    };
  },
});
