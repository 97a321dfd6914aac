import { createHash, randomBytes } from "node:crypto";
import { accessLimits, type Login } from "../../../store/auth/access-types.ts";
import { replicaPrincipal } from "../../../store/auth/principal.ts";
import type { Caller } from "../../requests/caller.ts";
import { changeAccess } from "./backend/access.ts";
import type { Backend } from "./backend/backend.ts";
import { noLeader } from "./statuses.ts";

/** How long a valid token is not looked up again. That delays only its expiry: the store checks rights and password. */
const knownMs = 1_000;

type Verdict = Login | "invalid" | "not needed";

const digestOf = (token: string): string => createHash("sha256").update(token).digest("base64url");

/** A token is 256 random bits. The log has its digest, so it works at every replica, but can't be read from a disk. */
export class Tokens {
  readonly #backend: Backend;
  /** The store limits the number of valid tokens. */
  readonly #known = new Map<string, Login>();
  /** The dispatcher limits the number of calls that wait here. */
  readonly #checks = new Map<string, Promise<Verdict>>();
  readonly #renewing = new Set<string>();

  constructor(backend: Backend) {
    this.#backend = backend;
  }

  /** For a caller who has shown its password. @throws Status. */
  async issue(caller: Caller): Promise<{ readonly token: string; readonly revision: number }> {
    const token = randomBytes(32).toString("base64url");
    return {
      token,
      revision: await changeAccess(this.#backend, { kind: "keep token", digest: digestOf(token) }, caller),
    };
  }

  /** The user of a token that was found valid a moment ago. */
  known(token: string): Login | undefined {
    return this.#known.get(token);
  }

  /** An invalid token costs two reads, and neither a log entry nor a session. @throws Status. */
  check(token: string): Promise<Verdict> {
    const check = this.#checks.get(token) ?? this.#lookUp(token).finally(() => this.#checks.delete(token));
    this.#checks.set(token, check);
    return check;
  }

  async #lookUp(token: string): Promise<Verdict> {
    const question = { kind: "token", digest: digestOf(token) } as const;
    const { questions } = this.#backend.options.handler;
    const local = await questions.ask(question, replicaPrincipal, "serializable");
    const isFound = local?.kind === "access" && local.token !== null;
    // Another replica may have issued it just now.
    const result = isFound ? local : await questions.ask(question, replicaPrincipal, "linearizable");
    if (result === null && (local?.kind !== "access" || local.isEnabled)) throw noLeader;
    if (result?.kind !== "access" || !result.isEnabled) return "not needed";
    if (result.token === null) return "invalid";
    const { remainingMs, ...login } = result.token;
    this.#known.set(token, login);
    setTimeout(() => this.#known.delete(token), knownMs).unref();
    if (remainingMs < accessLimits.tokenTtlMs / 2) this.#renew(question.digest, login);
    return login;
  }

  /** Some clients never ask for a second token, since etcd's last as long as they are used. */
  #renew(digest: string, login: Login): void {
    if (this.#renewing.has(digest)) return;
    this.#renewing.add(digest);
    changeAccess(
      this.#backend,
      { kind: "keep token", digest },
      { identity: { kind: "anonymous" }, frontEnd: "etcd", login },
    )
      // The next use tries again.
      .catch(() => undefined)
      .finally(() => this.#renewing.delete(digest));
  }
}
