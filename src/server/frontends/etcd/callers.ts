import type { X509Certificate } from "node:crypto";
import { serialOf, wrongLogin } from "../../../store/auth/principal.ts";
import type { Caller } from "../../requests/caller.ts";
import type { MethodName } from "./schema/methods.ts";
import { statusOfRefusal } from "./statuses.ts";
import type { Tokens } from "./tokens.ts";

/** What a call presents. The listener has verified the certificate. */
export interface Credentials {
  readonly certificate: X509Certificate | null;
  readonly token: string | undefined;
}

const anonymous: Caller = { identity: { kind: "anonymous" }, frontEnd: "etcd" };

/** Like Go, it takes the last of several. */
const commonNameOf = (certificate: X509Certificate): string =>
  [certificate.toLegacyObject().subject?.CN ?? []].flat().at(-1) ?? "";

/** Finds out who makes a call: the user of its token, or else the common name of its certificate. */
export class Callers {
  readonly #cluster: string;
  readonly #tokens: Tokens;
  readonly #byCertificate = new WeakMap<X509Certificate, Caller>();

  constructor(cluster: string, tokens: Tokens) {
    this.#cluster = cluster;
    this.#tokens = tokens;
  }

  /** A stream keeps its caller when the token expires, but not when the password changes. @throws Status. */
  identify({ certificate, token, method }: Credentials & { readonly method: MethodName }): Caller | Promise<Caller> {
    const caller = certificate === null ? anonymous : this.#holderOf(certificate);
    // Clients send their old token when they ask for a new one.
    if (token === undefined || method === "Authenticate") return caller;
    const bare = token.replace(/^Bearer /, "");
    const known = this.#tokens.known(bare);
    if (known !== undefined) return { ...caller, login: known };
    return this.#tokens.check(bare).then((login) => {
      if (login === "not needed") return caller;
      if (login !== "invalid") return { ...caller, login };
      // etcd refuses each watch instead of their stream. Go's client then fetches a new token.
      if (method === "Watch") return { ...caller, login: wrongLogin };
      throw statusOfRefusal({ why: "authentication failed" });
    });
  }

  /** Never a member, whatever else it says: its authority may not be the cluster's. */
  #holderOf(certificate: X509Certificate): Caller {
    let caller = this.#byCertificate.get(certificate);
    if (caller === undefined) {
      const [client, serial] = [commonNameOf(certificate), serialOf(certificate.serialNumber)];
      caller = { identity: { kind: "client", cluster: this.#cluster, client, serial }, frontEnd: "etcd" };
      this.#byCertificate.set(certificate, caller);
    }
    return caller;
  }
}
