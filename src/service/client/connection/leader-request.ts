import { setTimeout as sleep } from "node:timers/promises";
import type { NodeId } from "../../../model/index.ts";
import type { Happened } from "../../replication/index.ts";
import type { OperatorAnswer, OperatorRequest, ReplicaReport } from "../../wire/client-protocol.ts";
import { ClientClosedError, OperatorError } from "../service-errors.ts";
import { refusalText } from "./refusal-text.ts";

const operatorMs = 15_000;
const retryMs = 100;

/** An operator's request, before it has an id. */
export type UnsentRequest = OperatorRequest extends infer R
  ? R extends { readonly id: number }
    ? Omit<R, "id">
    : never
  : never;

/** An operator request for the leader. */
export type LeaderRequest = Exclude<UnsentRequest, { readonly kind: "status" }>;

/** What a request needs of the client's view of the cluster. */
export interface OperatedCluster {
  status(): Promise<ReadonlyMap<NodeId, ReplicaReport | null>>;
  /** "unsent" if the replica is not connected, "lost" if the connection ends before the answer. */
  ask(member: NodeId, request: UnsentRequest, timeoutMs: number): Promise<OperatorAnswer | "unsent" | "lost">;
  isClosed(): boolean;
}

/** Why one attempt has failed, or null if it has succeeded. */
type Failure = string | null;

/** The current leader. A deposed leader that does not know it yet also reports itself as leader, with a lower term. */
export const leaderIn = (reports: readonly (ReplicaReport | null)[]): ReplicaReport | null => {
  let latest: ReplicaReport | null = null;
  for (const report of reports) if (report?.role === "leader" && report.term > (latest?.term ?? -1)) latest = report;
  return latest;
};

const reportsOf = (cluster: OperatedCluster): Promise<readonly (ReplicaReport | null)[]> =>
  cluster.status().then(
    (reports) => [...reports.values()],
    () => [],
  );

/**
 * The latest leader that any replica reports for a term after `term`. The client itself may be unable to reach that
 * leader.
 */
const successorIn = (reports: readonly (ReplicaReport | null)[], term: number): NodeId | null => {
  let latest = { term, leader: null as NodeId | null };
  for (const report of reports)
    if (report !== null && report.leader !== null && report.term > latest.term) latest = report;
  return latest.leader;
};

const failureOf = (answer: OperatorAnswer | "unsent" | "lost"): Failure => {
  if (answer === "unsent") return "not leader";
  if (answer === "lost") return "outcome unknown";
  return answer.kind === "failed" ? answer.why : null;
};

const askLeader = async (
  cluster: OperatedCluster,
  leader: ReplicaReport,
  request: LeaderRequest,
  untilMs: number,
): Promise<Failure> => {
  const timeoutMs = Math.max(1, untilMs - performance.now());
  return failureOf(await cluster.ask(leader.member, { ...request, acceptsUnknown: true }, timeoutMs));
};

const pauseOrFail = async (cluster: OperatedCluster, untilMs: number, happened: Happened): Promise<void> => {
  if (cluster.isClosed()) throw new ClientClosedError(happened);
  if (performance.now() > untilMs)
    throw new OperatorError("no leader", "the cluster has no leader: is a majority of the replicas running?", happened);
  await sleep(retryMs);
};

const transferError = (why: "not elected" | "outcome unknown", to: NodeId): OperatorError =>
  new OperatorError(
    why,
    `replica ${to} ${why === "not elected" ? "was not elected" : "did not take over in time"}: check that it runs and reaches a majority of the voters`,
    why === "not elected" ? "no" : "maybe",
  );

/**
 * Waits for the outcome of a transfer that may have begun in `term`. Repeating the transfer could cost another
 * election, so the outcome is read from which replica leads next.
 */
const awaitSuccessor = async (cluster: OperatedCluster, to: NodeId, term: number, untilMs: number): Promise<void> => {
  for (;;) {
    const reports = await reportsOf(cluster);
    const successor = successorIn(reports, term);
    if (successor === to) return;
    if (successor !== null) throw transferError("not elected", to);
    if (leaderIn(reports) !== null) throw transferError("outcome unknown", to);
    await pauseOrFail(cluster, untilMs, "maybe");
  }
};

/**
 * Whether to retry after a failure. "busy" is retried only if this request may have been sent before: the change that
 * keeps the leader busy may then be the earlier copy of this request.
 */
const isTransient = (why: string, happened: Happened): boolean =>
  ["not leader", "too early", "outcome unknown"].includes(why) || (why === "busy" && happened === "maybe");

/** Sends a request to the leader, and retries while leadership changes. All requests but transfers are idempotent. */
export const sendToLeader = async (cluster: OperatedCluster, request: LeaderRequest): Promise<void> => {
  const untilMs = performance.now() + operatorMs;
  const to = request.kind === "transfer" ? request.to : null;
  let happened: Happened = "no";
  for (let isFirst = true; ; isFirst = false) {
    const leader = leaderIn(happened === "no" ? [...(await cluster.status()).values()] : await reportsOf(cluster));
    if (leader !== null) {
      if (!isFirst && leader.member === to) return;
      const why = await askLeader(cluster, leader, request, untilMs);
      // A leader refuses a transfer to itself, but then the named voter leads, as the caller wants.
      if (why === null || (why === "impossible" && leader.member === to)) return;
      if (to !== null && why === "not elected") throw transferError(why, to);
      if (to !== null && why === "outcome unknown") return awaitSuccessor(cluster, to, leader.term, untilMs);
      if (why === "outcome unknown") happened = "maybe";
      if (why === "unsupported") throw new OperatorError(why, refusalText(why), happened);
      if (!isTransient(why, happened))
        throw new OperatorError(why, `the leader rejected the request: ${refusalText(why)}`, happened);
    }
    await pauseOrFail(cluster, untilMs, happened);
  }
};
