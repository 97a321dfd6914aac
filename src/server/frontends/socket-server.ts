import type { X509Certificate } from "node:crypto";
import { createServer, type Server, type Socket } from "node:net";
import { createServer as createTlsServer, type TLSSocket, type Server as TlsServer } from "node:tls";
import { nameIn, readCredentials, type Security } from "../../host/index.ts";
import { authoritiesIn } from "../../host/tls/authorities.ts";
import type { NodeId } from "../../model/index.ts";
import { tlsVersion } from "../../wire/tls-version.ts";

/** A server for clients, with its access control. */
export interface ClientSocketServer {
  readonly server: Server;
  /** Why a client is not allowed to connect; null if it is. */
  readonly whyNot: (socket: Socket) => string | null;
  /**
   * Reloads the certificate. Existing connections are not affected.
   *
   * @throws CertificateError.
   */
  readonly reload: () => Promise<void>;
  /** Expiry of the certificate or the CA, whichever is first, in milliseconds since 1970; null without TLS. */
  readonly expiresAtMs: () => number | null;
  /** The authorities that new connections are checked against; absent without TLS. */
  readonly authorities?: () => readonly X509Certificate[];
}

const whyNotOf =
  (cluster: string) =>
  (socket: Socket): string | null => {
    const name = nameIn((socket as TLSSocket).getPeerCertificate().subjectaltname);
    if (name === null) return "its certificate does not name a client of any cluster";
    return name.cluster === cluster ? null : `its certificate is for cluster ${name.cluster}, not ${cluster}`;
  };

/**
 * Creates a server that does not listen yet. With TLS, both sides present a certificate; clients and members of the
 * same cluster may connect.
 *
 * @throws CertificateError if the files are invalid.
 */
export const openServer = async (security: Security, cluster: string, member: NodeId): Promise<ClientSocketServer> => {
  if (security.kind === "open")
    return { server: createServer(), whyNot: () => null, reload: async () => {}, expiresAtMs: () => null };
  const { expiresAtMs: firstExpiresAtMs, ...first } = await readCredentials(security, cluster, member);
  let expiresAtMs = firstExpiresAtMs;
  let authorities = authoritiesIn(first.ca);
  const server: TlsServer = createTlsServer({
    ...first,
    ...tlsVersion,
    requestCert: true,
    rejectUnauthorized: true,
    handshakeTimeout: 5_000,
  });
  return {
    server,
    whyNot: whyNotOf(cluster),
    reload: async () => {
      const { expiresAtMs: freshExpiresAtMs, ...fresh } = await readCredentials(security, cluster, member);
      server.setSecureContext({ ...fresh, ...tlsVersion });
      expiresAtMs = freshExpiresAtMs;
      authorities = authoritiesIn(fresh.ca);
    },
    expiresAtMs: () => expiresAtMs,
    authorities: () => authorities,
  };
};
