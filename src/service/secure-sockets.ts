import type { X509Certificate } from "node:crypto";
import { createServer, type Server, type Socket } from "node:net";
import {
  connect as connectTls,
  createServer as createTlsServer,
  type PeerCertificate,
  type TLSSocket,
  type Server as TlsServer,
} from "node:tls";
import type { NodeId } from "../model/index.ts";
import { onAbort } from "../node/abort-actions.ts";
import { CertificateError, nameIn, readClientCredentials, readCredentials, type Security } from "../node/index.ts";
import { authoritiesIn } from "../node/security/authorities.ts";
import type { Credentials } from "../node/security/credentials.ts";
import { connectMsMax, openSocket } from "../node/transport/open-socket.ts";
import type { Dial } from "./server-connections.ts";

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

const tlsVersion = { minVersion: "TLSv1.3" } as const;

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

/** Verifies that the server is the intended member of this cluster, whatever its address is. */
const identityError = (certificate: PeerCertificate, cluster: string, member: NodeId): Error | undefined => {
  const name = nameIn(certificate.subjectaltname);
  if (name?.kind === "member" && name.cluster === cluster && name.member === member) return undefined;
  return new CertificateError(
    `it has the certificate of ${certificate.subjectaltname ?? "an unnamed owner"}, not that of replica ${member} of ${cluster}`,
  );
};

/** Waits for the TLS handshake. */
const secured = (socket: TLSSocket, signal: AbortSignal, timeoutMs: number): Promise<Socket> =>
  new Promise((resolve, reject) => {
    const keep = onAbort(signal, () => void socket.destroy(new Error("cancelled")));
    socket.once("close", keep);
    socket.setTimeout(timeoutMs, () => socket.destroy(new Error(`no answer within ${timeoutMs / 1_000} s`)));
    socket.once("error", reject);
    socket.once("secureConnect", () => {
      keep();
      socket.setTimeout(0);
      socket.removeListener("error", reject);
      resolve(socket);
    });
  });

/** Cache time of a client's credentials, since it opens many connections at once when replicas restart. */
const pairMsMax = 500;

/**
 * The certificate and key of a client, reloaded for new connections, so that renewing them needs no restart. If the
 * files are incomplete or do not belong together, the previous pair is used while it is valid.
 */
const renewedPair = async (
  security: Extract<Security, { readonly kind: "tls" }>,
  cluster: string,
): Promise<() => Promise<Credentials>> => {
  let pair = Promise.resolve(await readClientCredentials(security, cluster));
  let readAtMs = performance.now();
  const readAgain = async (before: Credentials): Promise<Credentials> => {
    try {
      return await readClientCredentials(security, cluster);
    } catch (error) {
      if (Date.now() > before.expiresAtMs) throw error;
      return before;
    }
  };
  return async () => {
    if (performance.now() < readAtMs + pairMsMax) return pair;
    readAtMs = performance.now();
    const before = await pair;
    const fresh = readAgain(before);
    // After an error, the next connection tries again, with the last valid pair as the fallback.
    pair = fresh.catch(() => before);
    return fresh;
  };
};

/**
 * How a client opens connections to the replicas of a cluster.
 *
 * @throws CertificateError if the files do not belong together, are not valid now, or are for another cluster.
 */
export const dialerOf = async (security: Security, cluster: string): Promise<Dial> => {
  if (security.kind === "open") return (_member, address, signal, timeoutMs) => openSocket(address, signal, timeoutMs);
  const currentPair = await renewedPair(security, cluster);
  return async (member, address, signal, timeoutMs = connectMsMax) => {
    const { ca, cert, key } = await currentPair();
    const socket = connectTls({
      ca,
      cert,
      key,
      ...tlsVersion,
      socket: await openSocket(address, signal, timeoutMs),
      // Replicas are identified by their member name, not by host.
      servername: "",
      checkServerIdentity: (_host, certificate) => identityError(certificate, cluster, member),
    });
    return secured(socket, signal, timeoutMs);
  };
};
