import { expect, it } from "vitest";
import { ensure, ensureEqual, forSeeds } from "../../../../test/support/for-seeds.ts";
import type { Draw } from "../../../tools/simulator/index.ts";
import { isVoter, membersOf } from "./configuration.ts";
import { configurationOfServer, lastLogIndex } from "./log.ts";
import type { RaftOptions } from "./raft-options.ts";
import { disturb, stranger } from "./test-support/random-input.ts";
import { nodes, SteppedCluster } from "./test-support/stepped-cluster.ts";

const electionTimeoutMs = 100;
const heartbeatMs = 40;

const drawOptions = (draw: Draw): RaftOptions<string> => {
  const limit = (name: string, ...values: readonly number[]): number => draw.pick(name, [...values, 1_000]);
  return {
    electionTimeoutMs,
    heartbeatMs,
    voters: draw.pick("voters", [[0, 1, 2], [0, 1, 2], nodes, [0]]),
    learners: draw.pick("learners", [[], [stranger]]),
    bytesOf: (command) => command.length,
    commitPatienceMs: draw.pick("commit patience", [0, 5, null]),
    entriesPerMessageMax: limit("entries per message", 1, 2),
    bytesPerMessageMax: limit("bytes per message", 3, 5),
    inflightMessagesMax: limit("messages in flight", 1, 3),
    inflightBytesMax: limit("bytes in flight", 4),
    tailEntriesMax: limit("tail entries", 4),
    tailBytesMax: limit("tail bytes", 9),
    appliedPerStepMax: limit("entries per step", 1, 2),
    appliedBytesPerStepMax: limit("bytes per step", 4),
    appliedBeforeStoreBytesMax: limit("bytes before storing", 2),
    entriesKept: limit("entries kept", 0, 0, 2, 4),
    bytesKept: limit("bytes kept", 4),
    entriesKeptInTransfer: limit("entries kept in a transfer", 3),
    chunksInFlightMax: limit("chunks in flight", 1, 2),
    readsMax: limit("reads", 2),
    diskPatienceMs: 60,
    catchUpMs: 150,
    catchUpEntries: limit("entries to catch up", 0, 1),
    hastyStepMs: draw.pick("hasty step", [10, null]),
    startStepMs: draw.pick("start step", [7, null]),
    lease: draw.pick("lease", [null, null, { partsPerMillion: 0 }]),
    keepsMajority: draw.pick("keeps a majority", [true, false]),
  };
};

const membersIn = (cluster: SteppedCluster): readonly number[] =>
  membersOf(configurationOfServer(cluster.servers[cluster.leader]!.s));

const hasApplied = (cluster: SteppedCluster, members: readonly number[]): boolean => {
  const lastIndex = lastLogIndex(cluster.servers[cluster.leader]!.io);
  return members.every((member) => cluster.servers[member]!.s.lastApplied === lastIndex);
};

/** Makes a request, and returns its answer once all messages have arrived. No time passes. */
const answerTo = (cluster: SteppedCluster, self: number, name: string, ...args: readonly unknown[]) => {
  const id = cluster.request(self, name, ...args);
  cluster.run();
  return cluster.answers.get(id);
};

const recover = (cluster: SteppedCluster): void => {
  for (const self of nodes) cluster.request(self, "diskSpace", true);
  cluster.run(8 * electionTimeoutMs);
  ensureEqual(
    answerTo(cluster, cluster.leader, "changeMembers", { voters: nodes, removed: [stranger] }),
    "membersChanged",
    "the answer",
  );
  cluster.run(electionTimeoutMs);
  ensure(hasApplied(cluster, nodes), "all servers catch up");
  for (const { s } of cluster.servers) ensureEqual(s.readsOpen, 0, "every read has its answer");
  const { snapshot, chunks } = cluster.servers[cluster.leader]!.io.disk;
  ensureEqual(chunks.first, snapshot.value?.from ?? 0, "a leader deletes the snapshots that it has sent");
};

const expectOnlyHeartbeats = (cluster: SteppedCluster): void => {
  const { sent, leader } = cluster;
  cluster.run(6 * heartbeatMs);
  ensureEqual(cluster.sent - sent, 6 * 2 * (membersIn(cluster).length - 1), "idle servers exchange only heartbeats");
  ensureEqual(cluster.leader, leader, "the leader stays");
  for (const { node, s, io } of cluster.servers)
    ensure(node.machine.at("")!.module.idle!(s, io as never), "a server reports that it is idle");
};

const expectPromptWrite = (cluster: SteppedCluster, reader: number): void => {
  const { leader, settings } = cluster;
  const { commitPatienceMs, lease } = settings;
  const followers = nodes.length - 1;
  const sent = cluster.sent;
  ensureEqual(answerTo(cluster, leader, "propose", "x"), "appended", "the answer");
  ensure(hasApplied(cluster, [leader]), "a write waits for no timer");
  ensureEqual(cluster.sent - sent, (commitPatienceMs === 0 ? 4 : 2) * followers, "the messages of a write");
  cluster.run(commitPatienceMs ?? heartbeatMs);
  ensure(hasApplied(cluster, nodes), "followers learn of a commit in time");
  answerTo(cluster, leader, "propose", "x");
  ensureEqual(answerTo(cluster, reader, "read"), "readReady", "a read waits for no timer");
  const beforeRead = cluster.sent;
  ensureEqual(answerTo(cluster, leader, "read"), "readReady", "the answer");
  ensureEqual(cluster.sent - beforeRead, lease === null ? 2 * followers : 0, "the messages of a read");
};

const transferTo = (cluster: SteppedCluster, successor: number): void => {
  answerTo(cluster, cluster.leader, "transferLeadership", successor);
  ensureEqual(cluster.leader, successor, "a transfer waits for no timer");
};

const fillDisks = (cluster: SteppedCluster, withSpace: number): void => {
  const full = nodes.filter((self) => self !== withSpace && self !== cluster.leader);
  for (const self of [...full, cluster.leader]) cluster.request(self, "diskSpace", false);
  cluster.run();
  ensureEqual(cluster.leader, withSpace, "the leader after the other disks have filled up");
};

const removeLeader = (cluster: SteppedCluster): void => {
  const { leader } = cluster;
  ensureEqual(answerTo(cluster, leader, "changeMembers", { removed: [leader] }), "membersChanged", "the answer");
  const { s } = cluster.servers[cluster.leader]!;
  ensure(s.role === "leader" && !isVoter(configurationOfServer(s), leader), "a removed leader hands over at once");
};

it("a server keeps to its port and its options in every step, and after faults no request waits for a timer", () => {
  const exercised = new Set<string>();
  forSeeds(70, (draw) => {
    const cluster = new SteppedCluster(drawOptions(draw), draw);
    const otherThanLeader = (): number => (cluster.leader + draw.between("successor", 1, 3)) % nodes.length;
    disturb(cluster, draw, 900);
    for (const one of cluster.exercised) exercised.add(one);
    recover(cluster);
    // A leader that has tried to hand over has no lease for the rest of its term.
    transferTo(cluster, otherThanLeader());
    cluster.run(heartbeatMs);
    expectOnlyHeartbeats(cluster);
    expectPromptWrite(cluster, draw.pick("reader", nodes));
    fillDisks(cluster, otherThanLeader());
    for (const self of nodes) cluster.request(self, "diskSpace", true);
    removeLeader(cluster);
  });
  // Only the campaign has enough seeds for this one. A scripted situation shows it too.
  exercised.delete("not elected");
  const refusals = ["busy", "disk full", "impossible", "lags", "not leader", "overloaded", "too early", "transferring"];
  expect(exercised).toEqual(
    new Set([
      ...refusals,
      "no majority",
      "outcome unknown",
      "a piece",
      "appended",
      "membersChanged",
      "readReady",
      "restored",
    ]),
  );
});
