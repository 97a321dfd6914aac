import type { Module, NodeId, Port, Sessions } from "../../../model/index.ts";
import type { ReplicaStatus, ServiceReplica } from "../replica/replica-port.ts";
import type { ServiceMessage, ToReplica } from "../service-messages.ts";
import type { Remembered } from "./client-sessions.ts";

/** The interface of a replica for its operator. */
export interface ReplicaDesk<Command, Answer> extends Port {
  readonly requests: {
    /** Requests a `status` indication. */
    readonly askStatus: () => void;
    /** Records the features that another replica has announced. */
    readonly learnFeatures: (peer: NodeId, features: readonly string[]) => void;
    /** Declares a restore from a backup, given the time of the backup and the time of the restore. */
    readonly markRestored: (copiedAtUs: number, restoredAtUs: number) => void;
  };
  readonly indications: {
    /** Another replica has a different state after the same entries. */
    readonly diverged: (index: number, peer: NodeId, ownHash: number, peerHash: number) => void;
    /** The answer to `askStatus`. */
    readonly status: (status: ReplicaStatus) => void;
    /**
     * A command was applied here, and was no duplicate. It is at position `place` of the entry at `index`. Emitted only
     * with the option `tells`.
     */
    readonly applied: (index: number, place: number, command: Command, end: Remembered<Answer>) => void;
  };
}

const requestKinds: Record<ToReplica<unknown>["kind"], true> = {
  open: true,
  execute: true,
  query: true,
  unfollow: true,
  "ask progress": true,
  close: true,
  forward: true,
};

const isForReplica = <A, Q, R>(message: ServiceMessage<A, Q, R>): message is ToReplica<Q> =>
  requestKinds[message.kind as keyof typeof requestKinds] === true;

/** Connects a replica to clients that reach it over session links, as in a simulation. */
export const clientDoor = <C, A, Q, R>(): Module<{
  provides: ReplicaDesk<C, A>;
  uses: { clients: Sessions<ServiceMessage<A, Q, R>>; replica: ServiceReplica<C, A, Q, R> };
  state: Record<never, never>;
}> => ({
  name: "door for clients",
  source: "the contract",
  init: () => ({}),
  upon: {
    request: {
      askStatus(_s, io) {
        io.replica.askStatus();
      },
      markRestored(_s, io, after, floor) {
        io.replica.operate(0, { kind: "restore", restore: { after, floor } });
      },
      learnFeatures(_s, io, peer, features) {
        io.replica.learnFeatures(peer, features);
      },
    },
    clients: {
      opened: () => undefined,
      ended(_s, io, client) {
        io.replica.left(client);
      },
      deliver(_s, io, client, message) {
        if (isForReplica(message)) io.replica.receive(client, message);
        else io.note("not for a replica");
      },
    },
    replica: {
      reply(_s, io, client, message) {
        io.clients.send(client, message);
      },
      operated: () => undefined,
      addresses: () => undefined,
      repairing: () => undefined,
      entriesLost: () => undefined,
      diverged(_s, io, index, peer, ownHash, peerHash) {
        io.up.diverged(index, peer, ownHash, peerHash);
      },
      applied(_s, io, index, place, command, end) {
        io.up.applied(index, place, command, end);
      },
      status(_s, io, status) {
        io.up.status(status);
      },
    },
  },
});
