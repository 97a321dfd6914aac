import type { Socket } from "node:net";
import { connect as connectTls, type PeerCertificate, type TLSSocket } from "node:tls";
import type { NodeId } from "../../../model/index.ts";
import { onAbort } from "../../host/abort-actions.ts";
import { type Address, CertificateError, nameIn, readClientCredentials, type Security } from "../../host/index.ts";
import type { Credentials } from "../../host/tls/credentials.ts";
import { connectMsMax, openSocket } from "../../host/transport/open-socket.ts";
import { connectWithDirectReads } from "../../wire/direct-reads.ts";
import { tlsVersion } from "../../wire/tls-version.ts";

/** Opens an authenticated connection to a replica. Rejects if that fails, or `signal` is aborted. */
type Dial = (member: NodeId, address: Address, signal: AbortSignal, timeoutMs?: number) => Promise<Socket>;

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

/**
 * How long the client's certificate and key are cached. A client opens many connections at once when replicas restart.
 */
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
  if (security.kind === "open")
    return (_member, address, signal, timeoutMs) => openSocket(address, signal, timeoutMs, connectWithDirectReads);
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
