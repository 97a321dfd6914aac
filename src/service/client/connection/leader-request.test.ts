import { describe, expect, it } from "vitest";
import type { ReplicaReport } from "../../wire/client-protocol.ts";
import { type LeaderRequest, type OperatedCluster, sendToLeader } from "./leader-request.ts";

/** How a leader answers, and who leads afterwards. Another leader has another term. */
type Reaction = readonly [answer: "done" | "lost" | { readonly why: string }, next: number, term: number];

/** Sends a request to a cluster that replica 0 leads in term 1. */
const outcomeOf = async (request: LeaderRequest, ...reactions: Reaction[]) => {
  let leader = 0;
  let term = 1;
  const asked: number[] = [];
  let statuses = 0;
  const cluster: OperatedCluster = {
    async status() {
      statuses++;
      return new Map([[leader, { member: leader, role: "leader", leader, term } as ReplicaReport]]);
    },
    async ask(member) {
      const [answer, ...next] = reactions[asked.push(member) - 1]!;
      leader = next[0];
      term = next[1];
      if (answer === "lost") return answer;
      return answer === "done" ? { kind: "done", id: 0 } : { kind: "failed", id: 0, why: answer.why, leader };
    },
    isClosed: () => false,
  };
  const end = await sendToLeader(cluster, request).then(
    () => "done",
    ({ why, happened }) => `${why}, ${happened}`,
  );
  return { end, asked, statuses };
};

const unknown = { why: "outcome unknown" };

describe("a transfer", () => {
  it.each<[string, Reaction, string]>([
    ["fails if the leader says that another replica was elected", [{ why: "not elected" }, 0, 3], "not elected, no"],
    ["may still happen if the successor is late", [unknown, 0, 1], "outcome unknown, maybe"],
    ["succeeds if the connection ends and its target leads", ["lost", 1, 2], "done"],
    ["fails if the connection ends and another replica leads", ["lost", 2, 3], "not elected, no"],
  ])("%s, and is sent once", async (_what, reaction, end) => {
    expect(await outcomeOf({ kind: "transfer", to: 1 }, reaction)).toMatchObject({ end, asked: [0] });
  });

  it("goes to the next leader if the first one refuses it before it begins", async () => {
    const outcome = await outcomeOf({ kind: "transfer", to: 1 }, [{ why: "not leader" }, 2, 2], ["done", 1, 3]);
    expect(outcome).toEqual({ end: "done", asked: [0, 2], statuses: 2 });
  });
});

describe("a change of members with an unknown outcome", () => {
  const change = { kind: "change members", voters: [3], learners: [], removed: [] } as const;

  it("waits while the next leader completes it", async () => {
    const outcome = await outcomeOf(change, [unknown, 1, 2], [{ why: "busy" }, 1, 2], ["done", 1, 2]);
    expect(outcome).toMatchObject({ end: "done", asked: [0, 1, 1] });
  });

  it("may have happened, although the next leader refuses it", async () => {
    expect((await outcomeOf(change, ["lost", 1, 2], [{ why: "lags" }, 1, 2])).end).toBe("lags, maybe");
  });
});
