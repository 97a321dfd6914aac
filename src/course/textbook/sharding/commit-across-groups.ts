// The coordinator of two-phase commit, as a part of the state machine of a transaction's first group. Its state is
// replicated, so the crash of a replica blocks no participant (Corbett et al. 2012, Spanner).
import type { NodeId } from "../../../model/index.ts";
import type { Decision } from "../commit/index.ts";
import type { MessageOf, Outgoing, Part, Result, ShardingOptions } from "./shard-messages.ts";

/** The latest transaction that a group has coordinated for a client. */
export interface Coordination {
  readonly request: MessageOf<"execute">;
  readonly votes: Result[];
  decision: Decision | null;
  /** The parts whose vote is missing or, after the decision, whose acknowledgement is missing. */
  missing: readonly Part[];
}

/** The requests of the current phase that have no reply yet. */
export const requestsOf = ({
  request: { clientId, number, parts },
  decision,
  missing,
}: Coordination): readonly Outgoing[] => {
  const attempt = { clientId, number, coordinator: parts[0]!.group };
  return missing.map(({ group, operations }) => ({
    group,
    message: decision === null ? { kind: "prepare", operations, ...attempt } : { kind: "decide", decision, ...attempt },
  }));
};

/**
 * The client gets its result only once all locks are released. So a group never holds two transactions of the same
 * client.
 */
const resultOf = ({ request: { clientId, number }, votes, missing }: Coordination): readonly Outgoing[] => {
  if (missing.length > 0) return [];
  const result =
    votes.find((vote) => typeof vote === "string") ?? votes.filter((vote) => typeof vote !== "string").flat();
  return [{ clientId, message: { kind: "result", number, result } }];
};

/** Begins the first phase, or answers a retry. */
export const coordinate = (
  all: Map<NodeId, Coordination>,
  request: MessageOf<"execute">,
  ownVote: Result,
): readonly Outgoing[] => {
  const known = all.get(request.clientId);
  if (known?.request.number === request.number) return resultOf(known);
  const begun = { request, votes: [ownVote], decision: null, missing: request.parts.slice(1) };
  all.set(request.clientId, begun);
  return requestsOf(begun);
};

/** Counts a vote or an acknowledgement. The log entry of the last vote is the commit point. */
export const countReply = (
  all: ReadonlyMap<NodeId, Coordination>,
  m: MessageOf<"vote" | "ended">,
  finishOwnPart: (decision: Decision) => void,
  bug: ShardingOptions["bug"],
): readonly Outgoing[] => {
  const c = all.get(m.clientId);
  if (c?.request.number !== m.number || m.kind !== (c.decision === null ? "vote" : "ended")) return [];
  if (!c.missing.some(({ group }) => group === m.group)) return [];
  c.missing = c.missing.filter(({ group }) => group !== m.group);
  if (m.kind === "ended") return resultOf(c);
  c.votes.push(m.result);
  if (c.missing.length > 0) return [];
  const areAllPrepared = c.votes.every((vote) => typeof vote !== "string") || bug === "commits-despite-refusal";
  c.decision = areAllPrepared ? "commit" : "abort";
  c.missing = c.request.parts.slice(1);
  finishOwnPart(c.decision);
  return requestsOf(c);
};
