import { assert, type IO, type Links, type Module, type Port } from "../../../model/index.ts";
import type { StoreOperation, TransactionalStore } from "../transactions/transactional-store.ts";
import {
  controller,
  type MessageOf,
  type Result,
  type ShardingOptions,
  type ShardMessage,
  shardOf,
} from "./shard-messages.ts";

/** Transactions on any keys, and moves of shards. One request is pending at a time. A refused transaction is retried. */
export interface ShardedStore extends Port {
  readonly requests: TransactionalStore["requests"] & {
    /** Moves a shard to a group. */
    readonly move: (shard: number, group: number) => void;
  };
  readonly indications: Pick<TransactionalStore["indications"], "committed"> & {
    /** The move is complete. `owners` is the shard map. */
    readonly moved: (owners: readonly number[]) => void;
  };
}

type Request = MessageOf<"execute" | "map?" | "move">;

interface State {
  owners: readonly number[];
  attempts: number;
  refusals: number;
  operations: readonly StoreOperation[];
  pending: Request | null;
}

interface ClientSpec {
  provides: ShardedStore;
  uses: { links: Links<ShardMessage> };
  state: State;
  timers: { resend: []; retry: [] };
}

type Io = IO<ClientSpec>;

const doublingsMax = 7;

/**
 * Sorts results into the order of their operations. Results arrive group by group, but the results for one key are
 * already in order.
 */
const inOrderOf = (
  operations: readonly StoreOperation[],
  results: readonly StoreOperation[],
): readonly StoreOperation[] => {
  const left = [...results];
  return operations.flatMap(({ key }) =>
    left.splice(
      left.findIndex((result) => result.key === key),
      1,
    ),
  );
};

/** A client that caches the shard map, and fetches it again when a group says that it is wrong. */
export const shardClient = (options: ShardingOptions): Module<ClientSpec> => {
  const { groups, owners, retryMs } = options;

  const send = (s: State, io: Io, request: Request): void => {
    s.pending = request;
    for (const node of groups[request.kind === "execute" ? request.parts[0]!.group : controller]!)
      io.links.send(node, request);
    io.timers.resend.set(retryMs);
  };

  const attempt = (s: State, io: Io): void => {
    const ownerOf = ({ key }: StoreOperation): number => s.owners[shardOf(key, options)]!;
    const parts = [...new Set(s.operations.map(ownerOf))].map((group) => ({
      group,
      operations: s.operations.filter((operation) => ownerOf(operation) === group),
    }));
    send(s, io, { kind: "execute", parts, clientId: io.self, number: ++s.attempts });
  };

  // Two transactions can refuse each other. Random pauses that grow let one of them go first.
  const backOff = (s: State, io: Io): void => {
    s.refusals = Math.min(s.refusals + 1, doublingsMax);
    io.timers.retry.set({ from: 1, to: 10 << s.refusals });
  };

  const conclude = (s: State, io: Io, result: Result): void => {
    if (typeof result !== "string") return io.up.committed(inOrderOf(s.operations, result));
    io.mark(result);
    if (result === "locked") backOff(s, io);
    else send(s, io, { kind: "map?", clientId: io.self, number: ++s.attempts });
  };

  return {
    name: "client of a sharded store",
    source: "DSLabs, lab 4",
    marks: ["wrong group", "locked"],
    init: () => ({ owners, attempts: 0, refusals: 0, operations: [], pending: null }),
    upon: {
      request: {
        transact(s, io, operations) {
          const isValid = operations.length > 0 && operations.every(({ key }) => shardOf(key, options) in owners);
          assert(
            isValid,
            `a transaction needs operations on keys from 0 to ${owners.length * options.keysPerShard - 1}`,
          );
          Object.assign(s, { operations, refusals: 0 });
          attempt(s, io);
        },
        move(s, io, shard, to) {
          const isValid = shard in owners && to in groups && to !== controller;
          assert(
            isValid,
            `a move needs a shard from 0 to ${owners.length - 1} and a group from 1 to ${groups.length - 1}`,
          );
          send(s, io, { kind: "move", shard, to, clientId: io.self, number: ++s.attempts });
        },
      },
      links: {
        deliver(s, io, _replica, m) {
          const request = s.pending;
          if ((m.kind !== "result" && m.kind !== "map") || m.number !== request?.number) return;
          s.pending = null;
          io.timers.resend.cancel();
          if (m.kind === "result") return conclude(s, io, m.result);
          s.owners = m.owners;
          if (request.kind === "move") io.up.moved(m.owners);
          else backOff(s, io);
        },
      },
      timer: { resend: (s, io) => send(s, io, s.pending!), retry: attempt },
    },
  };
};
