import type { X509Certificate } from "node:crypto";
import { readFile } from "node:fs/promises";
import type { Socket } from "node:net";
import { CertificateError } from "../../../../host/errors.ts";
import { revokedSerialsIn, serialsOfChain } from "../../../../host/tls/revocation-list.ts";

/** Applies a certificate revocation list to new and to open connections. */
export class Revocations {
  readonly #file: string;
  readonly #connections = new Map<Socket, readonly bigint[]>();
  #bytes: Buffer | null = null;
  #revoked: ReadonlySet<bigint> = new Set();

  constructor(file: string) {
    this.#file = file;
  }

  /** Why a client is refused, or null. In that case, a later list that revokes the client closes its connection. */
  admit(socket: Socket, certificate: X509Certificate): string | null {
    const serials = serialsOfChain(certificate);
    const revoked = serials.find((serial) => this.#revoked.has(serial));
    if (revoked !== undefined) {
      const whose = revoked === serials[0] ? "its certificate" : "the certificate of its CA";
      return `${whose}, with the serial number ${revoked.toString(16).toUpperCase()}, is revoked in ${this.#file}`;
    }
    this.#connections.set(socket, serials);
    socket.once("close", () => this.#connections.delete(socket));
    return null;
  }

  /** @throws CertificateError, and then keeps the previous list. */
  async reload(): Promise<void> {
    try {
      const bytes = await readFile(this.#file);
      if (this.#bytes?.equals(bytes) === true) return;
      this.#revoked = revokedSerialsIn(bytes);
      this.#bytes = bytes;
    } catch (cause) {
      throw new CertificateError(`cannot read the revocation list ${this.#file}: ${(cause as Error).message}`, {
        cause,
      });
    }
    for (const [socket, serials] of this.#connections)
      if (serials.some((serial) => this.#revoked.has(serial))) socket.destroy();
  }
}
