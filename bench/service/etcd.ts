import { type ChildProcess, execFileSync } from "node:child_process";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { type CertificateFiles, issueCertificates } from "quorate/node";
import { peerProgram } from "../support/options.ts";
import { awaitApplied } from "./catch-up.ts";
import {
  buildDriver,
  type DrivenCluster,
  drive,
  driveFailover,
  driveLoad,
  leaderOf,
  type Target,
  targetAt,
} from "./etcd-driver.ts";
import { freePort, start, stopWith, terminate } from "./processes.ts";
import type { System, SystemOptions, Watches } from "./system.ts";
import { fillOutstanding, valueBytes } from "./workload.ts";

interface Member {
  readonly name: string;
  readonly client: number;
  readonly peer: number;
  /** The port of the JSON gateway, in plain text. Without TLS, this is the client port. */
  readonly gateway: number;
  readonly tls: CertificateFiles | undefined;
}

const founders = ["a", "b", "c"];

const endpointOf = ({ client }: Member): string => `127.0.0.1:${client}`;

const urlOf = ({ tls }: Member, port: number): string => `${tls === undefined ? "http" : "https"}://127.0.0.1:${port}`;

/** Mutual TLS for clients and peers, as quorate has it. */
const tlsArgsOf = ({ authorityFile, certificateFile, keyFile }: CertificateFiles, gateway: number): string[] => [
  ...["--", "--peer-"].flatMap((prefix) => [
    ...[`${prefix}cert-file`, certificateFile, `${prefix}key-file`, keyFile],
    ...[`${prefix}trusted-ca-file`, authorityFile, `${prefix}client-cert-auth`],
  ]),
  // On a TLS port that also serves HTTP, etcd would pass gRPC through Go's slower net/http server.
  ...["--listen-client-http-urls", `http://127.0.0.1:${gateway}`],
];

const argsOf = (member: Member, members: readonly Member[], { directory, quotaBytes = 0 }: SystemOptions): string[] => [
  ...["--name", member.name, "--data-dir", join(directory, member.name), "--log-level", "error"],
  ...["--listen-client-urls", urlOf(member, member.client)],
  ...["--advertise-client-urls", urlOf(member, member.client)],
  ...["--listen-peer-urls", urlOf(member, member.peer)],
  ...["--initial-advertise-peer-urls", urlOf(member, member.peer)],
  ...["--initial-cluster", members.map((each) => `${each.name}=${urlOf(each, each.peer)}`).join(",")],
  ...["--initial-cluster-state", members.length > founders.length ? "existing" : "new"],
  ...["--quota-backend-bytes", String(Math.max(quotaBytes, 8 * 2 ** 30))],
  ...(member.tls === undefined ? [] : tlsArgsOf(member.tls, member.gateway)),
];

const memberNamed = async (name: string, tls: CertificateFiles | undefined): Promise<Member> => {
  const client = await freePort();
  return { name, client, peer: await freePort(), gateway: tls === undefined ? client : await freePort(), tls };
};

/** A member's certificate is valid for servers and for clients, so all members and the driver share one. */
const issueCertificate = async (directory: string): Promise<CertificateFiles> =>
  (await issueCertificates({ directory, cluster: "bench", members: [0] })).members.get(0)!;

/** Calls etcd's JSON gateway, for steps that are not measured as calls. Returns null if that fails. */
const post = async <Answer>({ gateway }: Member, path: string, body: object = {}): Promise<Answer | null> => {
  const request = { method: "POST", body: JSON.stringify(body), signal: AbortSignal.timeout(30_000) };
  const response = await fetch(`http://127.0.0.1:${gateway}/v3/${path}`, request).catch(() => null);
  const text = await response?.text().catch(() => undefined);
  return response?.ok === true && text !== undefined ? (JSON.parse(text) as Answer) : null;
};

interface Status {
  readonly header: { readonly revision: string };
  readonly raftAppliedIndex?: string;
}

const appliedAt = async (member: Member): Promise<number> =>
  Number((await post<Status>(member, "maintenance/status"))?.raftAppliedIndex ?? -1);

const statusOf = async (member: Member): Promise<Status> => {
  const status = await post<Status>(member, "maintenance/status");
  if (status === null) throw new Error(`etcd's member ${member.name} does not report its status`);
  return status;
};

/** etcd refuses a new member until the others have been connected for 5 seconds. */
const addLearner = async (leader: Member, added: Member): Promise<void> => {
  for (let attempt = 0; attempt < 30; attempt++) {
    if (await post(leader, "cluster/member/add", { peerURLs: [urlOf(added, added.peer)], isLearner: true })) return;
    await sleep(1_000);
  }
  throw new Error("etcd refuses to add a learner");
};

/** The driver ends when its last watch gets an event. */
const watchAt = (leader: Member, watches: number): Promise<Watches> =>
  new Promise((resolve, reject) => {
    const close = async (): Promise<void> => {
      await post(leader, "kv/put", { key: btoa(`watched/${watches - 1}`), value: btoa("1") });
      await ended;
    };
    const target: Target = { endpoints: [endpointOf(leader)], tls: leader.tls };
    const ended = drive(target, { kind: "watch", watches }, (clientPid) => resolve({ clientPid, close }));
    ended.catch(reject);
  });

/** Starts three etcd members. Load is sent directly to the leader, so etcd pays nothing for forwarding. */
export const startEtcd = async (options: SystemOptions): Promise<System & DrivenCluster> => {
  buildDriver();
  mkdirSync(options.directory, { recursive: true });
  const tls = options.tls === true ? await issueCertificate(join(options.directory, "certificates")) : undefined;
  const members: Member[] = [];
  for (const name of founders) members.push(await memberNamed(name, tls));
  const startOne = (member: Member): ChildProcess =>
    start(peerProgram("etcd") ?? "etcd", argsOf(member, members, options));
  const children = members.map(startOne);
  const pids = (): readonly number[] => children.map((child) => child.pid!);
  const endpoints = members.map(endpointOf);
  const startAgain = (at: number): void => {
    children[at] = startOne(members[at]!);
  };
  const driven = { endpoints, tls, pids, startAgain };
  const findLeader = (): Promise<number> => leaderOf(driven);
  return {
    name: "etcd",
    ...driven,
    serve: (workload) => driveLoad(driven, workload, "leader"),
    async fill(filling) {
      if (filling.kind !== "keys") throw new Error("etcd is filled by --keys only");
      const sizes = { keys: filling.count, valueBytes: filling.valueBytes ?? valueBytes };
      return drive(await targetAt(driven, "leader"), { kind: "fill", ...sizes, outstanding: fillOutstanding });
    },
    revision: async () => Number((await statusOf(members[await findLeader()]!)).header.revision),
    watch: async (count) => watchAt(members[await findLeader()]!, count),
    async restartOne(signal) {
      const at = ((await findLeader()) + 1) % founders.length;
      const index = Number((await statusOf(members[at]!)).raftAppliedIndex);
      await stopWith(children[at]!, signal);
      children[at] = startOne(members[at]!);
      return awaitApplied(children[at], () => appliedAt(members[at]!), index);
    },
    async addEmpty() {
      const [leader, added] = [members[await findLeader()]!, await memberNamed("d", tls)];
      const index = Number((await statusOf(leader)).raftAppliedIndex);
      await addLearner(leader, added);
      members.push(added);
      children.push(startOne(added));
      return awaitApplied(children.at(-1)!, () => appliedAt(added), index);
    },
    killLeader: () => driveFailover(driven),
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
