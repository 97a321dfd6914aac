import type { X509Certificate } from "node:crypto";
import { serialOf, wrongLogin } from "../../../store/auth/principal.ts";
import type { Caller } from "../../requests/caller.ts";
import { anonymous } from "./backend/backend.ts";
import { consistencyOfCall } from "./call-effects.ts";
import { isHealthMethod, type MethodName } from "./schema/methods.ts";
import { statusOfRefusal } from "./statuses.ts";
import type { Tokens, Verdict } from "./tokens.ts";

/** The credentials that a call presents. The listener has already verified the certificate. */
export interface CallerClaim {
  readonly method: MethodName;
  readonly certificate: X509Certificate | null;
  readonly token: string | undefined;
}

/** @throws Status. */
const withToken = (caller: Caller, verdict: Verdict, method: MethodName): Caller => {
  if (verdict === "not needed") return caller;
  if (verdict !== "invalid") return { ...caller, login: verdict };
  // As in etcd, an invalid token fails each watch but not the stream. Go's client then fetches a new token.
  if (method === "Watch") return { ...caller, login: wrongLogin };
  throw statusOfRefusal({ why: "authentication failed" });
};

/** The common name of a certificate. If there are several, the last one counts, as in Go. */
const commonNameOf = (certificate: X509Certificate): string =>
  [certificate.toLegacyObject().subject?.CN ?? []].flat().at(-1) ?? "";

/** Identifies the caller of a call: the user of the call's token, or else the common name of its certificate. */
export class Callers {
  readonly #cluster: string;
  readonly #tokens: Tokens;
  readonly #byCertificate = new WeakMap<X509Certificate, Caller>();

  constructor(cluster: string, tokens: Tokens) {
    this.#cluster = cluster;
    this.#tokens = tokens;
  }

  /**
   * A stream keeps its caller when the token expires, but loses its rights when the password changes. @throws Status.
   */
  identify({ method, certificate, token }: CallerClaim, request: object): Caller | Promise<Caller> {
    const caller = certificate === null ? anonymous : this.#holderOf(certificate);
    // Clients send their old token when they ask for a new one. Health checks need no login.
    if (token === undefined || method === "Authenticate" || isHealthMethod(method)) return caller;
    const verdict = this.#tokens.check(token.replace(/^Bearer /, ""), consistencyOfCall(method, request));
    if (verdict instanceof Promise) return verdict.then((found) => withToken(caller, found, method));
    return withToken(caller, verdict, method);
  }

  /**
   * The holder of a certificate is always a client, even if the certificate names a member: the etcd listener may trust
   * another authority than the cluster does.
   */
  #holderOf(certificate: X509Certificate): Caller {
    let caller = this.#byCertificate.get(certificate);
    if (caller === undefined) {
      const client = commonNameOf(certificate);
      const serial = serialOf(certificate.serialNumber);
      caller = { identity: { kind: "client", cluster: this.#cluster, client, serial }, frontEnd: "etcd" };
      this.#byCertificate.set(certificate, caller);
    }
    return caller;
  }
}
