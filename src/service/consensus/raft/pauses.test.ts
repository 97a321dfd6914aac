// Replicas that share a process, as in many tests, are paused together whenever that process gets no CPU time.
import { expect, it } from "vitest";
import { seeded } from "../../../model/index.ts";
import { drawFrom } from "../../../tools/simulator/scenario/workload.ts";
import { SteppedCluster } from "./test-support/stepped-cluster.ts";

const voters = [0, 1, 2];
const heartbeatMs = 100;

/** The leader that each server knows after all were paused, from just after the leader's check of its quorum. */
const leadersAfterPause = (electionTimeoutMs: number, pauseMs: number) => {
  const cluster = new SteppedCluster({ voters, electionTimeoutMs, heartbeatMs }, drawFrom(seeded(1)));
  cluster.run(4 * electionTimeoutMs);
  const { leader } = cluster;
  const { s } = cluster.servers[leader]!;
  const isChecked = (): boolean => s.leading!.progress.every((progress) => progress?.isActive !== true);
  do cluster.run();
  while (cluster.fireNext(Number.POSITIVE_INFINITY) && !isChecked());
  cluster.clock.nowMs += pauseMs;
  // Like Node's event loop, the servers run their overdue timers before they read messages.
  while (cluster.fireNext(cluster.clock.nowMs));
  cluster.run();
  return { leader, known: voters.map((voter) => cluster.servers[voter]!.s.leader) };
};

it("a leader steps down if all servers are paused from one check of its quorum until the next", () => {
  const { leader, known } = leadersAfterPause(1_000, 1_000);
  expect(known[leader]).toBeNull();
});

it.each([
  [1_000, 999],
  [10_000, 9_999],
])("with an election timeout of %i ms, all servers keep their leader in a pause of %i ms", (timeoutMs, pauseMs) => {
  const { leader, known } = leadersAfterPause(timeoutMs, pauseMs);
  expect(known).toEqual([leader, leader, leader]);
});
