import type { NodeId } from "../../../model/index.ts";
import type { Decision } from "../commit/index.ts";
import { conflicts, execute, type Lists, type StoreOperation } from "../transactions/transactional-store.ts";
import { type Coordination, coordinate, countReply, requestsOf } from "./commit-across-groups.ts";
import {
  type Attempt,
  controller,
  type GroupMachine,
  type MessageOf,
  type Outgoing,
  type Result,
  type ShardingOptions,
  type ShardMessage,
  shardOf,
} from "./shard-messages.ts";

interface Shard {
  readonly epoch: number;
  isServed: boolean;
  readonly lists: Lists;
}

interface State {
  readonly shards: Shard[];
  /** The latest attempt of each client, with this group's vote. */
  readonly sessions: Map<NodeId, { readonly number: number; readonly result: Result }>;
  /** Transactions that wait for their decision, by client. Each holds locks on the keys of its operations. */
  readonly prepared: Map<NodeId, { readonly operations: readonly StoreOperation[]; readonly writes: Lists }>;
  readonly coordinations: Map<NodeId, Coordination>;
}

const initialState = (group: number, options: ShardingOptions): State => ({
  shards: options.owners.map((owner) => ({ epoch: 0, isServed: owner === group, lists: new Map() })),
  sessions: new Map(),
  prepared: new Map(),
  coordinations: new Map(),
});

const locksOf = (s: State): readonly StoreOperation[] =>
  [...s.prepared.values()].flatMap(({ operations }) => operations);
const latestOf = (s: State, clientId: NodeId): number => s.sessions.get(clientId)?.number ?? 0;

const freeze = (s: State, { shard, epoch, to }: MessageOf<"freeze">, options: ShardingOptions): readonly Outgoing[] => {
  const { bug } = options;
  const own = s.shards[shard]!;
  if (epoch <= own.epoch) return [];
  own.isServed = false;
  if (bug === "two-owners") own.isServed = true;
  // Don't hand over the shard while prepared transactions may still write to it. The controller will repeat its
  // request.
  const isUnlocked = locksOf(s).every(({ key }) => shardOf(key, options) !== shard) || bug === "moves-locked-shard";
  return isUnlocked ? [{ group: to, message: { kind: "install", shard, epoch, lists: new Map(own.lists) } }] : [];
};

const install = (
  s: State,
  { shard, epoch, lists }: MessageOf<"install">,
  { bug }: ShardingOptions,
): readonly Outgoing[] => {
  const isNew = epoch > s.shards[shard]!.epoch || bug === "installs-shard-again";
  if (isNew) s.shards[shard] = { epoch, isServed: true, lists: new Map(lists) };
  return [{ group: controller, message: { kind: "installed", shard, epoch } }];
};

const drop = (s: State, { shard, epoch }: MessageOf<"drop">): void => {
  if (epoch > s.shards[shard]!.epoch) s.shards[shard] = { epoch, isServed: false, lists: new Map() };
};

/** A group that stores shards, hands them over, and takes part in transactions. */
export const shardGroup = (group: number, options: ShardingOptions): GroupMachine<State> => {
  const { bug } = options;
  const shardWith = (s: State, key: number): Shard => s.shards[shardOf(key, options)]!;

  /** Takes all locks or none. No transaction waits, so there is no deadlock. */
  const lockAndExecute = (s: State, clientId: NodeId, operations: readonly StoreOperation[]): Result => {
    if (!operations.every(({ key }) => shardWith(s, key).isServed)) return "wrong group";
    const locks = bug === "ignores-prepared-locks" ? [] : locksOf(s);
    if (locks.some((lock) => operations.some((operation) => conflicts(lock, operation)))) return "locked";
    const writes: Lists = new Map();
    s.prepared.set(clientId, { operations, writes });
    return operations.map((one) => execute(one, writes, shardWith(s, one.key).lists.get(one.key)));
  };

  /** Remembers even a refusal: the client then tries elsewhere, so a delayed duplicate must not succeed here. */
  const prepare = (s: State, { clientId, number }: Attempt, operations: readonly StoreOperation[]): Result => {
    const isNew = number > latestOf(s, clientId) || bug === "executes-retry-again";
    if (isNew) s.sessions.set(clientId, { number, result: lockAndExecute(s, clientId, operations) });
    return s.sessions.get(clientId)!.result;
  };

  const finish = (s: State, clientId: NodeId, decision: Decision): void => {
    if (decision === "commit")
      for (const [key, list] of s.prepared.get(clientId)?.writes ?? []) shardWith(s, key).lists.set(key, list);
    s.prepared.delete(clientId);
  };

  const transact = (s: State, m: Extract<ShardMessage, Attempt>): readonly Outgoing[] => {
    const { clientId, number } = m;
    if (number < latestOf(s, clientId)) return [];
    switch (m.kind) {
      case "execute": {
        const result = prepare(s, m, m.parts[0]!.operations);
        if (m.parts.length > 1 && typeof result !== "string") return coordinate(s.coordinations, m, result);
        // Within one group, one log entry is the whole transaction.
        finish(s, clientId, "commit");
        return [{ clientId, message: { kind: "result", number, result } }];
      }
      case "prepare":
        return [
          {
            group: m.coordinator,
            message: { kind: "vote", clientId, number, group, result: prepare(s, m, m.operations) },
          },
        ];
      case "decide":
        finish(s, clientId, m.decision);
        return [{ group: m.coordinator, message: { kind: "ended", clientId, number, group } }];
      case "vote":
      case "ended":
        return countReply(s.coordinations, m, (decision) => finish(s, clientId, decision), bug);
      default:
        return [];
    }
  };

  return {
    init: () => initialState(group, options),
    apply(s, m) {
      if (m.kind === "freeze") return freeze(s, m, options);
      if (m.kind === "install") return install(s, m, options);
      if (m.kind === "drop") drop(s, m);
      return "clientId" in m ? transact(s, m) : [];
    },
    outstanding: (s) => [...s.coordinations.values()].flatMap(requestsOf),
    served: (s) => s.shards.flatMap(({ isServed }, shard) => (isServed ? [shard] : [])),
  };
};
