import { type Bound, type NodeId, stack } from "../../../model/index.ts";
import { type ClientMessage, clientWithIdentities } from "../../consensus/pbft/index.ts";
import type { Service } from "../../replication/index.ts";
import type { ClusterFile } from "../../wire/cluster-file.ts";
import { sessionsOfClient } from "../connection/client-host.ts";
import { ClientAuthenticator } from "./client-authenticator.ts";
import { clientSessions } from "./client-sessions.ts";
import { storeClient } from "./store-client.ts";

/** Milliseconds until a request without a result goes to all replicas. */
const retryMs = 400;

/** The modules of a client of a PBFT cluster, and the authenticator of its requests. */
export interface PbftClientParts {
  readonly stack: Bound<Service<unknown, unknown, unknown, unknown>>;
  readonly authenticator: ClientAuthenticator;
}

/** @throws CertificateError. */
export const pbftClientParts = async (
  { cluster, security, members }: ClusterFile,
  timeoutMs: number,
): Promise<PbftClientParts> => {
  const replicas: readonly NodeId[] = members.map(({ id }) => id).sort((one, other) => one - other);
  const links = stack(clientSessions(), { sessions: sessionsOfClient<ClientMessage<Uint8Array, Uint8Array>>() });
  const authenticator = await ClientAuthenticator.open(security, cluster, replicas);
  const client = clientWithIdentities<Uint8Array, Uint8Array>({ replicas, retryMs }, () => authenticator.renew());
  return {
    stack: stack(storeClient(timeoutMs), {
      replicas: stack(client, { replicas: links }),
    }),
    authenticator,
  };
};
