/*
 * Runs a case on the real kernel. Each host is a network namespace behind a router, which drops packets silently, as no
 * rule on the sender would. All of them lie in a user namespace of their own, so the machine's network stays untouched.
 */
import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { type Case, linesOf, type Outcome, programOf, type ScriptedFault, type Side } from "./cases.ts";

const subnets = { client: "10.1.0", server: "10.2.0" } as const;
const sides = ["client", "server"] as const;

const inside = ({ pid }: ChildProcess): string[] => ["-t", `${pid}`, "--user", "--net", "--preserve-credentials"];
const shell = (namespace: ChildProcess, ...lines: readonly string[]): Promise<unknown> =>
  promisify(execFile)("nsenter", [...inside(namespace), "sh", "-ec", lines.join("\n")]);

class Testbed {
  readonly #case: Case;
  readonly #children: ChildProcess[] = [];
  readonly #programs = new Map<Side, ChildProcess>();
  readonly #hosts = new Map<Side, ChildProcess>();
  readonly #output = { client: "", server: "" };
  #router: ChildProcess | undefined;

  constructor(one: Case) {
    this.#case = one;
  }

  /** Resolves once the child has printed something. */
  async #spawn(command: string, args: readonly string[]): Promise<ChildProcess> {
    const env = { PATH: process.env["PATH"], SERVER: `${subnets.server}.2` };
    const child = spawn(command, args, { env, stdio: ["pipe", "pipe", "inherit"] });
    this.#children.push(child);
    const [first] = await Promise.race([once(child.stdout!, "data"), once(child, "exit")]);
    if (!Buffer.isBuffer(first)) throw new Error(`${command} has ended: the test needs user and network namespaces`);
    return child;
  }

  async open(): Promise<void> {
    this.#router = await this.#spawn("unshare", ["--user", "--map-root-user", "--net", ...holder]);
    await shell(
      this.#router,
      "cd /proc/sys/net/ipv4; echo 1 > ip_forward; echo 0 > conf/all/rp_filter; echo 0 > conf/default/rp_filter",
      "ip link set lo up; ip route add blackhole default",
    );
    for (const side of sides) await this.#boot(side);
    for (const side of sides) await this.#start(side);
  }

  async #boot(side: Side): Promise<void> {
    const [router, subnet] = [this.#router!, subnets[side]];
    const host = await this.#spawn("nsenter", [...inside(router), "unshare", "--net", ...holder]);
    this.#hosts.set(side, host);
    await shell(router, `ip link add name ${side} type veth peer name wire netns ${host.pid}`);
    const [setting, value] = this.#case.shortened?.sysctl.split("=") ?? [];
    await shell(
      host,
      `ip address add ${subnet}.2/24 dev wire; ip link set wire up; ip route add default via ${subnet}.1`,
      setting === undefined ? "" : `echo ${value} > /proc/sys/net/ipv4/${setting}`,
    );
    await shell(router, `ip link set ${side} up; ip address add ${subnet}.1/24 dev ${side}`);
  }

  async #start(side: Side): Promise<void> {
    const node = [process.execPath, "--input-type=module", "--eval", programOf(this.#case, side)];
    const program = await this.#spawn("nsenter", [...inside(this.#hosts.get(side)!), ...node]);
    program.stdout!.on("data", (data) => {
      this.#output[side] += data;
    });
    this.#programs.set(side, program);
  }

  async #inject({ kind, host, seconds: [from, until] }: ScriptedFault, seconds: number): Promise<void> {
    const [router, program] = [this.#router!, this.#programs.get(host)!];
    const deaf = sides.filter((side) => kind === "partition" || (kind === "cut" && side !== host));
    const routes = (verb: string): string[] => deaf.map((side) => `ip route ${verb} blackhole ${subnets[side]}.2`);
    await sleep(from * 1_000);
    const end = until < seconds ? sleep((until - from) * 1_000) : undefined;
    // Without its link, the old namespace can send nothing.
    await shell(router, ...routes("add"), kind === "power loss" ? `ip link delete ${host}` : "");
    if (deaf.length === 0) program.kill(kind === "pause" ? "SIGSTOP" : "SIGKILL");
    if (end === undefined) return;
    await end;
    if (kind === "pause") program.kill("SIGCONT");
    else if (kind === "power loss") await this.#boot(host);
    else await shell(router, ...routes("delete"));
  }

  async run(): Promise<Outcome> {
    const { faults, shortened } = this.#case;
    const { seconds } = shortened ?? this.#case;
    for (const program of this.#programs.values()) program.kill("SIGUSR2");
    await Promise.all([sleep(seconds * 1_000), ...faults.map((fault) => this.#inject(fault, seconds))]);
    return { client: linesOf(this.#output.client), server: linesOf(this.#output.server) };
  }

  close(): void {
    for (const child of this.#children) child.kill("SIGKILL");
  }
}

/** Keeps a namespace alive. `cat` exits when its stdin closes, so it can't outlive this process. */
const holder = ["sh", "-c", "echo up; exec cat"];

/** Starting many programs at once would make the running ones late. */
let opening: Promise<unknown> = Promise.resolve();

export const onLinux = async (one: Case): Promise<Outcome> => {
  const testbed = new Testbed(one);
  const opened = opening.then(() => testbed.open());
  opening = opened.catch(() => undefined);
  try {
    await opened;
    return await testbed.run();
  } finally {
    testbed.close();
  }
};
