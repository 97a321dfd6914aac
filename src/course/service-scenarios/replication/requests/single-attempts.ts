import { encode, type Module, type Port } from "../../../../model/index.ts";
import type { OperatorAction, ServiceReplica } from "../../../../service/replication/replica/replica-port.ts";
import type { Add } from "../counter.ts";

/** Calls at one replica. Each has a number that is unique in the run. */
export interface SingleAttempts extends Port {
  readonly requests: {
    /** Opens a session, and sends a command that adds 1 to the counter. A follower forwards both if it can. */
    readonly add: (call: number) => void;
    readonly query: (call: number) => void;
    readonly operate: (call: number, action: OperatorAction) => void;
  };
  readonly indications: {
    readonly ended: (call: number, how: string) => void;
  };
}

const ignore = (): void => undefined;

/** Clients that never retry, so that a lost request is noticed. Each call acts as a separate client. */
export const singleAttempts: Module<{
  provides: SingleAttempts;
  uses: { replica: ServiceReplica<Add, number, null, number> };
  state: { readonly pending: Set<number> };
}> = {
  name: "clients that never retry",
  source: "the contract",
  init: () => ({ pending: new Set() }),
  upon: {
    request: {
      add({ pending }, io, call) {
        pending.add(call);
        io.replica.receive(call, { kind: "forward" });
        io.replica.receive(call, { kind: "open", token: call });
      },
      query({ pending }, io, call) {
        pending.add(call);
        io.replica.receive(call, { kind: "query", consistency: "linearizable", ids: [1], queries: [null] });
      },
      operate: (_s, io, call, action) => io.replica.operate(call, action),
    },
    replica: {
      reply({ pending }, io, call, message) {
        if (message.kind === "opened") {
          const commands = encode([{ by: 1, author: io.self, number: call }]);
          const run = { session: message.session, doneBelow: 1, first: 1, count: 1, commands };
          io.replica.receive(call, { kind: "execute", run });
        } else if (pending.delete(call)) io.up.ended(call, "why" in message ? message.why : message.kind);
      },
      operated: (_s, io, call, refusal) => io.up.ended(call, refusal ?? "done"),
      addresses: ignore,
      applied: ignore,
      diverged: ignore,
      status: ignore,
    },
  },
};
