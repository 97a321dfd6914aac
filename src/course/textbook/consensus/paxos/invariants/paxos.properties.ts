import type { NodeId } from "../../../../../model/index.ts";
import type { AnyProperty, Inspection } from "../../../../../tools/checkers/properties/property.ts";
import { majorityQuorums, type Quorums } from "../../../registers/quorums.ts";
import type { MultiPaxosSpec, SlotEntry, SlotVote } from "../../log/multi-paxos-types.ts";
import type { FromAcceptor, ToAcceptor } from "../acceptor.ts";
import { type Ballot, noBallot, type Vote } from "../ballot.ts";
import { promisesKept, votesKept } from "./acceptor.properties.ts";
import { chosenByQuorum, oneValuePerBallot, proposalsAreSafe } from "./ballot.properties.ts";
import type { PaxosView, PhaseMessage } from "./paxos-view.setup.ts";

const none: readonly never[] = [];

const invariantsOf = (view: PaxosView): readonly AnyProperty[] => [
  promisesKept(view),
  votesKept(view),
  oneValuePerBallot(view),
  proposalsAreSafe(view),
];

const voteAt = (look: Inspection, node: NodeId): Vote<unknown> | null =>
  (look.record(node, "acceptor", "accepted") as Vote<unknown> | null | undefined) ?? null;

/**
 * Caches the list made from each vote. An unchanged vote then yields the same list object, which lets the invariants
 * skip it.
 */
const voteLists = new WeakMap<Vote<unknown>, readonly SlotVote<unknown>[]>();

const singleDecree: PaxosView = {
  quorums: majorityQuorums,
  proposerPort: "proposer.acceptors",
  learnerPort: "learner.acceptors",
  messageOf(body) {
    const m = body as ToAcceptor<unknown> | FromAcceptor<unknown> | Vote<unknown>;
    if (!("kind" in m)) return { kind: "accepted", ballot: m.ballot, slot: 1 };
    // Ignore an accept request without a vote. The acceptor reports it by throwing.
    if (m.kind === "accept" && m.vote == null) return { kind: "other" };
    return m.kind === "accept"
      ? { kind: "accept", ballot: m.vote.ballot, slot: 1, command: m.vote.value }
      : (m as PhaseMessage);
  },
  // A vote implies a promise, whether or not the acceptor also stores that promise separately.
  promisedOf: (look, node) =>
    Math.max(
      (look.record(node, "acceptor", "promised") as Ballot | undefined) ?? noBallot,
      voteAt(look, node)?.ballot ?? noBallot,
    ),
  votesOf(look, node) {
    const vote = voteAt(look, node);
    if (vote === null) return none;
    if (!voteLists.has(vote)) voteLists.set(vote, [{ slot: 1, ballot: vote.ballot, command: vote.value }]);
    return voteLists.get(vote)!;
  },
  compactedOf: () => 0,
  chosenOf(look, node, afterSlot) {
    if (afterSlot > 0) return none;
    const learner = look.state(node, "learner") as { readonly chosen: { readonly value: unknown } | null } | undefined;
    return learner?.chosen == null ? none : [{ slot: 1, command: learner.chosen.value }];
  },
};

/** The invariants of the proof of Paxos, for processes that run `paxos()`. */
export const paxosInvariants = (): readonly AnyProperty[] => [
  ...invariantsOf(singleDecree),
  chosenByQuorum(singleDecree),
];

const multiDecree = (path: string, quorums: Quorums): PaxosView => {
  const entriesAt = (look: Inspection, node: NodeId) =>
    (look.log(node, path, "entries")?.entries ?? none) as readonly SlotEntry<unknown>[];
  return {
    quorums,
    proposerPort: `${path}.links`,
    learnerPort: `${path}.links`,
    messageOf: (body) => body as PhaseMessage,
    promisedOf: (look, node) => (look.record(node, path, "promised") as Ballot | undefined) ?? noBallot,
    votesOf: (look, node) => (look.record(node, path, "votes") as readonly SlotVote<unknown>[] | undefined) ?? none,
    compactedOf: (look, node) => entriesAt(look, node).length,
    chosenOf(look, node, afterSlot) {
      const entries = entriesAt(look, node);
      const waiting = (look.state(node, path) as MultiPaxosSpec<unknown>["state"] | undefined)?.chosen;
      if (entries.length <= afterSlot && !waiting?.size) return none;
      return [...entries.slice(afterSlot), ...[...(waiting ?? [])].map(([slot, command]) => ({ slot, command }))];
    },
  };
};

/** The invariants of Paxos for each slot, for `n` replicas that run `multiPaxos()` at a port path. */
export const multiPaxosInvariants = (
  path: string,
  n: number,
  quorums: Quorums = majorityQuorums,
): readonly AnyProperty[] => {
  // A replica handles its own messages within one step, where no invariant sees them. So nothing can be checked with a
  // single replica. Likewise, a leader that is a quorum by itself casts and discards its vote within one step.
  if (n === 1) return [];
  const view = multiDecree(path, quorums);
  const nodes = Array.from({ length: n }, (_, node) => node);
  const choosesAlone = nodes.some((node) => quorums.isWrite([node], nodes));
  return [...invariantsOf(view), ...(choosesAlone ? [] : [chosenByQuorum(view)])];
};
