import { promises as dns } from "node:dns";
import { onAbort } from "../abort-actions.ts";
import { within } from "../timers/within.ts";
import type { DnsPlan } from "./name-settings.ts";

/** The addresses of a name, or else the code of the error. */
export type Answer = { readonly addresses: readonly string[]; readonly code?: string };

/** A query is repeated at this interval, while the earlier ones stay open. c-ares would drop their late answers. */
const resendMs = 2_000;
/** The next name server is asked after this long, so that a dead one doesn't delay every lookup by its timeout. */
const headStartMs = 1_000;
/** Some name servers never answer a query for IPv6 addresses. */
const secondAnswerMs = 1_000;

const silence: Answer = { addresses: [], code: "ETIMEOUT" };

export const isUnknownName = (code: string): boolean => ["ENOTFOUND", "ENODATA", "EBADNAME"].includes(code);

/** Whether a name server knows the answer, so that no other one need be asked. */
const isFinal = ({ code }: Answer): boolean => code === undefined || isUnknownName(code);

const answerOf = (records: Promise<readonly string[]>): Promise<Answer> =>
  records.then(
    (addresses) => ({ addresses }),
    (error: NodeJS.ErrnoException) => ({ addresses: [], code: error.code ?? "EINVAL" }),
  );

const query = async (resolver: dns.Resolver, name: string): Promise<Answer> => {
  const v4 = answerOf(resolver.resolve4(name));
  const v6 = answerOf(resolver.resolve6(name));
  const first = await v4;
  const second = await within(v6, secondAnswerMs, silence);
  const addresses = [...first.addresses, ...second.addresses];
  if (addresses.length > 0) return { addresses };
  // A name without an IPv4 address depends on the second answer.
  return first.code === "ENODATA" ? v6 : first;
};

/** The queries of one lookup. */
class Search {
  readonly #plan: DnsPlan;
  readonly #servers = new dns.Resolver().getServers();
  readonly #resolvers: dns.Resolver[] = [];
  #isOver = false;

  constructor(plan: DnsPlan) {
    this.#plan = plan;
  }

  /** As glibc does, goes on after an error, but leaves the search domains once DNS doesn't answer. */
  async run(host: string): Promise<Answer> {
    let failure = "ENOTFOUND";
    for (const name of this.#plan.names) {
      if (failure === silence.code && name !== host.toLowerCase()) continue;
      const answer = await this.#askFrom(0, name);
      if (answer.code === undefined) return answer;
      if (!isUnknownName(answer.code) && failure !== silence.code) failure = answer.code;
    }
    return { addresses: [], code: failure };
  }

  end(): void {
    this.#isOver = true;
    for (const resolver of this.#resolvers) resolver.cancel();
  }

  /** Asks the name servers from index `at` on. The first one has the last word on a name that a later one lacks. */
  async #askFrom(at: number, name: string): Promise<Answer> {
    const own = this.#askServer(at, name);
    if (at >= this.#servers.length - 1) return own;
    const early = await within(own, headStartMs, silence);
    if (isFinal(early)) return early;
    const later = this.#askFrom(at + 1, name);
    const first = await Promise.race([own, later]);
    if (first.code === undefined) return first;
    const answer = await (isFinal(first) ? within(own, this.#plan.timeoutMs, silence) : own);
    return isFinal(answer) ? answer : later;
  }

  async #askServer(at: number, name: string): Promise<Answer> {
    const { timeoutMs, attempts } = this.#plan;
    const answers: Promise<Answer>[] = [];
    for (let leftMs = attempts * timeoutMs; leftMs > 0 && !this.#isOver; leftMs -= resendMs) {
      const answer = query(this.#newResolver(at, leftMs), name);
      // A query that times out leaves the decision to the later ones.
      answers.push(answer.then((one) => (one.code === silence.code ? new Promise<never>(() => undefined) : one)));
      const first = await within(Promise.race(answers), Math.min(leftMs, resendMs), null);
      if (first !== null) return first;
    }
    return silence;
  }

  /** A resolver with several name servers wouldn't go on after SERVFAIL, and a used one would shorten its timeout. */
  #newResolver(at: number, timeout: number): dns.Resolver {
    // Before Node 24.5, `maxTimeout` is ignored, and a query lasts at most 5 s.
    const options = { timeout, maxTimeout: timeout, tries: 1 };
    const resolver = new dns.Resolver(options);
    if (this.#servers.length > 1) resolver.setServers([this.#servers[at]!]);
    this.#resolvers.push(resolver);
    return resolver;
  }
}

/** Asks DNS through c-ares, which needs no thread, and can be cancelled. */
export const askDns = async (host: string, plan: DnsPlan, signal: AbortSignal): Promise<Answer> => {
  const search = new Search(plan);
  const forget = onAbort(signal, () => search.end());
  try {
    return await search.run(host);
  } finally {
    forget();
    search.end();
  }
};
