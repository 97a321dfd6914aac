import type { Server } from "node:http";
import { relative, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { type Command, Option } from "commander";
import { counted } from "../../../model/text/numbers.ts";
import { leaderIn, ServiceConnection } from "../../../service/client/index.ts";
import { shellWord } from "../../../service/host/shell-word.ts";
import {
  clusterHolder,
  hasLocalCluster,
  type LocalCluster,
  lockCluster,
  makeLocalCluster,
  readLocalCluster,
  readReplicaConfiguration,
  renewLocalCertificates,
  replicasThatRun,
} from "../../../service/server/index.ts";
import { configureReplicas } from "../../../service/server/local-cluster/local-cluster.ts";
import { configureEtcd, type EtcdMode } from "../../../service/server/local-cluster/local-etcd.ts";
import { addressText, type ClusterFile, type ReplicaReport, readClusterFile } from "../../../service/wire/index.ts";
import { tooFewForPbft } from "../../../service/wire/pbft/limits.ts";
import { usage } from "../../../tools/errors/cli-error.ts";
import { exitUnavailable } from "../../../tools/errors/exit-code.ts";
import { type Paint, wrapText } from "../../../tools/reports/text/terminal-text.ts";
import { exitCodes } from "../../options/cluster-options.ts";
import type { Finish } from "../../options/common-options.ts";
import { clusterVariable, dataDefault } from "../../options/data-default.ts";
import { checkHasHistory, retentionOption } from "../../options/retention-option.ts";
import { stopSignals } from "../../process/signals.ts";
import { StopRequest } from "../../process/stop-request.ts";
import { sayFailure } from "../../terminal/say-failure.ts";
import { complain, print, printJson, terminalOf } from "../../terminal/terminal.ts";
import { loadService } from "./load-machine.ts";
import { ReplicaProcesses } from "./replica-processes.ts";
import { startCommandOf } from "./start-command.ts";
import { checkServesEtcd, etcdctlLines, etcdEndpointsOf, etcdModeOf, etcdOption } from "./up-etcd.ts";
import { shownLine, type UpPhase } from "./up-lines.ts";
import { serveStudio } from "./up-studio.ts";

/** Options of `quorate up`. */
export interface UpFlags {
  readonly replicas?: number;
  readonly data?: string;
  readonly restart?: boolean;
  readonly machine?: string;
  readonly retention?: string;
  readonly etcd?: EtcdMode;
  readonly consensus?: Consensus;
  readonly studio?: boolean;
  readonly json?: boolean;
}

type Consensus = "raft" | "pbft";

type Connection = ServiceConnection<unknown, unknown, unknown, unknown>;

const replicasDefault: { readonly [K in Consensus]: number } = { raft: 3, pbft: 4 };
/**
 * The allowed numbers of replicas. Any other number tolerates no more failures than the next smaller one in the list.
 */
const replicasOf: { readonly [K in Consensus]: readonly number[] } = { raft: [1, 3, 5], pbft: [4, 7] };
const consensusNames: { readonly [K in Consensus]: string } = { raft: "Raft", pbft: "PBFT" };
const leaderMs = 30_000;
/** How long to wait for another `quorate up` to create its files, and for running replicas to respond. */
const answerMs = 10_000;
/** How long to wait for the remaining replicas after the first one has responded. */
const othersMs = 2_000;
/** How long to wait for the replicas of a killed `quorate up` to stop. */
const orphansMs = 2_000;
const pauseMs = 50;
const dayMs = 24 * 60 * 60 * 1_000;

/** The leader; null if there is none in time. */
const awaitLeader = async (connection: Connection, isOver: () => boolean): Promise<number | null> => {
  const until = performance.now() + leaderMs;
  while (performance.now() < until && !isOver()) {
    const reports = await connection.status().catch(() => new Map());
    const leader = leaderIn([...reports.values()]);
    if (leader !== null) return leader.member;
    await sleep(pauseMs);
  }
  return null;
};

/** The state machine of an existing cluster; undefined for the key-value store. */
const machineOf = ({ replicaFiles }: LocalCluster): string | undefined => {
  const [file] = replicaFiles.values();
  return file === undefined ? undefined : readReplicaConfiguration(file).machine;
};

/** The number of replicas is fixed when the cluster is created. */
const warnOfCount = (
  directory: string,
  { members: { length: count }, consensus }: ClusterFile,
  wanted: number | undefined,
): void => {
  if (wanted === undefined || wanted === count) return;
  const remedy =
    consensus === "pbft" ? "its members are fixed, so create another one" : "use `quorate member` to change that";
  complain(`quorate: the cluster in ${relativePath(directory)} has ${counted(count, "replica")}: ${remedy}.`);
};

/** @throws CliError, with the reason, if a new cluster cannot have this number of replicas. */
const checkCount = (replicas: number, consensus: Consensus): void => {
  const counts = replicasOf[consensus];
  if (counts.includes(replicas)) return;
  if (consensus === "pbft" && replicas < counts[0]!) throw usage(tooFewForPbft(replicas));
  const fewer = counts.findLast((count) => count < replicas);
  throw usage(
    `a cluster on ${consensusNames[consensus]} with ${replicas} replicas tolerates no more failures than one with ${fewer}: use ${counts.join(" or ")}`,
  );
};

/** @throws CliError if an existing cluster uses another protocol. */
const checkConsensus = (directory: string, wanted: Consensus | undefined): void => {
  const { consensus = "raft" } = readLocalCluster(directory).file;
  if (wanted !== undefined && wanted !== consensus)
    throw usage(
      `the cluster in ${directory} uses ${consensusNames[consensus]}, not ${consensusNames[wanted]}: name another directory with --data`,
    );
};

/** @throws CliError if an option needs the store on Raft, and the cluster is of another kind. */
const checkStoreOptions = ({ retention, etcd }: UpFlags, isCustom: boolean, isPbft: boolean): void => {
  if (retention !== undefined) checkHasHistory(isCustom, isPbft);
  checkServesEtcd(etcd, isCustom, isPbft);
};

const make = async (directory: string, flags: UpFlags): Promise<LocalCluster> => {
  const { machine, consensus = "raft", replicas = replicasDefault[consensus] } = flags;
  if (hasLocalCluster(directory)) {
    checkConsensus(directory, flags.consensus);
    const cluster = readLocalCluster(directory);
    warnOfCount(directory, cluster.file, flags.replicas);
    if (machine !== undefined && machineOf(cluster) !== resolve(machine))
      throw usage(
        `the cluster in ${directory} runs ${machineOf(cluster) ?? "the key-value store"}, not ${machine}: name another directory with --data`,
      );
    checkStoreOptions(flags, machineOf(cluster) !== undefined, cluster.file.consensus === "pbft");
    return cluster;
  }
  checkCount(replicas, consensus);
  if (consensus === "pbft" && machine !== undefined)
    throw usage("a cluster on PBFT runs the key-value store: leave out --machine, or use Raft");
  checkStoreOptions(flags, machine !== undefined, consensus === "pbft");
  // Load it first: if that fails, no files have been created yet.
  if (machine !== undefined) await loadService({ machine: resolve(machine), quotaBytes: 0 });
  const name = `quorate-${Math.floor(Math.random() * 2 ** 32).toString(36)}`;
  return makeLocalCluster({
    directory,
    cluster: name,
    replicas,
    consensus,
    ...(machine === undefined ? {} : { machine }),
  });
};

const relativePath = (path: string): string => {
  const short = relative(process.cwd(), path);
  return short.startsWith("..") ? path : short || ".";
};

const tryText = (cluster: LocalCluster, paint: Paint): string => {
  const folder = relativePath(cluster.directory);
  // With the variable, a command without --data would go to another cluster.
  const data = folder === dataDefault && !process.env[clusterVariable] ? "" : ` --data ${shellWord(folder)}`;
  const lines: readonly string[] = machineOf(cluster)
    ? [`npx quorate status${data}`]
    : [`npx quorate kv put${data} greeting hello`, `npx quorate kv get${data} greeting`, `npx quorate status${data}`];
  const block = (title: string, commands: readonly string[]): string =>
    `${paint(title, "bold")}\n${commands.map((line) => `  ${paint(line, "cyan")}\n`).join("")}`;
  const etcdctl = etcdctlLines(cluster, relativePath);
  const etcd = etcdctl.length === 0 ? "" : `\n${block("Or with etcd's clients", etcdctl)}`;
  return `${block("Try it, in another terminal", lines)}${etcd}`;
};

const clusterText = (
  { directory, replicaFiles }: LocalCluster,
  leader: number | null,
  pids: ReadonlyMap<number, number>,
): string => {
  const { paint } = terminalOf();
  const file = readLocalCluster(directory).file;
  const rows = file.members.map(({ id, client }) => {
    const pid = pids.get(id);
    const what = id === leader ? ", leads" : "";
    const again = startCommandOf(replicaFiles.get(id) ?? "");
    const process = pid === undefined ? "unreachable" : `process ${pid}`;
    return `  replica ${id}  ${addressText(client)}  ${process}${what}\n    to restart it: ${paint(again, "cyan")}\n`;
  });
  return `${paint(`Cluster ${file.cluster}`, "bold")}, ${counted(file.members.length, "replica")}, data in ${relativePath(directory)}\n\n${rows.join("")}\n`;
};

/**
 * Waits until one running replica responds, briefly waits for the others, and returns their status; empty after a
 * timeout.
 */
const awaitReports = async (connection: Connection): Promise<readonly ReplicaReport[]> => {
  let until = performance.now() + answerMs;
  for (let isFirst = true; ;) {
    const reports = [...(await connection.status().catch(() => new Map<number, ReplicaReport | null>())).values()];
    const up = reports.filter((report) => report !== null);
    if (up.length > 0 && isFirst) {
      isFirst = false;
      until = Math.min(until, performance.now() + othersMs);
    }
    const isWhole = up.length > 0 && up.length === reports.length && leaderIn(up) !== null;
    if (isWhole || performance.now() > until) return up;
    await sleep(pauseMs);
  }
};

/** Shows the cluster that another process runs, or is just creating, in a directory. */
const showRunning = async (directory: string, flags: UpFlags): Promise<number> => {
  const until = performance.now() + answerMs;
  while (!hasLocalCluster(directory)) {
    if (performance.now() > until) throw usage(`${directory} is in use by another process, which has no cluster there`);
    await sleep(pauseMs);
  }
  checkConsensus(directory, flags.consensus);
  const cluster = readLocalCluster(directory);
  warnOfCount(directory, cluster.file, flags.replicas);
  if (flags.retention !== undefined)
    complain("quorate: --retention has no effect on a running cluster: stop it first.");
  if (flags.etcd !== undefined && flags.etcd !== etcdModeOf(cluster))
    complain("quorate: --etcd has no effect on a running cluster: stop it first.");
  await using connection: Connection = await ServiceConnection.open({ cluster: cluster.clusterFile });
  const up = await awaitReports(connection);
  if (up.length === 0) {
    const holder = await clusterHolder(directory);
    complain(
      `quorate: ${holder === null ? "a replica" : `process ${holder}`} already uses ${relativePath(directory)}, but no replica responds. Stop it first, or start its replicas.`,
    );
    return exitUnavailable;
  }
  const leader = leaderIn(up)?.member ?? null;
  const pids = new Map(up.map(({ member, pid }) => [member, pid]));
  if (flags.json === true) printJson(upJson(cluster, leader, pids, true));
  else {
    print(`The cluster in ${relativePath(directory)} is already running.\n\n${clusterText(cluster, leader, pids)}`);
    print(tryText(cluster, terminalOf().paint));
  }
  return 0;
};

const upJson = (
  local: LocalCluster,
  leader: number | null,
  pids: ReadonlyMap<number, number>,
  running: boolean,
): object => {
  const { directory, clusterFile, replicaFiles } = local;
  const { cluster, members } = readClusterFile(clusterFile);
  const replicas = members.map(({ id, client }) => ({
    id,
    endpoint: addressText(client),
    pid: pids.get(id) ?? null,
    start: startCommandOf(replicaFiles.get(id) ?? ""),
  }));
  return { cluster, directory, alreadyRunning: running, leader, replicas, etcdEndpoints: etcdEndpointsOf(local) };
};

/** The replicas of a cluster as child processes. Their messages go to stderr. */
const processesOf = ({ replicaFiles }: LocalCluster, restarts: boolean, phase: () => UpPhase): ReplicaProcesses =>
  new ReplicaProcesses(replicaFiles, restarts, {
    onLine: (_id, line) => {
      const shown = shownLine(line, phase(), process.stderr.isTTY === true);
      if (shown !== null) complain(shown);
    },
    onEnd: (id, how, restart) => {
      // The replica has said why it refuses to start, and what to do.
      if (restart === "useless" && phase() === "starting") return;
      const start = startCommandOf(replicaFiles.get(id) ?? "");
      const advice = {
        automatic: "It will be restarted.",
        manual: `Restart it: ${start}`,
        useless: `Correct the cause that it has named, then restart it: ${start}`,
      };
      complain(`replica ${id} ${how}. ${advice[restart]}`);
    },
  });

/** Announces the cluster once it has a leader; false if it gets none. */
const announce = async (
  cluster: LocalCluster,
  processes: ReplicaProcesses,
  flags: UpFlags,
  isStopped: () => boolean,
): Promise<boolean> => {
  await using connection: Connection = await ServiceConnection.open({ cluster: cluster.clusterFile });
  const leader = await awaitLeader(connection, () => isStopped() || processes.running === 0);
  if (isStopped()) return true;
  if (leader === null) return false;
  const { pids } = processes;
  if (flags.json === true) printJson(upJson(cluster, leader, pids, false));
  else {
    print(`\n${clusterText(cluster, leader, pids)}${tryText(cluster, terminalOf().paint)}`);
    const rest =
      "Ctrl-C stops the replicas. If you kill one, it stays down until you restart it; with --restart it restarts by itself.";
    print(`\n${wrapText(rest, terminalOf().width)}\n`);
  }
  return true;
};

/** Renews certificates that expire soon. A failure is only printed: the replicas can keep running for a while. */
const renew = async (cluster: LocalCluster): Promise<void> => {
  try {
    if (await renewLocalCertificates(cluster))
      complain(
        `quorate: renewed the certificates in ${relativePath(cluster.directory)}, which were valid for less than 30 days.`,
      );
  } catch (error) {
    sayFailure(error);
  }
};

/** Runs the replicas of a cluster until it receives a request to stop. */
const run = async (cluster: LocalCluster, flags: UpFlags): Promise<number> => {
  let phase: UpPhase = "starting";
  const processes = processesOf(cluster, flags.restart === true, () => phase);
  using stop = new StopRequest(stopSignals);
  let studio: Server | undefined;
  // The timer also keeps this process alive when every replica was killed and restarted by hand.
  const daily = setInterval(() => void renew(cluster), dayMs);
  try {
    await renew(cluster);
    processes.start();
    if (!(await announce(cluster, processes, flags, () => stop.isReceived))) {
      if (processes.permanentExitCode !== undefined) return processes.permanentExitCode;
      complain("quorate: the replicas elected no leader; see their messages above.");
      return exitUnavailable;
    }
    phase = "running";
    studio = flags.studio === true ? await serveStudio(flags) : undefined;
    await stop.received;
    if (flags.json !== true) print("\nstopping\n");
    return 0;
  } finally {
    phase = "stopping";
    clearInterval(daily);
    studio?.closeAllConnections();
    studio?.close();
    await processes.stop();
  }
};

/**
 * Whether replicas are running in this directory without an `up` process. If an `up` was killed, its replicas first get
 * time to stop.
 */
const hasOwnReplicas = async (directory: string): Promise<boolean> => {
  if (!hasLocalCluster(directory)) return false;
  const until = performance.now() + orphansMs;
  while ((await replicasThatRun(readLocalCluster(directory))).length > 0) {
    if (performance.now() > until) return true;
    await sleep(pauseMs);
  }
  return false;
};

/** `quorate up`: runs a local cluster until Ctrl-C. */
const up = async (flags: UpFlags): Promise<number> => {
  const directory = flags.data ?? dataDefault;
  const lock = await lockCluster(directory);
  if (lock === null) return showRunning(directory, flags);
  try {
    if (await hasOwnReplicas(directory)) return await showRunning(directory, flags);
    const cluster = await make(directory, flags);
    if (cluster.replicaFiles.size === 0) throw usage(`${directory} has no configuration file of a replica to start`);
    if (flags.retention !== undefined) await configureReplicas(cluster, { retention: flags.retention });
    if (flags.etcd !== undefined) await configureEtcd(cluster, flags.etcd);
    return await run(cluster, flags);
  } finally {
    await lock.release();
  }
};

export const declareUp = (command: Command, finish: Finish): void => {
  command
    .description(
      "Starts a cluster on this machine, one process per replica, and stops it on Ctrl-C. The first start creates the directory with certificates and ports; later starts reuse it. If the cluster is already running, prints its members.",
    )
    .addOption(
      new Option("--replicas <N>", "number of replicas of a new cluster: 1, 3 or 5 (3); with PBFT 4 or 7 (4)").choices([
        "1",
        "3",
        "4",
        "5",
        "7",
      ]),
    )
    .addOption(
      new Option(
        "--consensus <PROTOCOL>",
        "how the replicas of a new cluster agree (raft); pbft tolerates replicas that lie, one of 4 or two of 7",
      ).choices(["raft", "pbft"]),
    )
    .addOption(new Option("--data <DIR>", "the data directory of the cluster").default(dataDefault))
    .option("--machine <FILE>", "your own state machine, exported by FILE, instead of the key-value store")
    .addOption(retentionOption("saved for later starts"))
    .addOption(etcdOption())
    .option("--restart", "restart a replica that exits")
    .option("--studio", "also serve the studio, as `quorate studio` does")
    .option("--json", "print JSON once the cluster has a leader")
    .addHelpText("after", exitCodes())
    .action(async (flags) =>
      finish(
        await up({
          ...flags,
          ...(flags.replicas === undefined ? {} : { replicas: Number(flags.replicas) }),
        }),
      ),
    );
};
