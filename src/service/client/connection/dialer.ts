import type { Socket } from "node:net";
import { connect as connectTls, type PeerCertificate, type TLSSocket } from "node:tls";
import type { NodeId } from "../../../model/index.ts";
import { onAbort } from "../../host/abort-actions.ts";
import { type Address, CertificateError, nameIn, readClientCredentials, type Security } from "../../host/index.ts";
import { within } from "../../host/timers/within.ts";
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
/** A connection waits this long for the files, which may be on a volume that hangs, and then uses the cached pair. */
const readMsMax = 500;

/**
 * The certificate and key of a client, reloaded for new connections, so that renewing them needs no restart. If the
 * files are incomplete or do not belong together, the previous pair is used while it is valid.
 */
const renewedPair = async (
  security: Extract<Security, { readonly kind: "tls" }>,
  cluster: string,
): Promise<() => Promise<Credentials>> => {
  let pair = await readClientCredentials(security, cluster);
  let readAtMs = performance.now();
  let reading: Promise<Credentials> | null = null;
  const readAgain = async (): Promise<Credentials> => {
    try {
      pair = await readClientCredentials(security, cluster);
    } catch (error) {
      if (Date.now() > pair.expiresAtMs) throw error;
    } finally {
      readAtMs = performance.now();
      reading = null;
    }
    return pair;
  };
  return async () => {
    if (performance.now() >= readAtMs + pairMsMax) reading ??= readAgain();
    return reading === null ? pair : within(reading, readMsMax, pair);
  };
};

/**
 * How a client opens connections to the replicas of a cluster.
 *
 * @throws CertificateError if the files do not belong together, are not valid now, or are for another cluster.
 */
export const dialerOf = async (security: Security, cluster: string): Promise<Dial> => {
  if (security.kind === "open")
    return (_member, address, signal, timeoutMs) =>
      openSocket(address, signal, { timeoutMs, start: connectWithDirectReads });
  const currentPair = await renewedPair(security, cluster);
  return async (member, address, signal, timeoutMs = connectMsMax) => {
    const { ca, cert, key } = await currentPair();
    const socket = connectTls({
      ca,
      cert,
      key,
      ...tlsVersion,
      socket: await openSocket(address, signal, { timeoutMs }),
      // Replicas are identified by their member name, not by host.
      servername: "",
      checkServerIdentity: (_host, certificate) => identityError(certificate, cluster, member),
    });
    return secured(socket, signal, timeoutMs);
  };
};
