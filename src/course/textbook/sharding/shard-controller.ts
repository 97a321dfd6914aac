import type { NodeId } from "../../../model/index.ts";
import type { Attempt, GroupMachine, MessageOf, Outgoing, ShardingOptions } from "./shard-messages.ts";

interface State {
  owners: readonly number[];
  readonly epochs: number[];
  /** Moves in progress, by shard. */
  readonly moves: Map<number, MessageOf<"move">>;
  /** The latest move of each client: a delayed copy must not move a shard again. */
  readonly accepted: Map<NodeId, number>;
}

const mapFor = ({ owners }: State, { clientId, number }: Attempt): Outgoing => ({
  clientId,
  message: { kind: "map", number, owners },
});

const freeze = (s: State, { shard, to }: MessageOf<"move">): Outgoing => ({
  group: s.owners[shard]!,
  message: { kind: "freeze", shard, epoch: s.epochs[shard]!, to },
});

const beginMove = (s: State, move: MessageOf<"move">): readonly Outgoing[] => {
  if (s.moves.has(move.shard)) return [];
  if (move.number <= (s.accepted.get(move.clientId) ?? 0)) return [mapFor(s, move)];
  s.accepted.set(move.clientId, move.number);
  if (s.owners[move.shard] === move.to) return [mapFor(s, move)];
  s.epochs[move.shard]!++;
  s.moves.set(move.shard, move);
  return [freeze(s, move)];
};

const endMove = (s: State, { shard, epoch }: MessageOf<"installed">): readonly Outgoing[] => {
  const move = s.moves.get(shard);
  if (move === undefined || epoch !== s.epochs[shard]) return [];
  const oldOwner = s.owners[shard]!;
  s.owners = s.owners.with(shard, move.to);
  s.moves.delete(shard);
  return [{ group: oldOwner, message: { kind: "drop", shard, epoch } }, mapFor(s, move)];
};

/**
 * The controller keeps the shard map and drives each move: the old owner freezes the shard, the new owner installs it,
 * and the old owner drops its copy. The map only guides clients. Each group knows by itself which shards it serves.
 */
export const shardController = ({ owners }: ShardingOptions): GroupMachine<State> => ({
  init: () => ({ owners, epochs: owners.map(() => 0), moves: new Map(), accepted: new Map() }),
  apply(s, m) {
    if (m.kind === "move") return beginMove(s, m);
    if (m.kind === "installed") return endMove(s, m);
    return m.kind === "map?" ? [mapFor(s, m)] : [];
  },
  outstanding: (s) => [...s.moves.values()].map((move) => freeze(s, move)),
  served: () => [],
});
