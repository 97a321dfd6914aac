import {
  assert,
  type Bound,
  type Channel,
  channel,
  type IO,
  type Module,
  type NodeId,
  type Nothing,
  stack,
} from "../../../model/index.ts";
import type { Decision } from "../commit/index.ts";
import type { StoreOperation, TransactionalStore } from "./transactional-store.ts";

/** An operation of the transaction with this timestamp. Timestamps are unique, and the lower one is older. */
export type StampedOperation = StoreOperation & { readonly timestamp: number };

type Request = StampedOperation | { readonly kind: "commit" } | { readonly kind: "abort" };

type Reply =
  | { readonly kind: "done"; readonly value?: readonly string[] }
  | { readonly kind: "refused" }
  | { readonly kind: "ended"; readonly decision: Decision };

/** The reply to an executed operation. */
export const done = ({ kind, value }: StoreOperation): Reply =>
  kind === "read" && value !== undefined ? { kind: "done", value } : { kind: "done" };

/** A server of transactions. It knows a transaction by its client. */
export interface ServerSpec<State> {
  provides: Nothing;
  uses: { clients: Channel<Reply, Request> };
  state: State;
}

interface ClientSpec {
  provides: TransactionalStore;
  uses: { servers: Channel<Request, Reply> };
  state: { timestamp: number; operations: readonly StoreOperation[]; next: number; readonly involved: Set<NodeId> };
}

const client = (servers: readonly NodeId[]): Module<ClientSpec> => {
  const end = (s: ClientSpec["state"], io: IO<ClientSpec>, kind: Decision): void => {
    for (const server of s.involved) io.servers.send(server, { kind });
  };
  const proceed = (s: ClientSpec["state"], io: IO<ClientSpec>): void => {
    const operation = s.operations[s.next];
    if (operation === undefined) return end(s, io, "commit");
    const server = servers[operation.key % servers.length]!;
    s.involved.add(server);
    io.servers.send(server, { ...operation, timestamp: s.timestamp });
  };
  return {
    name: "transaction manager",
    source: "Bernstein, Hadzilacos, Goodman 1987, 1.4",
    init: ({ self }) => ({ timestamp: self, operations: [], next: 0, involved: new Set() }),
    upon: {
      request: {
        transact(s, io, operations) {
          assert(operations.length > 0, "a transaction needs at least one operation");
          if (s.involved.size > 0) return io.note("ignored: a transaction is pending");
          Object.assign(s, { operations, next: 0 });
          proceed(s, io);
        },
      },
      servers: {
        deliver(s, io, server, m) {
          if (m.kind === "refused") return end(s, io, "abort");
          if (m.kind === "done") {
            const { value } = m;
            s.operations = s.operations.map((one, at) =>
              at === s.next && value !== undefined ? { kind: "read", key: one.key, value } : one,
            );
            s.next++;
            return proceed(s, io);
          }
          if (!s.involved.delete(server) || s.involved.size > 0) return;
          // After an abort the client keeps its timestamp. So its transaction eventually becomes the oldest, and
          // wait-die cannot starve it.
          if (m.decision === "abort") return io.up.aborted();
          s.timestamp += io.nodes.length;
          io.up.committed(s.operations);
        },
      },
    },
  };
};

/** A stack for each role. */
export interface DatabaseRoles {
  readonly server: Bound<Nothing>;
  readonly client: Bound<TransactionalStore>;
}

/** Connects servers to clients that send one operation at a time to the server of its key. */
export const databaseRoles = <State extends object>(
  server: Module<ServerSpec<State>>,
  servers: readonly NodeId[],
): DatabaseRoles => {
  const { caller, callee } = channel<Request, Reply>("transactions");
  return { server: stack(server, { clients: callee }), client: stack(client(servers), { servers: caller }) };
};
