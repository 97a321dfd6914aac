import type { X509Certificate } from "node:crypto";
import { createServer, type Server, type Socket } from "node:net";
import { createServer as createTlsServer, type TLSSocket, type Server as TlsServer } from "node:tls";
import type { NodeId } from "../../../model/index.ts";
import { nameIn, readCredentials, type Security } from "../../host/index.ts";
import { authoritiesIn } from "../../host/tls/authorities.ts";
import { serialOf } from "../../store/auth/principal.ts";
import { tlsVersion } from "../../wire/tls-version.ts";
import type { Identity } from "../requests/caller.ts";

interface Refused {
  readonly kind: "refused";
  readonly why: string;
}

/** A server for clients, with its authentication. */
export interface ClientSocketServer {
  readonly server: Server;
  /** The identity of a connected client, or the reason why it may not connect. */
  readonly identify: (socket: Socket) => Identity | Refused;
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

const identify = (socket: TLSSocket, cluster: string): Identity | Refused => {
  const { subjectaltname, serialNumber } = socket.getPeerCertificate();
  const name = nameIn(subjectaltname);
  if (name === null) return { kind: "refused", why: "its certificate does not name a client of any cluster" };
  if (name.cluster === cluster) return { ...name, serial: serialOf(serialNumber) };
  return { kind: "refused", why: `its certificate is for cluster ${name.cluster}, not ${cluster}` };
};

/**
 * Creates a server that does not listen yet. With TLS, both sides present a certificate; clients and members of the
 * same cluster may connect.
 *
 * @throws CertificateError if the files are invalid.
 */
export const openServer = async (security: Security, cluster: string, member: NodeId): Promise<ClientSocketServer> => {
  if (security.kind === "open")
    return {
      server: createServer(),
      identify: () => ({ kind: "anonymous" }),
      reload: async () => {},
      expiresAtMs: () => null,
    };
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
    identify: (socket) => identify(socket as TLSSocket, cluster),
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
