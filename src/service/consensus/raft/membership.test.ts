import { expect, it } from "vitest";
import { ensure, ensureEqual, forSeeds } from "../../../../test/support/for-seeds.ts";
import type { Draw } from "../../../tools/simulator/index.ts";
import { changed, configurationOf, hasQuorum, type MembershipChange } from "./configuration.ts";
import { configurationOfServer } from "./log.ts";
import { nodes, SteppedCluster } from "./test-support/stepped-cluster.ts";

const electionTimeoutMs = 100;

/** A cluster with a leader, whose other processes are learners that have caught up. */
const clusterOf = (voters: readonly number[], draw: Draw): SteppedCluster => {
  const learners = nodes.filter((node) => !voters.includes(node));
  const options = { electionTimeoutMs, heartbeatMs: 40, voters, learners };
  const cluster = new SteppedCluster({ ...options, keepsMajority: true, repairs: "always" }, draw);
  cluster.run(8 * electionTimeoutMs);
  return cluster;
};

/** The answer to a change, and the voters of each configuration that the leader has had. */
const change = (cluster: SteppedCluster, asked: MembershipChange) => {
  const { s } = cluster.servers[cluster.leader]!;
  const id = cluster.request(cluster.leader, "changeMembers", asked);
  cluster.run(electionTimeoutMs + 1);
  const steps = s.configurations.map(({ configuration }) => configuration.voters.join(""));
  return { answer: cluster.answers.get(id)?.split(",")[0], steps: [...new Set(steps)] };
};

it("a leader makes a change exactly if a majority of the new voters runs, even if a replica has only just stopped", () => {
  const answers = new Set<string | undefined>();
  forSeeds(60, (draw) => {
    const before = configurationOf(nodes.slice(0, draw.between("voters", 1, 4)));
    const cluster = clusterOf(before.voters, draw);
    const isRunning = (node: number): boolean => !cluster.isolated.has(node);
    for (const node of nodes.filter((one) => one !== cluster.leader && draw.pick("stops", [true, false]))) {
      cluster.isolated.add(node);
      if (!hasQuorum(before, isRunning)) cluster.isolated.delete(node);
    }
    const voters = nodes.filter(() => draw.pick("votes", [true, false]));
    if (voters.length === 0) return;
    const asked = { voters, removed: before.voters.filter((node) => !voters.includes(node)) };
    const after = changed(before, asked);
    const { answer } = change(cluster, asked);
    answers.add(answer);
    ensureEqual(answer, hasQuorum(after, isRunning) ? "membersChanged" : "no majority", "the answer");
    cluster.run(8 * electionTimeoutMs);
    const id = cluster.request(cluster.leader, "read");
    cluster.run();
    ensure(cluster.answers.get(id) === "readReady", "the cluster still has a leader");
    const final = configurationOfServer(cluster.servers[cluster.leader]!.s);
    ensureEqual(final.voters, (answer === "membersChanged" ? after : before).voters, "the voters");
  });
  expect(answers).toEqual(new Set(["membersChanged", "no majority"]));
});

it("a voter that answers, but stores no entries, does not count as running", () => {
  forSeeds(1, (draw) => {
    const cluster = clusterOf([0, 1, 2], draw);
    const [full, healthy] = [0, 1, 2].filter((node) => node !== cluster.leader);
    const deliver = cluster.deliver.bind(cluster);
    // As with a full disk, the follower answers heartbeats, but takes no entries.
    cluster.deliver = (sent) => {
      const isCut = sent.to === full && sent.message.kind === "AppendEntries" && sent.message.entries.length > 0;
      if (!isCut) deliver(sent);
    };
    cluster.request(cluster.leader, "propose", "a");
    cluster.run();
    expect(change(cluster, { removed: [healthy!] }).answer).toBe("no majority");
    expect(change(cluster, { removed: [full!] }).answer).toBe("membersChanged");
  });
});

it.each([
  [{ voters: [1, 2] }, [], ["0", "01", "012"]],
  [{ voters: [1, 2] }, [1], ["0", "02", "012"]],
  [{ voters: [1], removed: [0] }, [], ["0", "01", "1"]],
])("a sole voter first adds one running voter, and then completes %j (stopped: %j)", (asked, stopped, steps) => {
  forSeeds(1, (draw) => {
    const cluster = clusterOf([0], draw);
    for (const node of stopped) cluster.isolated.add(node);
    expect(change(cluster, asked)).toEqual({ answer: "membersChanged", steps });
  });
});
