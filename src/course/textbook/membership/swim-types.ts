import type { Links, NodeId, Port } from "../../../model/index.ts";

/** The statuses of a member. Within one incarnation, a status overrides those that are listed before it. */
export const memberStatuses = ["alive", "suspect", "dead", "left"] as const;

/** What a process believes about a member. */
export type MemberStatus = (typeof memberStatuses)[number];

/** An entry of a membership list. Only the member itself raises its incarnation number. */
export type Belief = readonly [node: NodeId, status: MemberStatus, incarnation: number];

/** A suspected process is still a member. */
export const isMember = (status: MemberStatus | undefined): boolean => status === "alive" || status === "suspect";

/** Maximum number of entries in a list, including former members. A whole list must fit into one datagram. */
export const membersMax = 256;

/** Weakly consistent membership: lists may differ for a while. A process joins by starting with a member in `io.nodes`. */
export interface GossipMembership extends Port {
  readonly requests: {
    /** Announces that this process leaves. It should keep running for a few periods, while the news spreads. */
    readonly leave: () => void;
  };
  readonly indications: {
    /** A member has joined, or refuted a suspicion. */
    readonly alive: (node: NodeId, incarnation: number) => void;
    /** A member has missed a probe. */
    readonly suspect: (node: NodeId, incarnation: number) => void;
    /** A member did not refute a suspicion in time. */
    readonly dead: (node: NodeId, incarnation: number) => void;
    /** A member has announced that it leaves. */
    readonly left: (node: NodeId, incarnation: number) => void;
  };
}

/** The messages of a probe. They name both of its ends, so a process that relays them needs no state. */
export interface Probe {
  readonly kind: "ping" | "ping-req" | "ack";
  readonly target: NodeId;
  readonly prober: NodeId;
  readonly period: number;
}

/** Every message can carry gossip. `sync` and its reply `list` carry the whole list. */
export type SwimMessage = (Probe | { readonly kind: "sync" | "list" }) & { readonly gossip?: readonly Belief[] };

/** The rules that known bugs change. */
export interface SwimRules {
  /** Gossip arrives in any order. The higher incarnation wins, and within an incarnation the worse status. */
  readonly overrides: (incarnationsAhead: number, statusesAhead: number) => boolean;
  /** A member refutes a rumor about itself with a higher incarnation number. */
  readonly refutingIncarnation: (rumored: number) => number;
  /** Whole lists also go to members that are believed dead. Otherwise the sides of a healed partition never meet again. */
  readonly syncsWith: (status: MemberStatus | undefined) => boolean;
}

/** Options of SWIM. */
export interface SwimOptions {
  /** T′ in the paper: the protocol period, at least three round trips. Default: 100. */
  readonly periodMs?: number;
  /** k in the paper: members that are asked to probe indirectly. Default: 3. */
  readonly relays?: number;
  /** Periods that a suspected member has to refute. Default: 5. */
  readonly suspicionPeriods?: number;
  /** Periods between two exchanges of the whole list. Default: 10. */
  readonly syncPeriods?: number;
  /** How targets are selected. Only `round-robin`, the default, bounds the time to detection. */
  readonly selection?: "round-robin" | "random";
  /**
   * Whether the processes of `io.nodes` are `members` from the start, or only `contacts` through which to join.
   * Default: `contacts`.
   */
  readonly known?: "members" | "contacts";
  readonly rules?: Partial<SwimRules>;
}

/** The types of the module. */
export interface Swim {
  provides: GossipMembership;
  uses: { links: Links<SwimMessage> };
  state: {
    list: Map<NodeId, Belief>;
    /** The entries that are still news, and how often each was sent. */
    timesSent: Map<NodeId, number>;
    period: number;
    /** The remaining targets of this round. */
    round: NodeId[];
    /** The target of this period, until it acknowledges. */
    probed: Belief | null;
  };
  timers: { period: []; noAck: []; suspicion: [node: NodeId] };
}
