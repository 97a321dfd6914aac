import type { NodeId } from "../../../model/index.ts";
import type { Decision } from "../commit/index.ts";
import type { Lists, StoreOperation } from "../transactions/transactional-store.ts";

/** The group that keeps the shard map. The groups with data count from 1. */
export const controller = 0;

/** Options of a sharded store. */
export interface ShardingOptions {
  /** The replicas of each group, first those of the controller. */
  readonly groups: readonly (readonly NodeId[])[];
  /** The first owner of each shard. */
  readonly owners: readonly number[];
  /** A shard is a range of this many consecutive keys. Keys count from 0. */
  readonly keysPerShard: number;
  /** Milliseconds after which an unanswered request is repeated. */
  readonly retryMs: number;
  /** Milliseconds that a replica takes to apply one command. */
  readonly costMs: number;
  /** A known bug to inject. */
  readonly bug?:
    | "two-owners"
    | "installs-shard-again"
    | "executes-retry-again"
    | "moves-locked-shard"
    | "ignores-prepared-locks"
    | "commits-despite-refusal"
    | undefined;
}

/** The shard of a key. */
export const shardOf = (key: number, { keysPerShard }: ShardingOptions): number => Math.floor(key / keysPerShard);

/** One attempt of a client. The client repeats it at the same group until that group answers. */
export interface Attempt {
  readonly clientId: NodeId;
  readonly number: number;
}

/** The operations of a transaction at one group. */
export interface Part {
  readonly group: number;
  readonly operations: readonly StoreOperation[];
}

/** The executed operations, or why they were refused. */
export type Result = readonly StoreOperation[] | "wrong group" | "locked";

/** The epoch of a shard counts its moves. */
export interface Handover {
  readonly shard: number;
  readonly epoch: number;
}

/** All messages. Each may be lost, repeated and delayed. */
export type ShardMessage =
  | ({ readonly kind: "execute"; readonly parts: readonly Part[] } & Attempt)
  | { readonly kind: "result"; readonly number: number; readonly result: Result }
  | ({
      readonly kind: "prepare";
      readonly coordinator: number;
      readonly operations: readonly StoreOperation[];
    } & Attempt)
  | ({ readonly kind: "vote"; readonly group: number; readonly result: Result } & Attempt)
  | ({ readonly kind: "decide"; readonly coordinator: number; readonly decision: Decision } & Attempt)
  | ({ readonly kind: "ended"; readonly group: number } & Attempt)
  | ({ readonly kind: "map?" } & Attempt)
  | ({ readonly kind: "move"; readonly shard: number; readonly to: number } & Attempt)
  | { readonly kind: "map"; readonly number: number; readonly owners: readonly number[] }
  | ({ readonly kind: "freeze"; readonly to: number } & Handover)
  | ({ readonly kind: "install"; readonly lists: Lists } & Handover)
  | ({ readonly kind: "installed" } & Handover)
  | ({ readonly kind: "drop" } & Handover);

/** The message of one kind. */
export type MessageOf<Kind> = Extract<ShardMessage, { readonly kind: Kind }>;

/** A message with its destination. */
export type Outgoing = { readonly message: ShardMessage } & (
  | { readonly group: number }
  | { readonly clientId: NodeId }
);

/** A group, modelled as one deterministic process that never fails. Replication provides that illusion. */
export interface GroupMachine<State> {
  /** The state before the first message. */
  readonly init: () => State;
  /** Handles a message, and returns the messages to send. */
  readonly apply: (s: State, m: ShardMessage) => readonly Outgoing[];
  /** The requests of this group that have no reply yet. */
  readonly outstanding: (s: State) => readonly Outgoing[];
  /** The shards for which it accepts operations. */
  readonly served: (s: State) => readonly number[];
}
