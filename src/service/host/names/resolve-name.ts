/*
 * Node calls getaddrinfo on two threads of its pool, and can't cancel a call. So two names without an answer would delay
 * every other name of the process, and its exit. The program getent makes the same call in a process that we can end.
 */
import { promises as dns } from "node:dns";
import { existsSync } from "node:fs";
import { isIP } from "node:net";

type Addresses = readonly string[];

const getent = "/usr/bin/getent";
const getentMsMax = 60_000;
/** The exit code of getent for a name without an address, whatever the reason. */
const notFound = 2;
/** The shortest timeout that resolv.conf can set. */
const dnsTimeoutMsMin = 1_000;

/** Has the fields of Node's error. As for a failed connection, `syscall` shows that no peer has refused anything. */
const lookupError = (host: string, elapsedMs: number): Error => {
  const isPrompt = elapsedMs < dnsTimeoutMsMin;
  const why = isPrompt
    ? "no such host, or DNS is down"
    : `no address from DNS after ${Math.round(elapsedMs / 1_000)} s`;
  const fields = { code: isPrompt ? "ENOTFOUND" : "EAI_AGAIN", syscall: "getaddrinfo", hostname: host };
  return Object.assign(new Error(`cannot resolve ${host}: ${why}`), fields);
};

const askNode = (host: string): Promise<Addresses> =>
  dns.lookup(host, { all: true }).then(
    (found) => found.map(({ address }) => address),
    () => [],
  );

/** Each line starts with an address, and each address has several lines. */
const addressesIn = (output: string): Addresses =>
  [...new Set(output.match(/^\S+/gm))].filter((address) => isIP(address) !== 0);

/** Rejects if getent can't be used. */
const askGetent = async (host: string, signal: AbortSignal): Promise<Addresses> => {
  const { execFile } = await import("node:child_process");
  return new Promise((resolve, reject) => {
    execFile(getent, ["ahosts", host], { signal, timeout: getentMsMax }, (error, output) => {
      if (error === null) resolve(addressesIn(output));
      else if (error.code === notFound || error.signal || signal.aborted) resolve([]);
      else reject(error);
    });
  });
};

/** `localhost` needs no DNS, and getent would take a name that starts with a dash for an option. */
const isForGetent = (host: string): boolean =>
  process.platform === "linux" && host !== "localhost" && !host.startsWith("-") && existsSync(getent);

/** The addresses of a host name, as the system resolves it. Rejects if there are none. */
export const resolveName = async (host: string, signal: AbortSignal): Promise<Addresses> => {
  const startMs = performance.now();
  const addresses = await (isForGetent(host) ? askGetent(host, signal).catch(() => askNode(host)) : askNode(host));
  if (addresses.length === 0) throw lookupError(host, performance.now() - startMs);
  return addresses;
};
