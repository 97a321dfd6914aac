import type { X509Certificate } from "node:crypto";
import { nameIn } from "../../../host/index.ts";
import { uriOf } from "../../../host/tls/member-name.ts";
import type { Caller } from "../../requests/caller.ts";

/** What a call presents. The listener has verified the certificate. */
export interface Credentials {
  readonly certificate: X509Certificate | null;
  readonly token: string | undefined;
}

const anonymous: Caller = { identity: { kind: "anonymous" }, frontEnd: "etcd" };

/** Finds out who makes a call. */
export class Callers {
  readonly #byCertificate = new WeakMap<X509Certificate, Caller>();

  /** @throws Status. */
  identify({ certificate }: Credentials): Caller | Promise<Caller> {
    if (certificate === null) return anonymous;
    let caller = this.#byCertificate.get(certificate);
    if (caller === undefined) {
      const name = nameIn(certificate.subjectAltName);
      caller = name === null ? anonymous : { identity: name, frontEnd: "etcd" };
      this.#byCertificate.set(certificate, caller);
    }
    return caller;
  }
}

/** Callers with the same key share a session, and a connection for their reads. */
export const callerKeyOf = ({ identity }: Caller): string => (identity.kind === "anonymous" ? "" : uriOf(identity));
