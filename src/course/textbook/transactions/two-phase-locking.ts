import type { IO, Module, NodeId } from "../../../model/index.ts";
import {
  type DatabaseRoles,
  databaseRoles,
  done,
  type ServerSpec,
  type StampedOperation,
} from "./transaction-client.ts";
import { conflicts, execute, type Lists } from "./transactional-store.ts";

/** The lock of a read is shared, and that of an append exclusive. */
type Lock = StampedOperation & { readonly client: NodeId };

interface State {
  readonly lists: Lists;
  /** Uncommitted writes, by client. */
  readonly writes: Map<NodeId, Lists>;
  held: Lock[];
  readonly waiting: Lock[];
}

/** Options of two-phase locking. */
export interface TwoPhaseLockingOptions {
  /** Key k is stored at server k modulo their number. */
  readonly servers: readonly NodeId[];
  /** Whether a transaction aborts instead of waiting for an older one. Otherwise transactions can deadlock. */
  readonly waitDie: boolean;
  /** A known bug to inject. */
  readonly bug?: "releases-read-locks-early" | "keeps-locks-after-abort" | undefined;
}

const server = ({ waitDie, bug }: TwoPhaseLockingOptions): Module<ServerSpec<State>> => {
  const holdersAgainst = (s: State, lock: Lock): readonly Lock[] =>
    s.held.filter((held) => held.client !== lock.client && conflicts(held, lock));

  const grant = (s: State, io: IO<ServerSpec<State>>, lock: Lock): void => {
    const writes: Lists = s.writes.getOrInsertComputed(lock.client, () => new Map());
    s.held.push(lock);
    io.clients.send(lock.client, done(execute(lock, writes, s.lists.get(lock.key))));
    if (bug === "releases-read-locks-early") s.held = s.held.filter(({ kind }) => kind !== "read");
  };

  return {
    name: "two-phase locking",
    source: "Eswaran, Gray, Lorie, Traiger 1976; Rosenkrantz, Stearns, Lewis 1978",
    init: () => ({ lists: new Map(), writes: new Map(), held: [], waiting: [] }),
    // The growing phase.
    whenever(s, io) {
      for (const lock of s.waiting.splice(0)) {
        if (holdersAgainst(s, lock).length === 0) grant(s, io, lock);
        else s.waiting.push(lock);
      }
      // Transactions wait only for younger ones, so they never wait in a cycle.
      for (const lock of s.waiting.splice(0)) {
        const dies = waitDie && holdersAgainst(s, lock).some(({ timestamp }) => timestamp < lock.timestamp);
        if (dies) io.clients.send(lock.client, { kind: "refused" });
        else s.waiting.push(lock);
      }
    },
    upon: {
      request: {},
      clients: {
        deliver(s, io, client, m) {
          if (m.kind === "read" || m.kind === "append") {
            s.waiting.push({ ...m, client });
            return;
          }
          if (m.kind === "commit") for (const [key, list] of s.writes.get(client) ?? []) s.lists.set(key, list);
          s.writes.delete(client);
          // The shrinking phase: a transaction releases its locks only when it needs no further one.
          const releases = bug === "keeps-locks-after-abort" ? m.kind === "commit" : true;
          if (releases) s.held = s.held.filter((lock) => lock.client !== client);
          io.clients.send(client, { kind: "ended", decision: m.kind });
        },
      },
    },
  };
};

/**
 * Strict two-phase locking over several servers: a transaction locks each key that it uses, and keeps all locks until it
 * ends. The result is strictly serializable.
 *
 * Source: Eswaran, Gray, Lorie, Traiger 1976; Rosenkrantz, Stearns, Lewis 1978 (wait-die).
 */
export const twoPhaseLocking = (options: TwoPhaseLockingOptions): DatabaseRoles =>
  databaseRoles(server(options), options.servers);
