import type { Command } from "commander";
import type { NodeId } from "../../../../model/index.ts";
import { byteSize, counted } from "../../../../model/text/numbers.ts";
import { ServiceConnection } from "../../../../service/client/index.ts";
import { readLocalCluster, waitingText } from "../../../../service/server/index.ts";
import { listed } from "../../../../service/server/log/phrases.ts";
import { safeLine } from "../../../../service/server/log/safe-text.ts";
import { addressText, type ReplicaReport, readClusterFile } from "../../../../service/wire/index.ts";
import { exitUnavailable, exitViolated } from "../../../../tools/errors/exit-code.ts";
import { wrapText } from "../../../../tools/reports/text/terminal-text.ts";
import { type ClusterFlags, clusterFileOf, namedClusterFile } from "../../../options/cluster-flags.ts";
import { addClusterOptions, exitCodes } from "../../../options/cluster-options.ts";
import type { Finish } from "../../../options/common-options.ts";
import { dataDefault } from "../../../options/data-default.ts";
import { loginOf } from "../../../options/passwords.ts";
import { complain, print, printJson, terminalOf } from "../../../terminal/terminal.ts";
import { startCommandOf } from "../start-command.ts";
import { lookAt } from "./look.ts";
import { causeOfNoLeader, diskMsMax, weaknessesOf, whyUnreachable } from "./weaknesses.ts";

const hashText = (hash: number): string => hash.toString(16).padStart(14, "0");

/** Options of `quorate status`. */
export interface StatusFlags extends ClusterFlags {
  readonly strict?: boolean;
}

const status = async (flags: StatusFlags): Promise<number> => {
  const file = readClusterFile(clusterFileOf(flags));
  await using connection = await ServiceConnection.open<unknown, unknown, unknown, unknown>({
    cluster: file,
    ...(await loginOf(flags)),
  });
  const look = await lookAt(connection, flags.strict === true);
  const { reports, answers, leading } = look;
  const leader = leading?.member ?? null;
  const { endpoints } = connection;
  const starts = startsOf(flags);
  const replicas = [...reports].map(([id, report]) => ({
    ...rowOf(id, addressText(endpoints.get(id)!), report, starts.get(id) ?? null),
    ...(report === null && { unreachable: whyUnreachable(id, look) }),
  }));
  const weaknesses = weaknessesOf(look);
  if (flags.json === true) printJson({ cluster: file.cluster, leader, replicas, weaknesses });
  else printTable(file.cluster, leading, replicas);
  const unlike = unlikeAt(replicas);
  if (unlike !== null)
    complain(
      `quorate: ALARM: replicas have different states after entry ${unlike}: the state machine is not deterministic, or a disk returned wrong data.`,
    );
  const faults = new Set(replicas.flatMap(({ stateFault }) => stateFault ?? []));
  for (const fault of faults) {
    const ids = replicas.filter(({ stateFault }) => stateFault === fault).map(({ id }) => id);
    complain(`quorate: ALARM: ${listed("replica", ids)}: ${safeLine(fault)}.`);
  }
  for (const weakness of weaknesses) complain(`quorate: ${weakness}`);
  for (const { id, waitsFor } of replicas)
    if (waitsFor !== undefined) complain(`quorate: replica ${id} is ${waitingText(waitsFor)}.`);
  if (leader === null) {
    const cause = causeOfNoLeader(answers);
    if (cause !== null) complain(`quorate: ${cause}`);
    return exitUnavailable;
  }
  if (unlike !== null || faults.size > 0) return exitViolated;
  return flags.strict === true && weaknesses.length > 0 ? exitUnavailable : 0;
};

/** The index at which the states of two replicas differ; null if there is none. */
const unlikeAt = (replicas: readonly Row[]): number | null => {
  const hashes = new Map<number, string>();
  for (const { hashedAt, stateHash } of replicas) {
    if (hashedAt === null || stateHash === null) continue;
    const other = hashes.get(hashedAt) ?? stateHash;
    if (other !== stateHash) return hashedAt;
    hashes.set(hashedAt, stateHash);
  }
  return null;
};

/** The commands that start the replicas of a local cluster; empty for a cluster that is named by its file. */
const startsOf = (flags: ClusterFlags): ReadonlyMap<NodeId, string> =>
  namedClusterFile(flags) === undefined
    ? new Map(
        [...readLocalCluster(flags.data ?? dataDefault).replicaFiles].map(([id, path]) => [id, startCommandOf(path)]),
      )
    : new Map();

/** One row of the status. Fields of an unreachable replica are null. */
const rowOf = (id: NodeId, endpoint: string, report: ReplicaReport | null, start: string | null) => ({
  id,
  endpoint,
  pid: report?.pid ?? null,
  role: report?.role ?? null,
  term: report?.term ?? null,
  commit: report?.commit ?? null,
  applied: report?.applied ?? null,
  stateHash: report === null || report.stateHash === null ? null : hashText(report.stateHash),
  hashedAt: report?.hashedAt ?? null,
  // A replica that was started from a user's program reports an empty start command, so use the default.
  start: report?.start || start,
  ...(report?.stateFault == null ? {} : { stateFault: report.stateFault }),
  version: report?.version ?? null,
  stateSize: report?.stateSize ?? null,
  ...(report?.machineVersion !== undefined && {
    machineVersion: report.machineVersion,
    stateVersion: report.stateVersion ?? null,
  }),
  spaceLow: report?.spaceLow ?? null,
  repair: report?.repair ?? null,
  damageFound: report?.damageFound ?? null,
  ...(report?.refusesWrites === true ? { refusesWrites: true } : {}),
  ...(report?.behindForSpace === true ? { behindForSpace: true } : {}),
  syncPendingMs: report?.syncPendingMs ?? null,
  ...(report?.waitsFor === undefined ? {} : { waitsFor: report.waitsFor }),
  // Only present if the states differ.
  ...(report === null || report.divergedAt === null ? {} : { divergedAt: report.divergedAt }),
});

type Row = ReturnType<typeof rowOf>;

const roleText = ({ id, role, syncPendingMs, repair }: Row, learners: readonly NodeId[]): string => {
  if ((syncPendingMs ?? 0) > diskMsMax) return "waits for disk";
  if (repair !== null && role !== "leader") return "repairing";
  return learners.includes(id) ? "learner" : String(role);
};

/** The size of the state at the leader, or else at the replica that has applied the most. */
const sizeText = (leader: NodeId | null, replicas: readonly Row[]): string | null => {
  const source =
    replicas.find(({ id }) => id === leader) ??
    replicas.toSorted((one, other) => (other.applied ?? -1) - (one.applied ?? -1))[0];
  if (source?.stateSize == null) return null;
  const { entries, bytes, bytesMax, counts } = source.stateSize;
  const revision = counts?.["revision"];
  const quota = bytesMax === undefined ? "" : ` of ${byteSize(bytesMax)} (${Math.floor((100 * bytes) / bytesMax)} %)`;
  const content =
    revision === undefined ? counted(entries, "item") : `${counted(entries, "key")}, revision ${revision}`;
  return `${content}, size ${byteSize(bytes)}${quota}`;
};

const versionText = (replicas: readonly Row[]): string | null => {
  const idsOf = new Map<string, NodeId[]>();
  for (const { id, version } of replicas) if (version !== null) idsOf.getOrInsert(version, []).push(id);
  const parts = [...idsOf].map(([version, ids]) =>
    idsOf.size === 1 ? version : `${version} (${listed("replica", ids)})`,
  );
  return parts.length === 0 ? null : `version ${parts.join(", ")}`;
};

/** Only for a state machine that can run in transactions. */
const transactionsText = (replicas: readonly Row[]): string | null => {
  const able = replicas.filter(({ machineVersion }) => machineVersion !== undefined);
  const versions = able.flatMap(({ stateVersion }) => stateVersion ?? []);
  if (able.length === 0) return null;
  if (versions.length === 0) return "commands are not transactions yet: that begins when all members run this release";
  const version = Math.max(...versions);
  const others = Map.groupBy(able, ({ machineVersion }) => machineVersion);
  others.delete(version);
  const notes = [...others].map(
    ([other, rows]) =>
      `, ${other} in the code of ${listed(
        "replica",
        rows.map(({ id }) => id),
      )}`,
  );
  return `commands are transactions; version ${version} of the state${notes.join("")}`;
};

const printTable = (cluster: string, leading: ReplicaReport | null, replicas: readonly Row[]): void => {
  const leader = leading?.member ?? null;
  const learners = leading?.configuration.learners ?? [];
  const { paint, width } = terminalOf();
  const head = ["id", "endpoint", "pid", "role", "term", "applied", "state hash"];
  const rows = replicas.map((row) =>
    row.pid === null
      ? [String(row.id), row.endpoint, "-", "unreachable", "-", "-", "-"]
      : [row.id, row.endpoint, row.pid, roleText(row, learners), row.term, row.applied, row.stateHash ?? "-"].map(
          String,
        ),
  );
  const widths = head.map((name, at) => Math.max(name.length, ...rows.map((row) => row[at]!.length)));
  const lineOf = (cells: readonly string[]): string =>
    cells
      .map((cell, at) => cell.padEnd(widths[at]!))
      .join("  ")
      .trimEnd();
  print(`${paint(cluster, "bold")}: ${leader === null ? "no leader" : `replica ${leader} leads`}\n\n`);
  print(`${paint(lineOf(head), "dim")}\n${rows.map(lineOf).join("\n")}\n`);
  const summary = [sizeText(leader, replicas), versionText(replicas), transactionsText(replicas)].filter(
    (line) => line !== null,
  );
  if (summary.length > 0) print(`\n${summary.map((line) => wrapText(line, width)).join("\n")}\n`);
  for (const { id, divergedAt } of replicas)
    if (divergedAt !== undefined)
      print(
        `${paint("ALARM", "red", "bold")}: the state of replica ${id} differs from that of another replica after entry ${divergedAt}.\n`,
      );
};

export const declareStatus = (command: Command, finish: Finish): void => {
  addClusterOptions(command)
    .description(
      "Shows the leader, the size of the store, and the progress, version and state hash of each replica. Hashes are comparable only at the same log index, so the command waits briefly until the replicas have reached the same one.",
    )
    .option(
      "--strict",
      "also exit with 75 unless all replicas are connected, follow the leader closely, and have healthy disks",
    )
    .addHelpText("after", exitCodes("the states of replicas differ, or the state machine has a fault"))
    .action(async (flags) => finish(await status(flags)));
};
