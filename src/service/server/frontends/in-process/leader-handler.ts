import type { Connector, ReplicaLink } from "../../../client/connection/replica-link.ts";
import type { ClusterMember } from "../../../wire/cluster-file.ts";
import type { Caller } from "../../requests/caller.ts";
import type { FrontEndHandler, LocalConnection, ReplicaResponse } from "../../requests/request-handler.ts";

const connectMsMax = 3_000;

interface Relay {
  readonly ended: AbortController;
  /** Null until the leader has accepted the link. */
  link: ReplicaLink | null;
  readonly unsent: unknown[];
}

/**
 * A request handler that replaces this replica's own handler during a standstill. Each of its connections is a link to
 * the leader. `onLost` is called if a link fails.
 */
export const leaderHandler = (
  connectorFor: (caller: Caller) => Connector,
  { id: member, client: address }: ClusterMember,
  onLost: () => void,
): FrontEndHandler => {
  const relays = new Map<LocalConnection, Relay>();
  const connect = async (caller: Caller, relay: Relay, respond: (response: ReplicaResponse) => void): Promise<void> => {
    const { signal } = relay.ended;
    const link: ReplicaLink = await connectorFor(caller)(
      { member, address, signal, timeoutMs: connectMsMax },
      {
        onOpen() {
          relay.link = link;
          for (const request of relay.unsent.splice(0)) link.send(request);
        },
        onMessage: (message) => signal.aborted || respond(message as ReplicaResponse),
        onEnd: () => signal.aborted || onLost(),
      },
    );
    if (signal.aborted) link.destroy();
    else signal.addEventListener("abort", () => link.destroy());
  };
  return {
    open(caller, respond) {
      const connection: LocalConnection = { kind: "local", caller, id: 0 };
      const relay: Relay = { ended: new AbortController(), link: null, unsent: [] };
      relays.set(connection, relay);
      connect(caller, relay, respond).catch(() => relay.ended.signal.aborted || onLost());
      return connection;
    },
    handle(connection, request) {
      const relay = relays.get(connection as LocalConnection);
      if (relay?.link === null) relay.unsent.push(request);
      else relay?.link.send(request);
    },
    setKeepsUp(connection, keepsUp) {
      const link = relays.get(connection)?.link;
      if (keepsUp) link?.resume();
      else link?.pause();
    },
    close(connection) {
      relays.get(connection)?.ended.abort();
      relays.delete(connection);
    },
  };
};
