import { createHmac, randomBytes } from "node:crypto";
import { SerialQueue } from "../../host/files/serial-queue.ts";
import type { Login, PasswordHash } from "../../store/auth/access-types.ts";
import { passwordIdOf, replicaPrincipal, wrongLogin } from "../../store/auth/principal.ts";
import { absentHash, hashPassword, matchesHash } from "../../wire/passwords.ts";
import type { RequestLog } from "../log/request-log.ts";
import type { AccessQuestions } from "./access-questions.ts";
import type { Caller } from "./caller.ts";

/** The number of passwords that may wait to be hashed: about fifteen seconds of work. */
const waitingMax = 64;
const rememberedMax = 10_000;

export type LoginOutcome =
  | { readonly kind: "accepted"; readonly login: Login }
  /** The store refuses this login, if access control is enabled. */
  | { readonly kind: "wrong password"; readonly login: Login; readonly isEnabled: boolean }
  /** The replica has no leader, for example after its removal, or it has too many passwords to hash. */
  | { readonly kind: "unavailable"; readonly why: "no leader" | "overloaded" };

/** Hashes and checks passwords. They never leave this process, and only keyed digests of them stay in its memory. */
export class Logins {
  readonly #questions: Pick<AccessQuestions, "ask">;
  readonly #hasStaleRights: () => boolean;
  readonly #log: Pick<RequestLog, "onFailedLogin">;
  readonly #key = randomBytes(32);
  /** Pending and successful checks, oldest first. HTTP callers send their password with every request. */
  readonly #checks = new Map<string, Promise<boolean | null>>();
  readonly #jobs = new SerialQueue();
  #waiting = 0;

  constructor(
    questions: Pick<AccessQuestions, "ask">,
    hasStaleRights: () => boolean,
    log: Pick<RequestLog, "onFailedLogin">,
  ) {
    this.#log = log;
    this.#hasStaleRights = hasStaleRights;
    this.#questions = questions;
  }

  /** Null if too many passwords are waiting. */
  hash(password: string): Promise<PasswordHash | null> {
    return this.#inTurn(() => hashPassword(password));
  }

  /**
   * Checks a password. The local state, which may be stale, is enough to accept a password, because with each request
   * the store verifies that the user still has this password. Rejecting a password takes a linearizable read.
   */
  async check(
    user: string,
    password: string,
    { frontEnd, address }: Pick<Caller, "frontEnd" | "address">,
  ): Promise<LoginOutcome> {
    if (this.#hasStaleRights()) return { kind: "unavailable", why: "no leader" };
    const question = { kind: "password", user } as const;
    let refuted: PasswordHash | null = null;
    let isEnabled = false;
    let isKnown = false;
    for (const consistency of ["serializable", "linearizable"] as const) {
      const stored = await this.#questions.ask(question, replicaPrincipal, consistency);
      if (stored === null) return { kind: "unavailable", why: "no leader" };
      if (stored.kind === "refused") break;
      isEnabled = stored.isEnabled;
      isKnown = stored.password !== null;
      // Reject an empty password here. The store can't do so when it is set, since a native client sends only its hash.
      const hash: PasswordHash | null = (password === "" ? null : stored.password) ?? (isEnabled ? absentHash : null);
      if (hash === null || hash === refuted) continue;
      const matches = await this.#matches(password, hash);
      if (matches === null) return { kind: "unavailable", why: "overloaded" };
      if (matches) return { kind: "accepted", login: { user, passwordId: passwordIdOf(hash) } };
      refuted = hash;
    }
    if (isEnabled) this.#log.onFailedLogin(isKnown ? user : null, frontEnd, address);
    return { kind: "wrong password", login: wrongLogin, isEnabled };
  }

  async #matches(password: string, hash: PasswordHash): Promise<boolean | null> {
    const digest = createHmac("sha256", this.#key).update(hash).update(password).digest("base64");
    const known = this.#checks.get(digest);
    if (known !== undefined) return known;
    const check = this.#inTurn(() => matchesHash(password, hash));
    this.#checks.set(digest, check);
    const matches = await check;
    if (matches !== true) this.#checks.delete(digest);
    else if (this.#checks.size > rememberedMax) this.#checks.delete(this.#checks.keys().next().value!);
    return matches;
  }

  /** One job runs at a time, because the writes of the log need the same pool of threads. */
  async #inTurn<T>(job: () => Promise<T>): Promise<T | null> {
    if (this.#waiting >= waitingMax) return null;
    this.#waiting++;
    // If scrypt fails for lack of memory, the replica counts as overloaded.
    const result = this.#jobs.run(job).catch(() => null);
    return await result.finally(() => this.#waiting--);
  }
}
