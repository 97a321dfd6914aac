import { createHash, randomBytes } from "node:crypto";
import type { Consistency } from "../../../replication/index.ts";
import { accessLimits, type Login } from "../../../store/auth/access-types.ts";
import { replicaPrincipal } from "../../../store/auth/principal.ts";
import type { Caller } from "../../requests/caller.ts";
import { changeAccess } from "./backend/access.ts";
import { anonymous, type Backend, probe } from "./backend/backend.ts";
import { noLeader } from "./statuses.ts";

/**
 * How long the result of looking up a valid token is cached. The store still checks the rights and the password for
 * each call.
 */
const knownMs = 1_000;

export type Verdict = Login | "invalid" | "not needed";

interface Check {
  /**
   * When the look-up began, which bounds the verdict's age. A timer alone would not do, since it fires late in a paused
   * process.
   */
  readonly startedMs: number;
  verdict: Verdict | Promise<Verdict>;
}

const digestOf = (token: string): string => createHash("sha256").update(token).digest("base64url");

/**
 * Issues and checks tokens. A token is 256 random bits. The log holds only its digest, so the token works at every
 * replica but can't be recovered from a disk.
 */
export class Tokens {
  readonly #backend: Backend;
  /**
   * The recent look-ups by token. They are bounded: the store limits the valid tokens, and the dispatcher limits
   * waiting calls.
   */
  readonly #checks: Readonly<Record<Consistency, Map<string, Check>>> = {
    linearizable: new Map(),
    serializable: new Map(),
  };
  readonly #renewing = new Set<string>();

  constructor(backend: Backend) {
    this.#backend = backend;
  }

  /** Issues a token to a caller whose password has been checked. @throws Status. */
  async issue(caller: Caller): Promise<{ readonly token: string; readonly revision: number }> {
    const token = randomBytes(32).toString("base64url");
    return {
      token,
      revision: await changeAccess(this.#backend, { kind: "keep token", digest: digestOf(token) }, caller),
    };
  }

  /**
   * Looks up the login of a token. A replica that lags may still know a token that is no longer valid, so pass
   * `serializable` only for a call that reads that same lagging state. An invalid token costs reads, but neither a log
   * entry nor a session.
   *
   * @throws Status.
   */
  check(token: string, consistency: Consistency): Verdict | Promise<Verdict> {
    const checks = this.#checks[consistency];
    const nowMs = performance.now();
    const recent = checks.get(token);
    if (recent !== undefined && nowMs - recent.startedMs < knownMs) return recent.verdict;
    const verdict = this.#lookUp(digestOf(token), consistency);
    const check: Check = { startedMs: nowMs, verdict };
    checks.set(token, check);
    const forget = (): unknown => checks.get(token) === check && checks.delete(token);
    verdict.then((found) => {
      check.verdict = found;
      if (typeof found === "string") forget();
      else setTimeout(forget, knownMs).unref();
    }, forget);
    return verdict;
  }

  async #lookUp(digest: string, consistency: Consistency): Promise<Verdict> {
    // Catch up with a query first: the backend retries a query through an election, whereas `questions.ask` would fail.
    if (consistency === "linearizable") await this.#backend.query(probe, consistency, { caller: anonymous });
    const { questions } = this.#backend.options.handler;
    const result = await questions.ask({ kind: "token", digest }, replicaPrincipal, "serializable");
    if (result !== null && (result.kind !== "access" || !result.isEnabled)) return "not needed";
    if (result?.token == null) {
      // This replica may lag behind another one that has just issued the token, so repeat the look-up as a linearizable
      // read.
      if (consistency === "serializable") return this.#lookUp(digest, "linearizable");
      if (result === null) throw noLeader;
      return "invalid";
    }
    const { remainingMs, ...login } = result.token;
    if (remainingMs < accessLimits.tokenTtlMs / 2) this.#renew(digest, login);
    return login;
  }

  /**
   * Extends a token's lifetime. Some clients never ask for a second token, since etcd's tokens last as long as they are
   * used.
   */
  #renew(digest: string, login: Login): void {
    if (this.#renewing.has(digest)) return;
    this.#renewing.add(digest);
    changeAccess(this.#backend, { kind: "renew token", digest }, { ...anonymous, login })
      // If the renewal fails, the next use of the token tries again.
      .catch(() => undefined)
      .finally(() => this.#renewing.delete(digest));
  }
}
