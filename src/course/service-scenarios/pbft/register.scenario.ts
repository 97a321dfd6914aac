import { among, hashPlain53, type NodeId, network, stack, toHex53 } from "../../../model/index.ts";
import { clientModule, clientSettingsOf } from "../../../service/consensus/pbft/client.ts";
import { clientLinks } from "../../../service/consensus/pbft/client-links.ts";
import type { ClientMessage, ReplicaMessage } from "../../../service/consensus/pbft/messages.ts";
import type { PbftOptions } from "../../../service/consensus/pbft/options.ts";
import { type PbftReplica, replicaModule, settingsOf } from "../../../service/consensus/pbft/replica.ts";
import type { Application } from "../../../service/consensus/pbft/state.ts";
import { linearizable, properties, specifications } from "../../../tools/checkers/index.ts";
import type { RegisterInput } from "../../../tools/checkers/specifications/register.ts";
import {
  type AnyScenario,
  choice,
  type Draw,
  integer,
  type Process,
  type Script,
  scenario,
} from "../../../tools/simulator/index.ts";
import { withoutCommits } from "../../textbook/byzantine/pbft/without-commits.ts";
import { faultyReplicas, type PbftBug } from "./faulty-replicas.ts";
import { groupOf, pbftInvariants, sameStateAtSequence, termination } from "./invariants/index.ts";
import { pbftLabels } from "./labels.ts";
import { inventedCertificates, type Lie, lyingLinks, twoBatches, wrongResults } from "./lying-links.ts";
import { replicaViews } from "./replicas.views.ts";
import { twoBatchesStory } from "./two-batches.story.ts";

type Operation = RegisterInput<string>;
type Result = string | null | undefined;

/**
 * The service: a register that reads null before the first write. It keeps every value, for the invariants. Traitors
 * can sign requests in their own names, so only the scenario's clients have access.
 */
const registerFor = (clients: readonly NodeId[]): Application<{ written: string[] }, Operation, Result> => ({
  init: () => ({ written: [] }),
  apply({ written }, operation, { client }) {
    if (!clients.includes(client!)) return "denied";
    if (operation.kind === "read") return written.at(-1) ?? null;
    written.push(operation.value);
    return undefined;
  },
});

const digestOf = (value: unknown): string => toHex53(hashPlain53(value));

/** What a replica says to others instead of the truth. */
const lies: { readonly [kind: string]: Lie<ReplicaMessage<never>> } = {
  certificates: inventedCertificates(digestOf),
  orders: twoBatches(digestOf),
};

const invocations =
  (clients: readonly NodeId[], operations: number, pauseMsMax: number) =>
  (draw: Draw): readonly Script[] =>
    clients.map((node) => ({
      node,
      resumes: true,
      calls: Array.from({ length: operations }, (_, at) => ({
        request: "invoke",
        args: [draw.chance("writes", 0.5) ? { kind: "write", value: `v${node}.${at + 1}` } : { kind: "read" }],
        afterMs: draw.pause("pause", pauseMsMax),
        until: ["returned", "forgotten"],
      })),
    }));

type Options = Omit<PbftOptions<unknown, Operation, Result>, "application" | "replicas" | "bug">;
type Bug = PbftBug | "believes-first-reply" | undefined;

interface Rules {
  readonly bug?: Bug;
  /** Only the lesson sets it, to show what the commit phase is for. */
  readonly skipsCommits?: boolean;
}

/** A search without random runs uses the first alternative of each draw. */
const checkpointIntervals = [2, 1, 4, 8];
const operationCounts = [3, 2, 6];

const drawOptions = (draw: Draw): Options => ({
  requestTimeoutMs: draw.pick("request timeout", [120, 40, 70, 40, 6]),
  progressMs: draw.pick("time between reports", [250, 60, 120]),
  pipelineMax: draw.pick("batches under way", [4, 1, 2]),
  batchSizeMax: draw.pick("requests in a batch", [1_000, 1]),
  gatherMs: draw.pick("wait for a larger batch", [0, 0, 5]),
  clientsMax: draw.pick("clients remembered", [10_000, 10_000, 10_000, 2, 1]),
  // Some runs behave as if clients authenticated their requests only with message authentication codes.
  ...(draw.chance("codes", 0.15) ? { isTransferable: () => false } : {}),
});

/** The replica whose links tell the lie that `lies` names, or -1. The first view has replica 0 as its primary. */
const liarOf = (subject: string, n: number): NodeId => (subject === "results" ? n - 1 : subject in lies ? 0 : -1);

const processesOf = (
  n: number,
  clients: readonly NodeId[],
  subject: string,
  { bug, skipsCommits }: Rules,
  options: Options,
): readonly Process[] => {
  const replicas = Array.from({ length: n }, (_, node) => node);
  const isClientBug = bug === "believes-first-reply";
  const moduleOf = bug === undefined || isClientBug ? replicaModule : faultyReplicas[bug];
  const settings = settingsOf({ ...options, application: registerFor(clients), replicas });
  const replica = moduleOf(settings) as PbftReplica<Operation, Result>;
  const clientSettings = clientSettingsOf({ replicas, retryMs: 60 });
  const client = clientModule<Operation, Result>({ ...clientSettings, ...(isClientBug && { replyQuorum: 1 }) }, null);
  const service = network<ClientMessage<Operation, Result>>("clients");
  const links = among(replicas, network<ReplicaMessage<Operation>>("replicas"));
  const peers = skipsCommits ? stack(withoutCommits<Operation>(), { links }) : links;
  const lie = lies[subject] as Lie<ReplicaMessage<Operation>> | undefined;
  const correct = stack(clientLinks<Operation, Result>(), {
    replica: stack(replica, { replicas: peers }),
    clients: service,
  });
  const lying = stack(clientLinks<Operation, Result>(), {
    replica: stack(replica, { replicas: lie === undefined ? peers : stack(lyingLinks(lie), { links: peers }) }),
    clients:
      lie === undefined ? stack(lyingLinks(wrongResults<Operation, Result>("a lie")), { links: service }) : service,
  });
  const asking = stack(client, { replicas: service });
  return [
    ...replicas.map((node) => ({ name: `replica ${node}`, stack: node === liarOf(subject, n) ? lying : correct })),
    ...clients.map((_, at) => ({ name: `client ${at + 1}`, stack: asking })),
  ];
};

/** Practical Byzantine fault tolerance, with replicas that lie. */
export const pbftScenario: AnyScenario = scenario({
  id: "byzantine/pbft",
  title: "PBFT: a replicated service whose replicas may lie",
  about:
    "Three phases instead of Raft's one, and 3f + 1 replicas instead of 2f + 1: a faulty primary may show different requests to different backups. A backup that waits for too long asks for the next view, and the new primary has to prove what the old one may have committed.",
  model: { network: "fair-loss", nodes: "byzantine", timing: "eventually-synchronous" },
  labels: pbftLabels,
  views: replicaViews,
  parameters: {
    n: integer("replicas", 4, 1, 13),
    f: integer("replicas that may be faulty", 1, 0, 4),
    clients: integer("clients", 2, 1, 10),
    operations: integer("operations of each client; 0: each run draws a number", 0, 0, 50),
    checkpointEvery: integer("sequence numbers between two checkpoints; 0: each run draws a number", 0, 0, 1_000),
    lies: choice("what one of the f always lies about; twins: it runs twice with one key", [
      "nothing",
      "results",
      "certificates",
      "orders",
      "twins",
    ]),
  },
  setup: (values, model, rules: Rules) => {
    const { n, f, operations, checkpointEvery, lies: subject } = values;
    const clients = Array.from({ length: values.clients }, (_, at) => n + at);
    const intervals = checkpointEvery === 0 ? checkpointIntervals : [checkpointEvery];
    const counts = operations === 0 ? operationCounts : [operations];
    const liar = liarOf(subject, n);
    const group = groupOf({ n, liarsMax: f, liar, windowSizeMax: 2 * Math.max(...intervals) });
    const restarts = model.nodes === "crash-stop" ? {} : { restarts: true, crashes: 6, downMsMax: 120 };
    return {
      processes: processesOf(n, clients, subject, rules, { requestTimeoutMs: 120, checkpointEvery: intervals[0]! }),
      workload: invocations(clients, counts[0]!, 60),
      properties: properties(
        sameStateAtSequence(group),
        termination(),
        ...pbftInvariants(group),
        linearizable("LIN", specifications.register<string | null>(null), {
          input: (name, args) => (name === "invoke" ? (args[0] as Operation) : undefined),
          output: (name, args) =>
            name === "returned" ? { output: args[0] as string | null } : name === "forgotten" ? "maybe" : undefined,
        }),
      ),
      f: liar < 0 ? f : Math.max(0, f - 1),
      faults: {
        candidates: Array.from({ length: n }, (_, node) => node),
        outsider: true,
        ...(subject === "nothing" ? restarts : { traitors: 0, crashes: 0 }),
      },
      plan: subject === "twins" ? [{ kind: "byzantine", at: 0, node: 0, behaviour: "twins" }] : [],
      roundOf: "view",
      windowMs: 500,
      patienceMs: 3_000 + 300 * Math.max(...counts),
      adversaryIn: "consensus/flp",
      dials: { gstMs: 300, chaosDelayMsMax: 200 },
      swarm: (draw) => ({
        processes: processesOf(n, clients, subject, rules, {
          ...drawOptions(draw),
          checkpointEvery: draw.pick("checkpoint interval", intervals),
        }),
        workload: invocations(clients, draw.pick("operations", counts), draw.pick("longest pause", [60, 5, 150])),
      }),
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
