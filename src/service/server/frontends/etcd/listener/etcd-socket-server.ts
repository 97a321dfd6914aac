import type { X509Certificate } from "node:crypto";
import { createServer, type Server, type Socket } from "node:net";
import { createServer as createTlsServer, type TLSSocket } from "node:tls";
import { nameIn, readCredentials } from "../../../../host/index.ts";
import { authoritiesIn } from "../../../../host/tls/authorities.ts";
import { type Credentials, readServerCredentials } from "../../../../host/tls/credentials.ts";
import { handshakeFailureText } from "../../../../host/transport/handshake-failure.ts";
import { etcdAddressesOf, etcdSecurityOf } from "../../../config/etcd-configuration.ts";
import type { ReplicaConfiguration } from "../../../config/replica-configuration.ts";
import { Revocations } from "./revocations.ts";

type Verification =
  | { readonly kind: "accepted"; readonly certificate: X509Certificate | null }
  | { readonly kind: "refused"; readonly why: string };

/** The servers for etcd's clients, with their authentication. */
export interface EtcdSocketServer {
  /** One for each of `etcdAddressesOf`. */
  readonly servers: readonly Server[];
  readonly verify: (socket: Socket) => Verification;
  /** Reloads the files. Only the connections of revoked certificates are affected. @throws CertificateError. */
  readonly reload: () => Promise<void>;
  /** When the certificates expire, in milliseconds since 1970. Null without TLS. */
  readonly expiresAtMs: () => number | null;
}

/** Allows TLS 1.2. The native protocol demands TLS 1.3, but many clients of etcd don't support that version. */
const contextOf = ({ ca, cert, key }: Credentials) => ({ ca, cert, key, minVersion: "TLSv1.2" }) as const;

const isSame = (one: Credentials, other: Credentials): boolean =>
  one.ca.equals(other.ca) && one.cert.equals(other.cert) && one.key.equals(other.key);

const verify = (
  socket: TLSSocket,
  { cluster, etcd }: ReplicaConfiguration,
  revocations: Revocations | null,
  authorities: readonly X509Certificate[],
): Verification => {
  const certificate = socket.getPeerX509Certificate();
  if (certificate === undefined)
    return etcd?.clientCertificates === "optional"
      ? { kind: "accepted", certificate: null }
      : { kind: "refused", why: "it has no certificate" };
  if (!socket.authorized) return { kind: "refused", why: handshakeFailureText(new Error("not authorized"), socket) };
  // Check the cluster's name too, since one authority may issue the certificates of several clusters.
  if (etcd?.security === undefined && nameIn(certificate.subjectAltName)?.cluster !== cluster)
    return { kind: "refused", why: `its certificate does not name a client of cluster ${cluster}` };
  const why = revocations?.admit(socket, certificate, authorities) ?? null;
  return why === null ? { kind: "accepted", certificate } : { kind: "refused", why };
};

/** Creates servers that do not listen yet. @throws CertificateError if the files are invalid. */
export const openEtcdServer = async (
  configuration: ReplicaConfiguration,
  handshakeMsMax: number,
): Promise<EtcdSocketServer> => {
  const { cluster, member, etcd } = configuration;
  const security = etcdSecurityOf(configuration);
  const addresses = etcdAddressesOf(etcd!);
  if (security.kind === "open")
    return {
      servers: addresses.map(() => createServer({ noDelay: true })),
      verify: () => ({ kind: "accepted", certificate: null }),
      reload: async () => {},
      expiresAtMs: () => null,
    };
  const read = (): Promise<Credentials> =>
    etcd?.security === undefined ? readCredentials(security, cluster, member) : readServerCredentials(security);
  let credentials = await read();
  let authorities = authoritiesIn(credentials.ca);
  const revocations = etcd?.revocationListFile === undefined ? null : new Revocations(etcd.revocationListFile);
  await revocations?.reload();
  const servers = addresses.map(() =>
    createTlsServer({
      ...contextOf(credentials),
      ALPNProtocols: ["h2", "http/1.1"],
      requestCert: true,
      rejectUnauthorized: etcd?.clientCertificates !== "optional",
      handshakeTimeout: handshakeMsMax,
      noDelay: true,
    }),
  );
  const reloadCredentials = async (): Promise<void> => {
    const fresh = await read();
    // Replace the context only if the files have changed: a new context has new keys for session tickets, so clients
    // could not resume their TLS sessions.
    if (!isSame(fresh, credentials)) {
      for (const server of servers) server.setSecureContext(contextOf(fresh));
      authorities = authoritiesIn(fresh.ca);
    }
    credentials = fresh;
  };
  return {
    servers,
    verify: (socket) => verify(socket as TLSSocket, configuration, revocations, authorities),
    // A faulty certificate must not hold back a revocation, nor the other way round.
    reload: () => reloadCredentials().finally(() => revocations?.reload()),
    expiresAtMs: () => credentials.expiresAtMs,
  };
};
