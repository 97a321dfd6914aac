import { execFileSync } from "node:child_process";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { peerProgram } from "../support/options.ts";
import { buildDriver, drive } from "./etcd-driver.ts";
import type { LoadResult } from "./load.ts";
import { cpuSeconds, freePort, start, terminate } from "./processes.ts";
import type { System, SystemOptions } from "./system.ts";
import { sharedClient } from "./workload.ts";

interface Member {
  readonly name: string;
  readonly client: number;
  readonly peer: number;
}

const argsOf = (member: Member, members: readonly Member[], directory: string): string[] => [
  ...["--name", member.name, "--data-dir", join(directory, member.name), "--log-level", "error"],
  ...["--listen-client-urls", `http://127.0.0.1:${member.client}`],
  ...["--advertise-client-urls", `http://127.0.0.1:${member.client}`],
  ...["--listen-peer-urls", `http://127.0.0.1:${member.peer}`],
  ...["--initial-advertise-peer-urls", `http://127.0.0.1:${member.peer}`],
  ...["--initial-cluster", members.map(({ name, peer }) => `${name}=http://127.0.0.1:${peer}`).join(",")],
  ...["--initial-cluster-state", "new", "--quota-backend-bytes", String(8 * 2 ** 30)],
];

/** Starts three etcd members. Load is sent directly to the leader, so etcd pays nothing for forwarding. */
export const startEtcd = async ({ directory }: SystemOptions): Promise<System> => {
  buildDriver();
  mkdirSync(directory, { recursive: true });
  const members: Member[] = [];
  for (const name of ["a", "b", "c"]) members.push({ name, client: await freePort(), peer: await freePort() });
  const startOne = (member: Member) => start(peerProgram("etcd") ?? "etcd", argsOf(member, members, directory));
  const children = members.map(startOne);
  const pids = (): readonly number[] => children.map((child) => child.pid!);
  const endpoints = members.map(({ client }) => `127.0.0.1:${client}`);
  const findLeader = (): Promise<number> => drive(endpoints, { kind: "leader" });
  const atLeader = async (): Promise<readonly string[]> => [endpoints[await findLeader()]!];
  return {
    name: "etcd",
    pids,
    async serve(workload) {
      let before = 0;
      const result = await drive<LoadResult>(await atLeader(), { kind: "load", ...workload }, () => {
        before = cpuSeconds(pids());
      });
      return { ...result, cpuUs: ((cpuSeconds(pids()) - before) * 1e6) / result.calls };
    },
    async fill(filling) {
      if (filling.kind !== "keys") throw new Error("etcd is filled by --keys only");
      return drive(await atLeader(), { kind: "fill", keys: filling.count, outstanding: sharedClient.outstanding });
    },
    async killLeader() {
      const leader = await findLeader();
      const tookMs = await drive<number>(endpoints, { kind: "failover", leaderPid: children[leader]!.pid! });
      children[leader] = startOne(members[leader]!);
      return tookMs;
    },
    async stop() {
      await Promise.all(children.map(terminate));
    },
  };
};

/** Returns `etcd VERSION`, or undefined if etcd isn't installed. */
export const etcdName = (): string | undefined => {
  const program = peerProgram("etcd");
  return program && `etcd ${/Version: (\S+)/.exec(execFileSync(program, ["--version"], { encoding: "utf8" }))?.[1]}`;
};
