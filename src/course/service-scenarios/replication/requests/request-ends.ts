import type { EventId, NodeId } from "../../../../model/index.ts";
import { commandsOf, type MemberAddress } from "../../../../service/replication/entry.ts";
import type { OperatorAction } from "../../../../service/replication/replica/replica-port.ts";
import type { ToClient, ToReplica } from "../../../../service/replication/service-messages.ts";
import { type AnyProperty, type PropertyEvent, property, type Report } from "../../../../tools/checkers/index.ts";

interface Request {
  readonly client: number | null;
  readonly event: EventId;
  /** Identifies the entry that the request would put into the log. */
  readonly entry: string | null;
  /** The successor, if it is a transfer. */
  readonly to: NodeId | null;
  /** A redirect ends a request without an outcome, so an answer may still follow. */
  status: "pending" | "redirected" | "answered";
}

interface Requests {
  /** For each replica, the requests of its current incarnation. */
  readonly made: readonly Map<string, Request>[];
  /**
   * The entries that some replica has applied. `denied` has the entries that some replica said would never be applied.
   */
  readonly applied: Map<string, EventId>;
  readonly denied: Map<string, EventId>;
}

const commandText = (command: unknown): string => `the command ${JSON.stringify(command)}`;
const addressText = ({ peer }: MemberAddress): string => `the address ${peer}`;

/** The names of the requests that a message makes or answers. */
const namesIn = (client: number, message: ToReplica<unknown> | ToClient<unknown, unknown>): readonly string[] => {
  const of = ` of client ${client}`;
  if ("token" in message) return [`the opening of a session${of}`];
  if (message.kind === "execute") return [`command ${message.run.first}${of}`];
  if ("first" in message) return [`command ${message.first}${of}`];
  if (message.kind !== "query" && message.kind !== "results" && message.kind !== "queries refused") return [];
  return message.ids.map((id) => `query ${id}${of}`);
};

const onRequest = (made: Map<string, Request>, { name, args, event }: PropertyEvent): void => {
  if (name === "receive") {
    const [client, message] = args as readonly [number, ToReplica<unknown>];
    const entry = message.kind === "execute" ? commandText(commandsOf(message.run)![0]) : null;
    for (const one of namesIn(client, message)) made.set(one, { client, event, entry, to: null, status: "pending" });
  } else if (name === "operate") {
    const [id, action] = args as readonly [number, OperatorAction];
    const entry = action.kind === "address" ? addressText(action.address!) : null;
    const to = action.kind === "transfer" ? action.to : null;
    made.set(`operation ${id}`, { client: null, event, entry, to, status: "pending" });
  }
};

const end = (s: Requests, { node, event }: PropertyEvent, name: string, isDenied: boolean, report: Report): void => {
  const request = s.made[node]!.get(name);
  if (request === undefined || request.status === "answered")
    return report.violated(`process ${node} answers ${name}, which waits for no answer`, event);
  report.premise();
  request.status = "answered";
  if (isDenied && request.entry !== null) s.denied.set(request.entry, event);
};

const onReply = (s: Requests, event: PropertyEvent, report: Report): void => {
  const [client, message] = event.args as readonly [number, ToClient<unknown, unknown>];
  for (const name of namesIn(client, message)) end(s, event, name, message.kind === "commands refused", report);
  if (message.kind !== "redirect") return;
  for (const request of s.made[event.node]!.values())
    if (request.client === client && request.status === "pending") request.status = "redirected";
};

const onOperated = (s: Requests, event: PropertyEvent, report: Report): void => {
  const [id, refusal, leader] = event.args as readonly [number, string | null, NodeId | null];
  const request = s.made[event.node]!.get(`operation ${id}`);
  end(s, event, `operation ${id}`, refusal !== null && refusal !== "outcome unknown", report);
  if (request === undefined || refusal !== null || request.to === null || request.to === leader) return;
  report.violated(
    `process ${event.node} reports success of a transfer to process ${request.to}, but process ${leader} leads`,
    request.event,
    event.event,
  );
};

const follow = (s: Requests, event: PropertyEvent, report: Report): void => {
  const { kind, node, name, args } = event;
  if (kind === "crash") s.made[node]!.clear();
  if (kind === "request") onRequest(s.made[node]!, event);
  if (kind !== "indication") return;
  if (name === "reply") onReply(s, event, report);
  else if (name === "operated") onOperated(s, event, report);
  else if (name === "applied") s.applied.set(commandText(args[2]), event.event);
  else if (name === "addresses")
    for (const address of (args[0] as ReadonlyMap<NodeId, MemberAddress>).values())
      s.applied.set(addressText(address), event.event);
  for (const [entry, refusal] of s.denied)
    if (s.applied.has(entry))
      report.violated(`${entry} is applied, and was refused as having no effect`, refusal, s.applied.get(entry)!);
};

const init = ({ nodes }: { readonly nodes: readonly NodeId[] }): Requests => ({
  made: nodes.map(() => new Map()),
  applied: new Map(),
  denied: new Map(),
});

/**
 * Each request at the port of a replica ends exactly once, with a truthful outcome. The clients must never retry, and
 * must send one command at a time. Commands and addresses must be unique.
 */
export const replicaRequestsEnd = (port: string): readonly AnyProperty[] => [
  property<Requests>({
    id: "ReplicaAnswersTruthfully",
    kind: "safety",
    port,
    text: "A replica answers a request at most once. What it refuses is never applied, and a transfer succeeds only if its target leads.",
    init,
    on: follow,
  }),
  property<Requests>({
    id: "ReplicaAnswers",
    kind: "liveness",
    port,
    text: "Unless its replica crashes, each request of a client or an operator ends without a retry.",
    init,
    on: (s, event, { premise }) => follow(s, event, { premise, violated: () => undefined }),
    pending({ made }, { correct }) {
      for (const node of correct)
        for (const [name, { status }] of made[node]!)
          if (status === "pending") return `process ${node} has not answered ${name}`;
      return null;
    },
  }),
];
