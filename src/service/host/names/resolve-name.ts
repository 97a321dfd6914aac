/*
 * Node resolves names with getaddrinfo, on two threads of its pool, and can't cancel a lookup. So two names without an
 * answer would delay every other name of the process, and its exit. Wherever the result is the same, we read the hosts
 * file and ask DNS ourselves.
 */
import { promises as dns } from "node:dns";
import { askDns, isUnknownName } from "./ask-dns.ts";
import { planFor, readNameFiles } from "./name-settings.ts";

/** If DNS takes longer to fail, the system's resolver would wait for it too, and hold a thread meanwhile. */
const promptFailureMsMax = 500;

/** Has the codes of getaddrinfo. As for a failed connection, `syscall` shows that no peer has refused anything. */
const lookupError = (host: string, code: string): Error => {
  const isUnknown = isUnknownName(code);
  const why = isUnknown ? "no such host" : code === "ETIMEOUT" ? "DNS does not answer" : `DNS fails with ${code}`;
  const fields = { code: isUnknown ? "ENOTFOUND" : "EAI_AGAIN", syscall: "getaddrinfo", hostname: host };
  return Object.assign(new Error(`cannot resolve ${host}: ${why}`), fields);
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
  const startMs = performance.now();
  const { addresses, code } = await askDns(host, plan, signal);
  if (code === undefined) return addresses;
  const isPrompt = performance.now() - startMs < promptFailureMsMax;
  if (plan.hasOtherSources && isPrompt && !signal.aborted) return askSystem(host);
  throw lookupError(host, code);
};
