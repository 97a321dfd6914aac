import type { X509Certificate } from "node:crypto";
import { readFile } from "node:fs/promises";
import type { Socket } from "node:net";
import { CertificateError } from "../../../../host/errors.ts";
import { issuersOf } from "../../../../host/tls/authorities.ts";
import { type CertificateId, idOf, revokedIn } from "../../../../host/tls/revocation-list.ts";

const idsOf = (chain: readonly X509Certificate[]): readonly CertificateId[] | undefined => {
  try {
    return chain.map(idOf);
  } catch {
    return undefined;
  }
};

/** Applies a certificate revocation list to new and to open connections. */
export class Revocations {
  readonly #file: string;
  readonly #chains = new Map<Socket, readonly CertificateId[]>();
  #bytes: Buffer | null = null;
  /** The issuers that have revoked each serial number. */
  #revoked: ReadonlyMap<bigint, readonly string[]> = new Map();

  constructor(file: string) {
    this.#file = file;
  }

  /** Why a client is refused, or null. If a later list revokes it, its socket is destroyed with the reason. */
  admit(socket: Socket, certificate: X509Certificate, authorities: readonly X509Certificate[]): string | null {
    // Node shows a server the CAs that a client has sent neither in version 24 nor in a resumed session. So a CA can be
    // checked only if it is in the authority file.
    const issuers = issuersOf(certificate, authorities);
    if (issuers.length === 0)
      return `its CA, ${certificate.issuer?.replaceAll("\n", ", ")}, cannot be checked against the revocation list: append that CA's certificate to the authority file`;
    const chain = idsOf([certificate, ...issuers]);
    if (chain === undefined) return "its certificate is not valid DER";
    const why = this.#whyRevoked(chain);
    if (why !== null) return why;
    this.#chains.set(socket, chain);
    socket.once("close", () => this.#chains.delete(socket));
    return null;
  }

  /** @throws CertificateError, and then keeps the previous list. */
  async reload(): Promise<void> {
    try {
      const bytes = await readFile(this.#file);
      if (this.#bytes?.equals(bytes) === true) return;
      const revoked = new Map<bigint, string[]>();
      for (const { serial, issuer } of revokedIn(bytes)) revoked.getOrInsert(serial, []).push(issuer);
      this.#revoked = revoked;
      this.#bytes = bytes;
    } catch (cause) {
      const message = `cannot read the revocation list ${this.#file}: ${(cause as Error).message}`;
      throw new CertificateError(message, { cause });
    }
    for (const [socket, chain] of this.#chains) {
      const why = this.#whyRevoked(chain);
      if (why !== null) socket.destroy(new Error(why));
    }
  }

  /**
   * As in etcd, the serial number alone revokes a client's own certificate. For a CA, the issuer must match too: with
   * sequential numbers, a CA often has the same number as a certificate that it has revoked.
   */
  #whyRevoked(chain: readonly CertificateId[]): string | null {
    const revoked = chain.find(({ serial, issuer }, at) =>
      this.#revoked.get(serial)?.some((by) => at === 0 || by === issuer),
    );
    if (revoked === undefined) return null;
    const whose = revoked === chain[0] ? "its certificate" : "the certificate of its CA";
    return `${whose}, with the serial number ${revoked.serial.toString(16).toUpperCase()}, is revoked in ${this.#file}`;
  }
}
