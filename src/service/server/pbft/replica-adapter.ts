import type { Module, NodeId } from "../../../model/index.ts";
import {
  type ClientMessage,
  isClientMessage,
  type PbftStatus,
  type ReplicaService,
} from "../../consensus/pbft/index.ts";
import { hashOrFault, type ReplicaStatus, sizeOrNull } from "../../replication/index.ts";
import type { KeyValueState } from "../../store/index.ts";
import { hasSignature } from "../../wire/pbft/request-proof.ts";
import type { ReplicaPort } from "../replica/waiting-replica.ts";
import type { StoreMachine } from "./application.ts";

interface AdapterState {
  /** For each client, the connection on which it last introduced itself. */
  connections: Map<NodeId, number>;
  /** The inverse of `connections`. */
  clients: Map<number, NodeId>;
}

/** Converts PBFT's status to the form that Raft uses too: the primary is the leader, and the view is the term. */
const statusOf = (
  { view, isInView, primary, executed, stable, waiting }: PbftStatus,
  self: NodeId,
  replicas: readonly NodeId[],
  machine: StoreMachine,
  state: KeyValueState,
): ReplicaStatus => {
  const { hash, fault } = hashOrFault(machine, state);
  return {
    role: isInView && primary === self ? "leader" : "follower",
    term: view,
    leader: isInView ? primary : null,
    applied: executed,
    commit: executed,
    stateHash: hash,
    hashedAt: executed,
    stateFault: fault,
    configuration: { voters: replicas, votersOutgoing: [], learners: [] },
    snapshot: stable,
    waiting,
    divergedAt: null,
    stateSize: sizeOrNull(machine, state),
  };
};

/** Adapts a PBFT replica to the server's interface, which Raft replicas use too. */
export const pbftAdapter = (
  machine: StoreMachine,
  replicas: readonly NodeId[],
): Module<{
  provides: ReplicaPort;
  uses: { replica: ReplicaService<Uint8Array, Uint8Array> };
  state: AdapterState;
}> => ({
  name: "PBFT adapter",
  source: "Castro and Liskov 1999, section 4.1",
  init: () => ({ connections: new Map(), clients: new Map() }),
  upon: {
    request: {
      receive(s, io, connection, received) {
        const message = received as unknown as ClientMessage<Uint8Array, Uint8Array>;
        if (!isClientMessage(message)) io.note("ignores an invalid message");
        else if (message.kind === "hello") io.replica.greet(connection, message.hello);
        else if (message.kind === "request") {
          // Accept an unsigned request only from its own client. A faulty replica can connect like a client, and could
          // corrupt the MACs that are meant for the other replicas.
          const { request } = message;
          if (hasSignature(request) || s.clients.get(connection) === request.signer) io.replica.request(request);
          else io.note("ignores codes that do not come from their client", request.signer);
        }
      },
      left(s, _io, connection) {
        const client = s.clients.get(connection);
        s.clients.delete(connection);
        if (client !== undefined && s.connections.get(client) === connection) s.connections.delete(client);
      },
      askStatus: (_s, io) => io.replica.askStatus(),
      // The server itself refuses operators' requests, so none arrives here.
      operate: () => undefined,
      keepsUp: () => undefined,
      takeCommands: () => undefined,
      learnFeatures: () => undefined,
    },
    replica: {
      welcome(s, io, connection, client, sequence) {
        const before = s.clients.get(connection);
        if (before !== undefined && s.connections.get(before) === connection) s.connections.delete(before);
        s.clients.set(connection, client);
        s.connections.set(client, connection);
        io.up.reply(connection, { kind: "welcome", sequence } as never);
      },
      reply(s, io, reply) {
        const connection = s.connections.get(reply.body.client);
        if (connection !== undefined) io.up.reply(connection, { kind: "reply", reply } as never);
      },
      status(_s, io, status, application) {
        io.up.status(statusOf(status, io.self, replicas, machine, application as KeyValueState));
      },
    },
  },
});
