import { majorityOf, type NodeId } from "../../../../model/index.ts";
import { counted } from "../../../../model/text/numbers.ts";
import { membersOf } from "../../../../service/consensus/raft/configuration.ts";
import { durationText } from "../../../../service/server/log/phrases.ts";
import { repairText } from "../../../../service/server/replica/repair-text.ts";
import type { ReplicaReport } from "../../../../service/wire/index.ts";

/** What the command has seen of a cluster. */
export interface Look {
  /** Null for a replica that doesn't answer. */
  readonly reports: ReadonlyMap<NodeId, ReplicaReport | null>;
  readonly answers: readonly ReplicaReport[];
  readonly leading: ReplicaReport | null;
  /**
   * The leader's commit index when the command first saw it. A replica that has applied it is close to the leader,
   * however many entries the cluster commits in a second.
   */
  readonly targetIndex: number;
  /** For each replica that is not connected: its address and the last error. */
  readonly failures: ReadonlyMap<NodeId, string>;
}

/** A replica whose disk is stalled this long cannot report its current role. */
export const diskMsMax = 1_000;

/** Why a replica that answers could not stand in for another one; null if it could. */
const faultOfFollower = (report: ReplicaReport, { leading, targetIndex }: Look): string | null => {
  const { syncPendingMs, leader, term, applied, catchesUp } = report;
  if (syncPendingMs > diskMsMax) return `has waited for its disk for ${durationText(syncPendingMs)}`;
  if (leading === null) return null;
  if (leader !== leading.member || term !== leading.term) return "does not follow the leader";
  if (applied < targetIndex) return `lags: it has applied entry ${applied} of ${leading.commit}`;
  return catchesUp === true ? "is catching up" : null;
};

/** Two followers need their connection as soon as the leader stops. The one with the lower id knows why it fails. */
const missingLinks = ({ reports, answers }: Look): readonly string[] =>
  answers.flatMap(({ member, unreached }) =>
    unreached
      .filter(({ id }) => {
        const other = reports.get(id);
        return other != null && (member < id || !other.unreached.some((one) => one.id === member));
      })
      .map(({ id, why }) => `Replica ${member} cannot reach replica ${id}: ${why}.`),
  );

/** What keeps the replicas that answer from being complete followers. It may end within moments. */
export const faultsOfFollowers = (look: Look): readonly string[] => [
  ...look.answers.flatMap((report) => {
    // A repair or a full disk has its own sentence, and lasts longer.
    const fault = report.repair !== undefined || report.behindForSpace === true ? null : faultOfFollower(report, look);
    return fault === null ? [] : `Replica ${report.member} ${fault}.`;
  }),
  ...missingLinks(look),
];

export const whyUnreachable = (id: NodeId, { reports, failures }: Look): string =>
  failures.get(id) ?? (reports.has(id) ? "it is connected, but does not answer" : "its client address is unknown");

const unreachable = (look: Look): readonly string[] => {
  const { reports, leading } = look;
  const members = [...new Set([...reports.keys(), ...(leading === null ? [] : membersOf(leading.configuration))])];
  const missing = members.filter((id) => reports.get(id) == null);
  if (missing.length === 0) return [];
  return [
    `${missing.length} of ${members.length} replicas unreachable: ${missing.join(", ")}.`,
    ...missing.map((id) => `Replica ${id}: ${whyUnreachable(id, look)}.`),
  ];
};

const faultsOfDisk = ({ member, spaceLow, behindForSpace, repair }: ReplicaReport): readonly string[] => {
  const behind = behindForSpace === true ? ", and can't follow the leader" : "";
  return [
    ...(spaceLow === true ? [`The disk of replica ${member} is nearly full or out of inodes${behind}.`] : []),
    ...(spaceLow !== true && behind !== "" ? [`Replica ${member} has no disk space for the leader's snapshot.`] : []),
    ...(repair === undefined ? [] : [`Replica ${member} ${repairText(repair)}.`]),
  ];
};

/** Problems of a cluster that may still work, but may not survive the stop of one more replica. */
export const weaknessesOf = (look: Look): readonly string[] => {
  const { answers, leading } = look;
  const refuses = leading?.refusesWrites ?? leading?.spaceLow ?? false;
  return [
    ...unreachable(look),
    ...answers.flatMap(faultsOfDisk),
    ...(refuses ? ["The leader rejects writes: it or a majority lacks disk space."] : []),
    ...faultsOfFollowers(look),
  ];
};

/** Why no leader answers, if the replicas that respond show it. */
export const causeOfNoLeader = (reports: readonly ReplicaReport[]): string | null => {
  // A replica that has lost its log may have lost the latest change of members too.
  const [known] = reports.toSorted(
    (one, other) => Number(one.repair === "log") - Number(other.repair === "log") || other.commit - one.commit,
  );
  if (known === undefined || known.waitsFor !== undefined) return null;
  const { voters } = known.configuration;
  const running = reports.filter(({ member }) => voters.includes(member));
  const majority = majorityOf(voters.length);
  if (running.filter(({ repair }) => repair === "log").length >= majority)
    return "A majority of the voters has lost its log, so the replicas can't repair each other. Restore the last snapshot, or run `quorate recover` for an undamaged replica.";
  const { leader } = known;
  const isFollowed = leader !== null && reports.every((report) => report.leader === leader && report.member !== leader);
  if (isFollowed) return `The others still follow replica ${leader}, so it may be unreachable only from here.`;
  if (running.length >= majority) return null;
  return `A leader needs ${majority} of ${counted(voters.length, "voter")}: start those that are down.`;
};
