/*
 * Node resolves names with getaddrinfo, on two threads of its pool, and can't cancel a lookup. So two names without an
 * answer would delay every other name of the process, and its exit. Wherever the result is the same, we read the hosts
 * file and ask DNS ourselves, through c-ares, which needs no thread.
 */
import { promises as dns } from "node:dns";
import { onAbort } from "../abort-actions.ts";
import { within } from "../timers/within.ts";
import { planFor, readNameFiles } from "./name-settings.ts";

/** c-ares doubles the timeout with each try, so a name server has about 7 s. */
const resolverOptions = { timeout: 1_000, tries: 3 } as const;
/** Some name servers never answer a query for IPv6 addresses. The delay is that of RFC 8305, section 3. */
const secondAnswerMs = 50;

type Answer = { readonly addresses: readonly string[]; readonly code?: string };

const answerOf = (query: Promise<readonly string[]>): Promise<Answer> =>
  query.then(
    (addresses) => ({ addresses }),
    (error: NodeJS.ErrnoException) => ({ addresses: [], code: error.code ?? "EINVAL" }),
  );

const ask = async (resolver: dns.Resolver, name: string): Promise<Answer> => {
  const v4 = answerOf(resolver.resolve4(name));
  const v6 = answerOf(resolver.resolve6(name));
  const first = await v4;
  if (first.addresses.length === 0) return (await v6).addresses.length > 0 ? v6 : first;
  const second = await within(v6, secondAnswerMs, { addresses: [] });
  return { addresses: [...first.addresses, ...second.addresses] };
};

const unknownCodes: readonly string[] = ["ENOTFOUND", "ENODATA", "EBADNAME"];

/** Has the codes of getaddrinfo. As for a failed connection, `syscall` shows that no peer has refused anything. */
const lookupError = (host: string, code: string): Error => {
  const isUnknown = unknownCodes.includes(code);
  const why = isUnknown ? "no such host" : code === "ETIMEOUT" ? "DNS does not answer" : `DNS fails with ${code}`;
  const fields = { code: isUnknown ? "ENOTFOUND" : "EAI_AGAIN", syscall: "getaddrinfo", hostname: host };
  return Object.assign(new Error(`cannot resolve ${host}: ${why}`), fields);
};

/** As glibc does, goes on after an error of a name server, but leaves the search domains once it doesn't answer. */
const search = async (host: string, names: readonly string[], signal: AbortSignal): Promise<Answer> => {
  const resolver = new dns.Resolver(resolverOptions);
  const forget = onAbort(signal, () => resolver.cancel());
  let failure = "ENOTFOUND";
  try {
    for (const name of names) {
      if (signal.aborted || (failure === "ETIMEOUT" && name !== host.toLowerCase())) continue;
      const answer = await ask(resolver, name);
      if (answer.code === undefined) return answer;
      if (!unknownCodes.includes(answer.code)) failure = answer.code;
    }
    return { addresses: [], code: failure };
  } finally {
    forget();
    resolver.cancel();
  }
};

const askSystem = async (host: string): Promise<readonly string[]> => {
  try {
    return (await dns.lookup(host, { all: true })).map(({ address }) => address);
  } catch (error) {
    throw lookupError(host, (error as NodeJS.ErrnoException).code ?? "EINVAL");
  }
};

/** The addresses of a host name. Rejects with the code ENOTFOUND if the name doesn't exist, else with EAI_AGAIN. */
export const resolveName = async (host: string, signal: AbortSignal): Promise<readonly string[]> => {
  const plan = planFor(host, readNameFiles());
  if (plan.kind === "hosts file") return plan.addresses;
  if (plan.kind === "system") return askSystem(host);
  const { addresses, code } = await search(host, plan.names, signal);
  if (code === undefined) return addresses;
  // After a timeout, the system would wait for DNS too, and hold a thread meanwhile.
  if (plan.hasOtherSources && code !== "ETIMEOUT" && !signal.aborted) return askSystem(host);
  throw lookupError(host, code);
};
