import { setTimeout as sleep } from "node:timers/promises";
import { checkedCalls } from "../../../../service/client/connection/checked-calls.ts";
import { lookupMsMax } from "../../../../service/client/connection/connected-cluster.ts";
import { leaderIn, type ServiceConnection } from "../../../../service/client/index.ts";
import { faultsOfFollowers, type Look } from "./weaknesses.ts";

const pauseMs = 50;
/**
 * Limits the retries: under load the replicas may never be at the same index, and a silent replica makes each attempt
 * slow.
 */
const lookMsMax = 1_000;
/** A follower has this long to reach the target index, or to connect to a member that has just started. */
const followMsMax = 3_000;

/** Only then can the hashes be compared. On a busy machine, a healthy replica may also be late with its handshake. */
const areAllAtOneIndex = ({ reports, answers }: Look): boolean =>
  answers.length === reports.size && new Set(answers.map(({ hashedAt }) => hashedAt)).size <= 1;

/** The status of all replicas. Retries briefly while they disagree. `needsAll` also waits for names that are slow. */
export const lookAt = async (
  connection: ServiceConnection<unknown, unknown, unknown, unknown>,
  needsAll: boolean,
): Promise<Look> => {
  const { failures, awaitsLookup } = checkedCalls.get(connection)!;
  const lookupsEndMs = performance.now() + lookupMsMax;
  let startMs: number | undefined;
  let targetIndex: number | undefined;
  for (; ; await sleep(pauseMs)) {
    const wasLookingUp = awaitsLookup() && performance.now() < lookupsEndMs;
    const reports = await connection.status();
    const answers = [...reports.values()].filter((report) => report !== null);
    const leading = leaderIn(answers);
    // The time counts from the end of the lookups, so that a slow name doesn't make a healthy cluster fail.
    if (startMs === undefined || (wasLookingUp && (needsAll || leading === null))) startMs = performance.now();
    targetIndex ??= leading?.commit;
    const look = { reports, answers, leading, targetIndex: targetIndex ?? 0, failures: failures() };
    const isFollowed = leading === null || faultsOfFollowers(look).length === 0;
    const waitMs = isFollowed ? (areAllAtOneIndex(look) ? 0 : lookMsMax) : followMsMax;
    if (performance.now() >= startMs + waitMs) return look;
  }
};
