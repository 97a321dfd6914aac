import { linearizable, properties, specifications } from "../../../check/index.ts";
import type { RegisterInput } from "../../../check/specifications/register.ts";
import { among, hashPlain53, type NodeId, network, stack, toHex53 } from "../../../model/index.ts";
import { type AnyScenario, choice, type Draw, integer, type Script, scenario } from "../../../simulate/index.ts";
import { operationTermination } from "../../../textbook/registers/properties.ts";
import { clientLinks } from "../client-links.ts";
import type { ClientMessage, ReplicaMessage } from "../messages.ts";
import type { PbftBug } from "../options.ts";
import type { Application } from "../state.ts";
import { pbftClient, pbftReplica } from "./bug-option.ts";
import { inventedCertificates, type Lie, lyingLinks, twoBatches, wrongResults } from "./lying-links.ts";
import { sameStateAtSequence } from "./properties.ts";
import { twins } from "./twins.ts";
import { twoBatchesStory } from "./two-batches.story.ts";

type Operation = RegisterInput<string>;
type Result = string | null | undefined;

/** The service: a register that reads null before the first write. */
const register: Application<{ value: string | null }, Operation, Result> = {
  init: () => ({ value: null }),
  apply(state, operation) {
    if (operation.kind === "read") return state.value;
    state.value = operation.value;
    return undefined;
  },
};

const digestOf = (value: unknown): string => toHex53(hashPlain53(value));

/** What a replica says to others instead of the truth. */
const lies: { readonly [kind: string]: Lie<ReplicaMessage<never>> } = {
  certificates: inventedCertificates(digestOf),
  orders: twoBatches(digestOf),
};

const invocations =
  (clients: readonly NodeId[], operations: number) =>
  (draw: Draw): readonly Script[] =>
    clients.map((node) => ({
      node,
      resumes: true,
      calls: Array.from({ length: operations }, (_, at) => ({
        request: "invoke",
        args: [draw.chance("writes", 0.5) ? { kind: "write", value: `v${node}.${at + 1}` } : { kind: "read" }],
        afterMs: draw.pause("pause", 60),
        until: ["returned"],
      })),
    }));

/** Practical Byzantine fault tolerance, with replicas that lie. */
export const pbftScenario: AnyScenario = scenario({
  id: "byzantine/pbft",
  rows: [72],
  title: "PBFT: a replicated service whose replicas may lie",
  about:
    "Three phases instead of Raft's one, and 3f + 1 replicas instead of 2f + 1: a faulty primary may show different requests to different backups. A backup that waits for too long asks for the next view, and the new primary has to prove what the old one may have committed.",
  model: { network: "reliable", nodes: "byzantine", timing: "eventually-synchronous" },
  parameters: {
    n: integer("replicas", 4, 1, 13),
    f: integer("replicas that may be faulty", 1, 0, 4),
    clients: integer("clients", 2, 1, 10),
    operations: integer("operations of each client", 3, 1, 50),
    checkpointEvery: integer("sequence numbers between two checkpoints", 2, 1, 1_000),
    lies: choice("what one of the f always lies about; twins: it runs twice with one key", [
      "nothing",
      "results",
      "certificates",
      "orders",
      "twins",
    ]),
  },
  setup: (values, _model, { bug }: { readonly bug?: PbftBug | "believes-first-reply" }) => {
    const { n, f, clients, operations, checkpointEvery, lies: subject } = values;
    const replicas = Array.from({ length: n }, (_, node) => node);
    const customers = Array.from({ length: clients }, (_, at) => n + at);
    const isClientBug = bug === "believes-first-reply";
    const replica = pbftReplica({
      application: register,
      replicas,
      requestTimeoutMs: 120,
      checkpointEvery,
      bug: isClientBug ? undefined : bug,
    });
    const client = pbftClient<Operation, Result>({ replicas, retryMs: 60, bug: isClientBug ? bug : undefined });
    const service = network<ClientMessage<Operation, Result>>("clients");
    const peers = among(replicas, network<ReplicaMessage<Operation>>("replicas"));
    // The first view has the first replica as its primary.
    const liar = subject === "nothing" ? -1 : subject === "results" ? n - 1 : 0;
    const lie = lies[subject] as Lie<ReplicaMessage<Operation>> | undefined;
    const stackOf = (node: NodeId) =>
      stack(clientLinks<Operation, Result>(), {
        replica:
          node === liar && subject === "twins"
            ? twins(replica, peers)
            : stack(replica, {
                replicas: node === liar && lie !== undefined ? stack(lyingLinks(lie), { links: peers }) : peers,
              }),
        clients:
          node === liar && subject === "results"
            ? stack(lyingLinks(wrongResults<Operation, Result>("a lie")), { links: service })
            : service,
      });
    return {
      processes: [
        ...replicas.map((node) => ({ name: `replica ${node}`, stack: stackOf(node) })),
        ...customers.map((_, at) => ({ name: `client ${at + 1}`, stack: stack(client, { replicas: service }) })),
      ],
      workload: invocations(customers, operations),
      properties: properties(
        sameStateAtSequence("replica", liar),
        operationTermination("PBFT2", { invoke: "returned" }),
        linearizable("LIN", specifications.register<string | null>(null), {
          input: (name, args) => (name === "invoke" ? (args[0] as Operation) : undefined),
          output: (name, args) => (name === "returned" ? { output: args[0] as string | null } : undefined),
        }),
      ),
      f: liar < 0 ? f : Math.max(0, f - 1),
      faults: { candidates: replicas, ...(liar < 0 ? {} : { traitors: 0, crashes: 0 }) },
      windowMs: 500,
      patienceMs: 10_000,
      adversaryIn: "consensus/flp",
      dials: { gstMs: 300, chaosDelayMsMax: 200 },
    };
  },
  tellingRun: twoBatchesStory,
  counterexamples: [
    { change: "more than f replicas lie", parameters: { f: 2 }, violates: "PBFT2" },
    {
      change: "only three replicas, and the primary sends the others different batches",
      parameters: { n: 3, lies: "orders" },
      violates: "PBFT1",
    },
    {
      change: "only three replicas, and the primary runs twice with one key",
      parameters: { n: 3, lies: "twins" },
      violates: "PBFT1",
    },
  ],
});
