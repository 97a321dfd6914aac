/*
 * Reads the files by which Linux resolves names: resolv.conf(5), nsswitch.conf(5) and hosts(5). They are small and
 * local, and are read synchronously, so that a lookup doesn't wait for Node's thread pool.
 */
import { readFileSync } from "node:fs";
import { isIP } from "node:net";
import { hostname } from "node:os";

export interface NameFiles {
  readonly resolvConf: string;
  readonly nsswitch: string;
  readonly hosts: string;
  readonly hostname: string;
  readonly env: Readonly<Record<string, string | undefined>>;
}

export interface DnsPlan {
  readonly kind: "dns";
  /** Asked in turn. */
  readonly names: readonly string[];
  /** A name server has `attempts` times `timeoutMs` to answer. */
  readonly timeoutMs: number;
  readonly attempts: number;
  /** Whether the system may know a name that DNS doesn't. */
  readonly hasOtherSources: boolean;
}

/** How a name is resolved. */
export type NamePlan =
  | { readonly kind: "hosts file"; readonly addresses: readonly string[] }
  | DnsPlan
  /** Only the system's resolver can tell. */
  | { readonly kind: "system" };

const textOf = (path: string): string | null => {
  try {
    return readFileSync(path, "latin1");
  } catch {
    return null;
  }
};

/** Null on other systems, whose resolvers have settings that no file shows. */
export const readNameFiles = (): NameFiles | null => {
  const resolvConf = process.platform === "linux" ? textOf("/etc/resolv.conf") : null;
  if (resolvConf === null) return null;
  const nsswitch = textOf("/etc/nsswitch.conf") ?? "";
  return { resolvConf, nsswitch, hosts: textOf("/etc/hosts") ?? "", hostname: hostname(), env: process.env };
};

const wordsOf = (line: string): readonly string[] => line.replace(/#.*/, "").match(/\S+/g) ?? [];
const linesOf = (text: string): readonly (readonly string[])[] => text.split("\n").map(wordsOf);

const addressesInHosts = (hosts: string, name: string): readonly string[] =>
  hosts
    .toLowerCase()
    .split("\n")
    .filter((line) => line.includes(name))
    .map(wordsOf)
    .flatMap(([address = "", ...names]) => (isIP(address) !== 0 && names.includes(name) ? [address] : []));

const searchDomainsOf = ({ resolvConf, hostname, env }: NameFiles): readonly string[] => {
  if (env["LOCALDOMAIN"] !== undefined) return wordsOf(env["LOCALDOMAIN"]);
  const last = linesOf(resolvConf).findLast(([key]) => key === "search" || key === "domain");
  if (last !== undefined) return last.slice(1);
  return hostname.includes(".") ? [hostname.slice(hostname.indexOf(".") + 1)] : [];
};

const optionOf = (name: string, { resolvConf, env }: NameFiles): number | undefined => {
  const inFile = linesOf(resolvConf).flatMap(([key, ...options]) => (key === "options" ? options : []));
  const pattern = new RegExp(`^${name}:\\d+$`);
  const last = [...inFile, ...wordsOf(env["RES_OPTIONS"] ?? "")].findLast((option) => pattern.test(option));
  return last === undefined ? undefined : Number(last.slice(name.length + 1));
};

/** A name with fewer than `ndots` dots is tried with the search domains first. */
const namesToAsk = (name: string, files: NameFiles): readonly string[] => {
  if (name.endsWith(".")) return [name.slice(0, -1)];
  const searched = searchDomainsOf(files).map((domain) => `${name}.${domain}`.replace(/\.+$/, ""));
  const isAskedFirst = name.split(".").length > (optionOf("ndots", files) ?? 1);
  return [...new Set(isAskedFirst ? [name, ...searched] : [...searched, name])];
};

const sourcesOf = (nsswitch: string): readonly string[] => {
  const line = /^\s*hosts\s*:(.*)/m.exec(nsswitch)?.[1] ?? "files dns";
  return wordsOf(line.replace(/\[.*?\]/g, " "));
};

/** These answer only for local names, or through the name server in resolv.conf, as systemd's `resolve` does. */
const isOrdinary = (source: string): boolean => /^(?:files|dns|resolve|myhostname|mymachines|mdns.*)$/.test(source);

const isLocal = (name: string, { hostname }: NameFiles): boolean =>
  name === hostname.toLowerCase() || /(?:^|\.)(?:local|localhost)\.?$/.test(name);

/** `inet_aton` takes forms such as `127.1` and `0x7f000001`, which DNS doesn't know. */
const isNumeric = (name: string): boolean => /^(?:\d+|0x[\da-f]+)(?:\.(?:\d+|0x[\da-f]+)){0,3}$/.test(name);

/** Leaves a name to the system unless the hosts file, and after it DNS, are what the system would ask. */
export const planFor = (host: string, files: NameFiles | null): NamePlan => {
  const name = host.toLowerCase();
  if (files === null || isNumeric(name)) return { kind: "system" };
  const sources = sourcesOf(files.nsswitch);
  const beforeDns = sources.slice(0, Math.max(0, sources.indexOf("dns")));
  if (!beforeDns.includes("files") || !beforeDns.every(isOrdinary)) return { kind: "system" };
  const addresses = addressesInHosts(files.hosts, name);
  if (addresses.length > 0) return { kind: "hosts file", addresses };
  const hasOtherSources = sources.some((source) => source !== "files" && source !== "dns");
  if (hasOtherSources && isLocal(name, files)) return { kind: "system" };
  // The defaults and limits are those of glibc.
  const timeoutMs = 1_000 * Math.min(optionOf("timeout", files) || 5, 30);
  const attempts = Math.min(optionOf("attempts", files) || 2, 5);
  return { kind: "dns", names: namesToAsk(name, files), timeoutMs, attempts, hasOtherSources };
};
