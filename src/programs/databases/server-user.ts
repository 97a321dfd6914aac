// The user who runs the servers.
import { existsSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";

/** The ids with which a server is started. Without them, it has those of the command. */
export type ServerUser = { readonly uid: number; readonly gid: number } | undefined;

const nobody = 65_534;

/** By their bits in `linux/capability.h`. Root needs them to give a folder to another user, use it, and become that user. */
const neededCapabilities = { CHOWN: 0, DAC_OVERRIDE: 1, SETGID: 6, SETUID: 7 } as const;

const textOf = (path: string): string => (existsSync(path) ? readFileSync(path, "utf8") : "");

const hasCapabilities = (): boolean => {
  const [, hex = "0"] = /^CapEff:\s*(\w+)/m.exec(textOf("/proc/self/status")) ?? [];
  return Object.values(neededCapabilities).every((bit) => (BigInt(`0x${hex}`) & (1n << BigInt(bit))) !== 0n);
};

/** A user namespace may have no id but root's. A kernel without namespaces has no maps. */
const hasNobody = (map: string): boolean =>
  !existsSync(map) ||
  [...textOf(map).matchAll(/(\d+) +\d+ +(\d+)/g)].some(
    ([, first, count]) => Number(first) <= nobody && nobody < Number(first) + Number(count),
  );

const isRoot = (): boolean => process.getuid!() === 0;

/** No server needs to run as root, so root gives up its id if it can. */
export const serverUser = (): ServerUser => {
  const canSwitch = isRoot() && hasCapabilities() && ["/proc/self/uid_map", "/proc/self/gid_map"].every(hasNobody);
  return canSwitch ? { uid: nobody, gid: nobody } : undefined;
};

export const serversRunAsRoot = (): boolean => isRoot() && serverUser() === undefined;

export const rootRemedy: string = `run quorate as another user (docker run --user 1000), or give root the capabilities ${Object.keys(neededCapabilities).join(", ")} and a user id ${nobody} to switch to`;

export const hasPasswdEntry = (user: ServerUser): boolean =>
  textOf("/etc/passwd")
    .split("\n")
    .some((line) => line.split(":")[2] === String(user?.uid ?? process.getuid!()));

export const accessRemedy = (): string =>
  serverUser() === undefined
    ? "check that you may run it"
    : `as root, servers run as user ${nobody}, who must be able to reach them and ${tmpdir()}`;
