import type { NodeId } from "../../../../model/index.ts";
import { isReplicaMessage, type ReplicaMessage } from "../../../../service/consensus/pbft/messages.ts";
import type { PbftState } from "../../../../service/consensus/pbft/state.ts";
import type { Inspection } from "../../../../tools/checkers/properties/property.ts";
import type { VotesIn } from "../../../textbook/byzantine/vote-ledger.properties.ts";

/**
 * What the invariants know about the group of replicas. They compute it themselves, so that they notice a wrong quorum
 * in the protocol.
 */
export interface Group {
  /** The replicas are the processes 0 to n - 1. */
  readonly n: number;
  /** The largest f with n ≥ 3f + 1. */
  readonly f: number;
  /** The smallest size at which two quorums share f + 1 replicas. */
  readonly quorum: number;
  /** The number of replicas that may be faulty in the scenario. It can exceed `f`. */
  readonly liarsMax: number;
  /** The largest distance between the watermarks of any replica. */
  readonly windowSizeMax: number;
  /** The replica whose outgoing messages `lyingLinks` replaces with lies, or -1. The simulator treats it as correct. */
  readonly liar: NodeId;
}

export const groupOf = (given: Omit<Group, "f" | "quorum">): Group => {
  const f = Math.floor((given.n - 1) / 3);
  return { ...given, f, quorum: Math.ceil((given.n + f + 1) / 2) };
};

/** Where the replica's module and its links are in the stack. */
export const replicaPath = "replica";
export const linksPath = "replica.replicas";

/** The state of a replica; undefined if it is faulty or down. */
export const replicaAt = ({ n, liar }: Group, look: Inspection, node: NodeId): PbftState | undefined =>
  node >= n || node === liar ? undefined : (look.state(node, replicaPath) as PbftState | undefined);

/** Visits the correct replicas that may have changed. */
export const forChanged = (group: Group, look: Inspection, visit: (s: PbftState, node: NodeId) => void): void => {
  const last = look.node ?? group.n - 1;
  for (let node = look.node ?? 0; node <= last; node++) {
    const s = replicaAt(group, look, node);
    if (s !== undefined) visit(s, node);
  }
};

/** A statement that binds the replica that sends it. For a view change, `sequence` is that of its stable checkpoint. */
export interface Vote {
  readonly phase: "pre-prepare" | "prepare" | "commit" | "checkpoint" | "view-change";
  readonly view: number;
  readonly sequence: number;
  readonly digest: string;
}

/** Whether a vote supports a batch under a sequence number. */
export const isForBatch = ({ phase }: Vote): boolean => phase !== "checkpoint" && phase !== "view-change";

const statementsOf = (m: ReplicaMessage<unknown>, sender: NodeId): readonly Vote[] => {
  switch (m.kind) {
    case "pre-prepare":
    case "prepare":
      return m.order.signer === sender ? [m.order.body] : [];
    case "commit":
      return [{ phase: "commit", view: m.view, sequence: m.sequence, digest: m.digest }];
    case "checkpoint":
      return m.checkpoint.signer === sender ? [{ phase: "checkpoint", view: 0, ...m.checkpoint.body }] : [];
    case "view-change":
      return [{ phase: "view-change", view: m.change.body.view, ...m.change.body.stable }];
    case "new-view":
      return m.newView.signer === sender ? m.newView.body.orders.map(({ body }) => body) : [];
    default:
      return [];
  }
};

const votingKinds = new Set<unknown>(["pre-prepare", "prepare", "commit", "checkpoint", "view-change", "new-view"]);

type Votes = ReturnType<VotesIn<Vote>>;

/** Caches the votes in each message, because several invariants read the message, and do so again for each receiver. */
const parsed = new WeakMap<object, { readonly sender: NodeId; readonly votes: Votes }>();

export const votesIn: VotesIn<Vote> = (message, sender) => {
  if (!votingKinds.has((message as { readonly kind?: unknown } | null | undefined)?.kind)) return [];
  const known = parsed.get(message as object);
  if (known?.sender === sender) return known.votes;
  const statements = isReplicaMessage(message) ? statementsOf(message as ReplicaMessage<unknown>, sender) : [];
  const votes = statements.map((one) => [`${one.phase}/${one.view}/${one.sequence}/${one.digest}`, one] as const);
  parsed.set(message as object, { sender, votes });
  return votes;
};

/** The message in an event of the links, if it is well-formed and of this kind. */
export const messageOf = <Kind extends ReplicaMessage<unknown>["kind"]>(
  kind: Kind,
  [, message]: readonly unknown[],
): Extract<ReplicaMessage<unknown>, { readonly kind: Kind }> | undefined =>
  (message as { readonly kind?: unknown } | null | undefined)?.kind === kind && isReplicaMessage(message)
    ? (message as Extract<ReplicaMessage<unknown>, { readonly kind: Kind }>)
    : undefined;
