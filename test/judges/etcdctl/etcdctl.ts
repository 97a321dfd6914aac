import { expect } from "vitest";
import type { EtcdCluster } from "../cluster.ts";
import { type Ended, outputOf, Running, run } from "../run.ts";

/** An etcdctl that is pointed at a cluster. Commands are split at spaces. */
export class Etcdctl {
  readonly program: string;
  readonly cluster: EtcdCluster;
  readonly #env: Readonly<Record<string, string>>;

  constructor(program: string, cluster: EtcdCluster, env: Readonly<Record<string, string>> = {}) {
    this.program = program;
    this.cluster = cluster;
    this.#env = { ...cluster.environment, ETCDCTL_DIAL_TIMEOUT: "30s", ETCDCTL_COMMAND_TIMEOUT: "60s", ...env };
  }

  /** The same, with only one replica as its endpoint. */
  at(replica: number): Etcdctl {
    return new Etcdctl(this.program, this.cluster, { ETCDCTL_ENDPOINTS: this.cluster.endpoints[replica]! });
  }

  run(command: string, input = ""): Promise<Ended> {
    return run(this.program, command.split(" "), { env: this.#env, input });
  }

  start(command: string): Running {
    return new Running(this.program, command.split(" "), { env: this.#env });
  }

  /** The standard output of a command that must succeed, with single spaces between its words. */
  async text(command: string, input = ""): Promise<string> {
    const stdout = await outputOf(this.program, command.split(" "), { env: this.#env, input });
    return stdout.trim().replace(/\s+/g, " ");
  }

  async prints(command: string, expected: string | RegExp): Promise<void> {
    expect(await this.text(command), command).toEqual(
      typeof expected === "string" ? expected : expect.stringMatching(expected),
    );
  }

  async fails(command: string, message: string): Promise<void> {
    const { code, output } = await this.run(command);
    expect({ failed: code !== 0, output }, command).toEqual({ failed: true, output: expect.stringContaining(message) });
  }

  /** Writes a key, and returns the revision. */
  async put(key: string, value: string): Promise<number> {
    return JSON.parse(await this.text(`put ${key} ${value} --write-out=json`)).header.revision;
  }
}

/** Shows for each command that it works, or that it fails with the remedy that "Coming from etcd" gives. */
export type Rows = Readonly<Record<string, (etcdctl: Etcdctl) => Promise<void>>>;

/** The commands that `--help` lists. etcdctl 3.4 lists subcommands at once, later releases in the help of their group. */
export const commandsOf = async (program: string, group: readonly string[] = []): Promise<readonly string[]> => {
  const help = await outputOf(program, [...group, "--help"]);
  const flat = /^COMMANDS:\n((?:\t.*\n)+)/m.exec(help)?.[1];
  if (flat !== undefined) return flat.match(/(?<=^\t)[^\t]+/gm)!;
  const names = [...help.matchAll(/^\S.* commands:?\n((?: {2}.*\n)+)/gim)].flatMap(
    ([, list]) => list!.match(/(?<=^ {2})\S+/gm)!,
  );
  if (names.length === 0) return [group.join(" ")];
  return (await Promise.all(names.map((name) => commandsOf(program, [...group, name])))).flat();
};
