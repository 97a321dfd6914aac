import type { X509Certificate } from "node:crypto";
import type { NodeId, Signed } from "../../../model/index.ts";
import type { ClientMessage } from "../../consensus/pbft/index.ts";
import { nameIn } from "../../host/index.ts";
import { issuerOf } from "../../host/tls/authorities.ts";
import type { Identity } from "../requests/caller.ts";

/** The extended key usage of TLS clients. */
const clientAuth = "1.3.6.1.5.5.7.3.2";

/**
 * Decides which clients a PBFT replica trusts: exactly those that TLS trusts. There are two rules. A client is trusted
 * while a connection that TLS has accepted from it lasts. A client is also trusted if TLS would accept its certificate
 * now.
 *
 * The first rule keeps a running client working after its certificate was replaced: its id, and so its signatures, stay
 * bound to the certificate with which it started. The second rule covers requests that other replicas pass on.
 */
export class ClientTrust {
  readonly #cluster: string;
  readonly #authorities: () => readonly X509Certificate[];
  readonly #onRefused: (error: Error) => void;
  /** For each connection with a client certificate, the client that introduced itself on that connection. */
  readonly #clients = new Map<number, NodeId | null>();
  /** For each client, the number of connections on which it has introduced itself. */
  readonly #connections = new Map<NodeId, number>();
  /** For each greeting, the connection on which it arrived. */
  readonly #arrivals = new WeakMap<Signed<unknown>, number>();
  /**
   * Caches the chain of each certificate for each set of authorities, since every link of a chain costs a verification.
   */
  readonly #chains = new WeakMap<object, WeakMap<X509Certificate, readonly X509Certificate[] | null>>();

  constructor(cluster: string, authorities: () => readonly X509Certificate[], onRefused: (error: Error) => void) {
    this.#cluster = cluster;
    this.#authorities = authorities;
    this.#onRefused = onRefused;
  }

  /** TLS has accepted a connection. */
  opened(connection: number, identity: Identity): void {
    if (this.#isClient(identity)) this.#clients.set(connection, null);
  }

  /** A well-formed message arrived on a connection. */
  received(connection: number, received: unknown): void {
    const message = received as ClientMessage<unknown, unknown>;
    if (message.kind === "hello") this.#arrivals.set(message.hello, connection);
  }

  /** Called for a greeting that is addressed to this replica and has a valid signature. */
  greeted(hello: Signed<unknown>): void {
    const connection = this.#arrivals.get(hello);
    if (connection === undefined || !this.#clients.has(connection)) return;
    // A connection vouches for one identity at a time.
    this.closed(connection);
    this.#clients.set(connection, hello.signer);
    this.#connections.set(hello.signer, (this.#connections.get(hello.signer) ?? 0) + 1);
  }

  closed(connection: number): void {
    const client = this.#clients.get(connection);
    this.#clients.delete(connection);
    if (client == null) return;
    const others = this.#connections.get(client)! - 1;
    if (others === 0) this.#connections.delete(client);
    else this.#connections.set(client, others);
  }

  /** Whether a certificate is trusted even without a connection. If so, the other replicas trust it too. */
  isValid(certificate: X509Certificate): boolean {
    return this.#whyNot(certificate) === null;
  }

  /** Whether the client that signs with this certificate is trusted now. Reports a refusal. */
  trusts(client: NodeId, certificate: X509Certificate): boolean {
    const isConnected = this.#connections.has(client) && this.#isClient(nameIn(certificate.subjectAltName));
    const why = isConnected ? null : this.#whyNot(certificate);
    if (why !== null)
      this.#onRefused(
        new Error(`the certificate of ${certificate.subjectAltName?.split(", ")[0] ?? "an unnamed owner"} ${why}`),
      );
    return why === null;
  }

  /** A member's certificate doesn't count as a client's: a Byzantine member could otherwise write whatever it likes. */
  #isClient(identity: Identity | null): boolean {
    return identity?.kind === "client" && identity.cluster === this.#cluster;
  }

  #chainOf(certificate: X509Certificate): readonly X509Certificate[] | null {
    const authorities = this.#authorities();
    const chains = this.#chains.getOrInsertComputed(authorities, () => new WeakMap());
    if (!chains.has(certificate)) {
      const issuer = issuerOf(certificate, authorities);
      chains.set(certificate, issuer === undefined ? null : [certificate, issuer]);
    }
    return chains.get(certificate) ?? null;
  }

  #whyNot(certificate: X509Certificate): string | null {
    if (!this.#isClient(nameIn(certificate.subjectAltName)) || certificate.keyUsage?.includes(clientAuth) === false)
      return `is not for a client of ${this.#cluster}: with PBFT, requests need a client certificate`;
    const chain = this.#chainOf(certificate);
    if (chain === null) return "was not issued by an authority that this replica trusts: give the client a new one";
    const nowMs = Date.now();
    const invalid = chain.find(
      ({ validFrom, validTo }) => !(Date.parse(validFrom) <= nowMs && nowMs <= Date.parse(validTo)),
    );
    return invalid === undefined
      ? null
      : `is valid only from ${invalid.validFrom} to ${invalid.validTo}: renew it, or set the clock`;
  }
}
