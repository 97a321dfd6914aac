import { type EventId, equal } from "../../../../model/index.ts";
import {
  type Configuration,
  changed,
  isJoint,
  type MembershipChange,
} from "../../../../service/consensus/raft/configuration.ts";
import type { RaftState } from "../../../../service/consensus/raft/raft-state.ts";
import type { Refusal } from "../../../../service/consensus/raft/replicated-log.ts";
import {
  type AnyProperty,
  type PropertyEvent,
  property,
  type Report,
  silentReport,
} from "../../../../tools/checkers/properties/property.ts";

interface Request {
  readonly name: string;
  readonly argument: unknown;
  readonly event: EventId;
  /**
   * What the request has caused so far. `learners`: it has only added learners. `begun`: it may take effect, so a
   * refusal must not claim that it had no effect.
   */
  effect: "none" | "learners" | "begun";
}

/** The requests of one incarnation of a process. */
interface Requests {
  readonly pending: Map<number, Request>;
  configuration: Configuration | null;
}

/** The request that each indication completes. */
const completes: { readonly [indication: string]: string } = {
  appended: "propose",
  readReady: "read",
  membersChanged: "changeMembers",
};

const requestNames = ["propose", "read", "transferLeadership", "changeMembers"];

const noRequests = (): Requests => ({ pending: new Map(), configuration: null });

/** Explains why a refusal is untruthful, or returns null if it is truthful. */
const falseRefusal = ({ name, argument, effect }: Request, reason: Refusal, leader: unknown): string | null => {
  if (reason === "outcome unknown") return null;
  if (reason === "not elected") return leader === argument || leader === null ? "no other process leads" : null;
  if (effect === "none" || (effect === "learners" && (reason === "lags" || reason === "no majority"))) return null;
  return name === "changeMembers" ? "the change is in its log" : "the successor was told to start an election";
};

const onEnd = (own: Requests, { node, name, args, event }: PropertyEvent, report: Report): void => {
  const [id, reason, leader] = args as readonly [number, Refusal, unknown];
  if (name === "refused" && reason === "disk full") return;
  const request = own.pending.get(id);
  if (request === undefined || (name !== "refused" && completes[name] !== request.name))
    return report.violated(`process ${node} indicates ${name} for request ${id}, which does not wait for that`, event);
  report.premise();
  own.pending.delete(id);
  const why = name === "refused" ? falseRefusal(request, reason, leader) : null;
  if (why !== null)
    report.violated(`process ${node} refuses ${request.name} as "${reason}", but ${why}`, request.event, event);
  if (name !== "membersChanged") return;
  if (!equal(changed(own.configuration!, request.argument as MembershipChange), own.configuration))
    report.violated(`process ${node} reports a change that its configuration does not have`, request.event, event);
};

const follow = (all: readonly Requests[], event: PropertyEvent, report: Report): void => {
  const { kind, node, name, args } = event;
  const own = all[node]!;
  if (kind === "crash") own.pending.clear();
  if (kind === "request" && requestNames.includes(name))
    own.pending.set(args[0] as number, { name, argument: args[1] ?? null, event: event.event, effect: "none" });
  if (kind !== "indication") return;
  if (name === "refused" || name in completes) return onEnd(own, event, report);
  if (name === "membership") own.configuration = args[0] as Configuration;
  for (const [id, request] of own.pending) {
    if (name === "leadership" && request.name === "transferLeadership" && request.argument === args[2])
      own.pending.delete(id);
    if (name === "membership" && request.name === "changeMembers" && request.effect !== "begun")
      request.effect = isJoint(own.configuration!) ? "begun" : "learners";
  }
};

const endsTruthfully = (path: string): AnyProperty =>
  property<readonly Requests[]>({
    id: "LogAnswersTruthfully",
    kind: "safety",
    port: path,
    text: "The log answers a request at most once, and never says “no effect” if it may have one. No read waits for a former leader.",
    init: ({ nodes }) => nodes.map(noRequests),
    on: follow,
    inspect(all, look, report) {
      const { node } = look;
      const server = node === undefined ? undefined : (look.state(node, path) as RaftState | undefined);
      if (server === undefined) return;
      const { id = null, sent = false } = server.leading?.transfer ?? {};
      const transfer = sent && id !== null ? all[node!]!.pending.get(id) : undefined;
      if (transfer !== undefined) transfer.effect = "begun";
      // Check for a read that waits for a former leader. The liveness property would not notice such a read, because
      // the read's timer ends it eventually.
      const stale = server.asked.find(({ leader }) => leader !== server.leader);
      if (stale !== undefined)
        report.violated(
          `a read of process ${node} waits for process ${stale.leader}, which it no longer follows`,
          look.event,
        );
    },
  });

const endsEventually = (path: string): AnyProperty =>
  property<readonly Requests[]>({
    id: "LogAnswers",
    kind: "liveness",
    port: path,
    text: "Unless its process crashes, each request to the log ends, whatever happens to roles and members.",
    init: ({ nodes }) => nodes.map(noRequests),
    on(all, event, report) {
      if (event.kind === "request" && requestNames.includes(event.name)) report.premise();
      follow(all, event, silentReport);
    },
    pending(all, { correct }) {
      const waiting = correct.flatMap((node) =>
        [...all[node]!.pending].map(([id, { name }]) => ({ node, id, name })),
      )[0];
      return waiting === undefined ? null : `process ${waiting.node} has not answered ${waiting.name} ${waiting.id}`;
    },
  });

/**
 * Each request at the port of the log ends exactly once, with a truthful outcome. A retry counts as a separate request,
 * so it cannot hide a lost one.
 */
export const logRequestsEnd = (path: string): readonly AnyProperty[] => [endsTruthfully(path), endsEventually(path)];
