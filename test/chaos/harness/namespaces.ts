import { type ChildProcess, execFile, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { promisify } from "node:util";
import type { CutKind } from "./cutting-proxy.ts";
import type { Network } from "./network.ts";
import type { Routes } from "./routes.ts";

const run = promisify(execFile);

/** This environment variable is set in the child process that runs inside the private namespace. */
const insideVariable = "QUORATE_CHAOS_NAMESPACE";
const hub = "hub";
const membersPerOctet = 250;

/** Member ids keep growing in a long run, so addresses come from a /16 network. */
const addressOfMember = (id: number): string =>
  `10.77.${1 + Math.floor(id / membersPerOctet)}.${1 + (id % membersPerOctet)}`;

const tools: readonly (readonly string[])[] = [
  ["unshare", "--version"],
  ["nsenter", "--version"],
  ["ip", "-V"],
  ["ss", "-V"],
];
const own = ["--user", "--map-root-user", "--net"] as const;

/** Returns the reason why namespaces are unavailable, or null if they work. */
const unavailableReason = (): string | null => {
  for (const [tool, ...args] of tools)
    if (spawnSync(tool!, args).status !== 0) return `${tool} was not found: install util-linux and iproute2`;
  const { status, stderr } = spawnSync("unshare", [...own, "ip", "link", "add", hub, "type", "bridge"], {
    encoding: "utf8",
  });
  return status === 0 ? null : `the kernel does not permit them (${stderr.trim()})`;
};

/**
 * Re-executes this command in a private network namespace, which leaves the host's network untouched and disappears on
 * exit. Returns the child's exit code, or null if this process is that child.
 *
 * @throws Error if namespaces are unavailable.
 */
export const enterOwnNetwork = async (): Promise<number | null> => {
  if (process.env[insideVariable] !== undefined) return null;
  const why = unavailableReason();
  if (why !== null) throw new Error(why);
  const child = spawn("unshare", [...own, process.execPath, ...process.argv.slice(1)], {
    stdio: "inherit",
    env: { ...process.env, [insideVariable]: "1" },
  });
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const) process.on(signal, () => child.kill(signal));
  const [code] = (await once(child, "exit")) as [number | null];
  return code ?? 1;
};

/**
 * Gives each replica its own network namespace, linked to one bridge. A partition is a blackhole route in one or both
 * namespaces. A reset also kills the existing connections with `ss -K`.
 */
export class Namespaces implements Network {
  /** One idle process per namespace keeps it alive while its replica is down. */
  readonly #holders = new Map<number, ChildProcess>();

  private constructor() {}

  static async open(): Promise<Namespaces> {
    await run("ip", ["link", "set", "lo", "up"]);
    await run("ip", ["link", "add", hub, "type", "bridge"]);
    await run("ip", ["address", "add", "10.77.0.1/16", "dev", hub]);
    await run("ip", ["link", "set", hub, "up"]);
    return new Namespaces();
  }

  async attach(id: number): Promise<void> {
    // `cat` exits when its stdin closes, so it can't outlive this process.
    const holder = spawn("unshare", ["--net", "sh", "-c", "echo up; exec cat"], { stdio: ["pipe", "pipe", "inherit"] });
    this.#holders.set(id, holder);
    await once(holder.stdout!, "data");
    const name = `member${id}`;
    await run("ip", ["link", "add", name, "type", "veth", "peer", "name", "wire", "netns", String(holder.pid)]);
    await run("ip", ["link", "set", name, "master", hub, "up"]);
    await this.#inside(id, ["ip", "link", "set", "lo", "up"]);
    await this.#inside(id, ["ip", "address", "add", `${addressOfMember(id)}/16`, "dev", "wire"]);
    await this.#inside(id, ["ip", "link", "set", "wire", "up"]);
  }

  hostOf(id: number): string {
    return addressOfMember(id);
  }

  routesOf(): Routes {
    return {};
  }

  prefixOf(id: number): readonly string[] {
    return ["nsenter", "--target", String(this.#holders.get(id)!.pid), "--net"];
  }

  async cut(one: number, other: number, kind: CutKind): Promise<void> {
    // A blackhole route drops only outgoing packets, so it goes on the sending side.
    const ends = [
      ...(kind === "replies lost" ? [] : [[one, other] as const]),
      ...(kind === "requests lost" ? [] : [[other, one] as const]),
    ];
    await Promise.all(ends.map(([at, to]) => this.#inside(at, ["ip", "route", "replace", "blackhole", routeTo(to)])));
    if (kind === "reset")
      await Promise.all(ends.map(([at, to]) => this.#inside(at, ["ss", "-Kt", "dst", addressOfMember(to)])));
  }

  async heal(one: number, other: number): Promise<void> {
    // An overlapping fault may already have deleted the route.
    await this.#inside(one, ["ip", "route", "del", "blackhole", routeTo(other)]).catch(() => undefined);
    await this.#inside(other, ["ip", "route", "del", "blackhole", routeTo(one)]).catch(() => undefined);
  }

  close(): void {
    for (const holder of this.#holders.values()) holder.stdin!.end();
  }

  async #inside(id: number, command: readonly string[]): Promise<void> {
    const [tool, ...args] = [...this.prefixOf(id), ...command];
    await run(tool!, args);
  }
}

const routeTo = (id: number): string => `${addressOfMember(id)}/32`;
