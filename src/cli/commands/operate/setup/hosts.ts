import { isIP, isIPv6 } from "node:net";
import { isLoopback } from "../../../../service/server/config/etcd-configuration.ts";
import { addressText } from "../../../../service/wire/index.ts";
import { usage } from "../../../../tools/errors/cli-error.ts";

const ports = { peer: 7600, client: 7700, admin: 7800, etcd: 2379 } as const;

/** A name whose last label is a number would be taken for an IPv4 address. */
const isHostName = (text: string): boolean =>
  text.length <= 253 &&
  /^(?:[a-z0-9](?:[a-z0-9_-]{0,61}[a-z0-9])?(?:\.(?!$)|$))+$/.test(text) &&
  !/(^|\.)\d+$/.test(text);

/**
 * A host in its one canonical spelling, so that equal hosts compare equal.
 *
 * @throws CliError unless other machines can connect to it.
 */
export const hostOf = (text: string): string => {
  const bare = text.toLowerCase().replace(/^\[(.*)\]$/, "$1");
  const host = isIPv6(bare) && !bare.includes("%") ? new URL(`http://[${bare}]`).hostname.slice(1, -1) : bare;
  if ((isIP(host) === 0 && !isHostName(host)) || host.includes("%"))
    throw usage(
      `${JSON.stringify(text)} is not a host name or an IP address: give each host as a word of its own and without a port, such as db1.example or 10.0.0.1`,
    );
  if (host === "0.0.0.0" || host === "::")
    throw usage(`${text} names no machine: give the name or address at which the others reach it`);
  return host;
};

/** @throws CliError unless replicas on these hosts can reach each other, on the same ports. */
export const checkHosts = (hosts: readonly string[]): void => {
  const seen = new Set<string>();
  for (const host of hosts.map((one) => (one === "localhost" ? "127.0.0.1" : one))) {
    if (seen.has(host))
      throw usage(
        `${host} is given twice: each replica needs its own host, such as 127.0.0.2 for a try on one machine`,
      );
    seen.add(host);
  }
  const local = hosts.find(isLoopback);
  const remote = hosts.find((host) => !isLoopback(host));
  if (local !== undefined && remote !== undefined)
    throw usage(
      `${remote} cannot reach the loopback address ${local}: give loopback addresses for all hosts, or for none`,
    );
};

export const addressAt = (host: string, port: keyof typeof ports): string => addressText({ host, port: ports[port] });

/**
 * Where the replica of a host listens. Its own name won't do: Debian maps that name to 127.0.1.1, which no other machine
 * reaches.
 */
export const listenHostOf = (host: string): string => (isIP(host) !== 0 || isLoopback(host) ? host : "::");

/** Windows allows no colon in a file name, and `scp` would take it for the end of a host. */
export const folderNameOf = (host: string): string => host.replaceAll(":", "_");
