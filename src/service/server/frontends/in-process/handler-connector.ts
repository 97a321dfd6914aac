import type { Connector, LinkEvents, ReplicaLink } from "../../../client/connection/replica-link.ts";
import { socketConnector } from "../../../client/connection/socket-connector.ts";
import { descriptorShortage } from "../../../host/descriptors.ts";
import type { LoginRequest } from "../../../wire/login-protocol.ts";
import type { ReplicaConfiguration } from "../../config/replica-configuration.ts";
import { type Caller, principalOf } from "../../requests/caller.ts";
import type { FrontEndHandler, RelayedConnection, ReplicaRequest } from "../../requests/request-handler.ts";
import { LocalLink } from "./local-link.ts";
import { pacedConnector } from "./paced-connector.ts";

/** Wraps a link to another replica, so that its requests pass this replica's handler first. */
const relayedLink = (handler: FrontEndHandler, caller: Caller, link: ReplicaLink): ReplicaLink => {
  const connection: RelayedConnection = { kind: "relayed", caller, relay: (request) => link.send(request) };
  return {
    send: (message) => handler.handle(connection, message as ReplicaRequest),
    flush: () => link.flush(),
    pause: () => link.pause(),
    resume: () => link.resume(),
    checkLiveness: () => link.checkLiveness(),
    close: () => link.close(),
    destroy: (error) => link.destroy(error),
  };
};

/**
 * Connectors for the clients that a front end runs on behalf of its callers. Every request of such a client first
 * reaches this replica's handler in-process, together with the caller's identity. The client follows the leader and
 * fails over like any other client, so the handler relays the requests that are meant for other replicas. Forwarding
 * between replicas cannot replace this relay: forwarding stalls when this replica's disk does.
 */
export const handlerConnectors = (
  handler: FrontEndHandler,
  { cluster, member, security }: ReplicaConfiguration,
): ((caller: Caller) => Connector) => {
  let network: Promise<Connector> | null = null;
  return (caller) => async (target, events) => {
    if (target.member === member) return new LocalLink(handler, caller, events);
    network ??= socketConnector(security, cluster, (socket) => descriptorShortage(socket, "relay")).then(
      pacedConnector,
      (error: unknown) => {
        // The certificate files may just be changing, so the next attempt reads them again.
        network = null;
        throw error;
      },
    );
    const connect = await network;
    const onOpen: LinkEvents["onOpen"] = (features) => {
      // Without TLS, the other replica can't tell that this client is a member, and so treats the caller as anonymous.
      if (security.kind === "tls")
        link.send({ kind: "act for", principal: principalOf(caller) } satisfies LoginRequest);
      events.onOpen(features);
    };
    const link: ReplicaLink = await connect(target, { ...events, onOpen });
    return relayedLink(handler, caller, link);
  };
};
