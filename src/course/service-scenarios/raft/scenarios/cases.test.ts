import { describe, expect, it } from "vitest";
import { ManualRaft } from "../../../../../test/support/manual-raft.ts";
import { hasQuorum } from "../../../../service/consensus/raft/configuration.ts";
import type { RaftOptions } from "../../../../service/consensus/raft/raft-options.ts";
import { figure2Rules, majorityAmong, type RaftRules } from "../../../../service/consensus/raft/raft-rules.ts";
import { raftSituations } from "../scripted/index.ts";
import { perform } from "../scripted/perform.ts";
import { oneAtATime } from "../scripted/single-server.ts";

const [s1, s2, s3, s4, s5] = [0, 1, 2, 3, 4] as const;

/** A cluster that s1 leads, with an entry of its term committed everywhere. */
const ledByS1 = (n: number, options: RaftOptions<string>): ManualRaft => {
  const servers = new ManualRaft(n, options);
  const others = Array.from({ length: n - 1 }, (_, at) => at + 1);
  servers.elect(s1, others);
  servers.fire(s1, "heartbeat");
  servers.exchange([s1, ...others]);
  return servers;
};

describe("a read at a deposed leader", () => {
  const readAtOldLeader = (rules: Partial<RaftRules>) => {
    const servers = ledByS1(3, { rules: { ...figure2Rules, ...rules } });
    servers.elect(s2, [s3]);
    servers.request(s2, "propose", 1, "new");
    servers.fire(s2, "heartbeat");
    servers.exchange([s2, s3]);
    const newest = Math.max(...servers.committed.map(({ index }) => index));
    servers.request(s1, "read", 7);
    return { newest, answers: servers.answers(s1, "readReady") };
  };

  it("a read at a deposed leader gets no answer without a quorum", () => {
    expect(readAtOldLeader({}).answers).toEqual([]);
  });

  it("a read at a deposed leader is stale if the leader skips the quorum check", () => {
    const { newest, answers } = readAtOldLeader({ readsAskQuorum: () => false });
    expect(answers.map(([id]) => id)).toEqual([7]);
    expect(answers[0]![1]).toBeLessThan(newest);
  });
});

describe("the three scripted variants of the single-server change bug", () => {
  const forms = ["add-and-remove", "two-adds", "two-removes"];
  const played = (name: string) => perform(raftSituations.find((one) => one.name === name)!);

  it.each(forms)("%s: the single-server change as published lets one majority overwrite a committed entry", (form) => {
    const { violations, wrong } = played(`single-server-${form}-as-published`);
    expect(violations.map(({ property }) => property)).toEqual([
      "ElectableIsComplete",
      "LeaderCompleteness",
      "StateMachineSafety",
      "CommittedAgree",
    ]);
    expect(wrong).toEqual([]);
  });

  it.each(forms)("%s: the single-server change is safe if the leader first commits an entry of its term", (form) => {
    const { violations, wrong } = played(`single-server-${form}`);
    expect([...violations, ...wrong]).toEqual([]);
  });
});

describe("adding one server and removing another, message by message", () => {
  /** S1 adds S5 in term 1, which reaches only S5. Then S3 and S4 elect S2 for term 2, and S2 is asked to remove S1. */
  const addedAndRemoved = (rules: Partial<RaftRules>): ManualRaft => {
    const servers = ledByS1(5, { rules: { ...oneAtATime, ...rules }, voters: [s1, s2, s3, s4] });
    servers.request(s1, "changeMembers", 1, { voters: [s5] });
    for (let message = 0; message < 100 && servers.terms(s1).length < 3; message++)
      servers.exchange([s1, s2, s3, s4, s5], null, 1);
    servers.exchange([s1, s5], ["AppendEntries"]);
    expect(servers.terms(s5).length).toBe(3);
    servers.elect(s2, [s3, s4]);
    servers.request(s2, "changeMembers", 2, { removed: [s1] });
    return servers;
  };

  it("a leader that has committed nothing in its term refuses a membership change", () => {
    const servers = addedAndRemoved({});
    expect(servers.answers(s2, "refused")).toEqual([[2, "too early", s2]]);
  });

  it("a committed entry is overwritten if a leader changes members before it commits in its term", () => {
    const servers = addedAndRemoved({ mayChangeMembers: () => true });
    servers.fire(s2, "heartbeat");
    servers.exchange([s2, s3]);
    servers.elect(s1, [s4, s5]);
    if (servers.terms(s1).length < 4) servers.elect(s1, [s4, s5]);
    servers.fire(s1, "heartbeat");
    servers.exchange([s1, s4, s5]);
    const terms = servers.committed.filter(({ index }) => index === 3).map(({ term }) => term);
    expect(new Set(terms)).toEqual(new Set([1, 2]));
  });

  it("under joint consensus, two of the four old voters cannot commit an entry", () => {
    const servers = addedAndRemoved({ goesJoint: () => true, mayChangeMembers: () => true });
    servers.fire(s2, "heartbeat");
    servers.exchange([s2, s3]);
    const terms = servers.committed.filter(({ index }) => index >= 3).map(({ term }) => term);
    expect(terms).toEqual([]);
  });
});

describe("a partitioned server that rejoins", () => {
  const rejoin = (rules: Partial<RaftRules>) => {
    const servers = ledByS1(3, { rules });
    for (let round = 0; round < 5; round++) servers.elect(s3, []);
    servers.elect(s3, [s1, s2]);
    servers.fire(s1, "heartbeat");
    servers.exchange([s1, s2, s3]);
    return servers.answers(s1, "leadership").at(-1);
  };

  it("without pre-votes, a server that rejoins after a partition deposes the leader", () => {
    expect(rejoin(figure2Rules)?.[0]).toBe("follower");
  });

  it("with pre-votes, a server that rejoins after a partition does not disturb the leader", () => {
    expect(rejoin({})).toEqual(["leader", 1, s1]);
  });
});

describe("membership/M5: old and new voters that share one server", () => {
  /**
   * S1 changes the voters from S1-S3 to S3-S5 and reaches only S4 and S5, while S3 elects S2. Returns the terms
   * committed at index 3.
   */
  const termsAtIndex3 = (rules: Partial<RaftRules>) => {
    const servers = ledByS1(5, { rules: { ...figure2Rules, ...rules }, voters: [s1, s2, s3] });
    servers.request(s1, "changeMembers", 1, { voters: [s4, s5], removed: [s1, s2] });
    for (let message = 0; message < 100 && servers.terms(s1).length < 3; message++)
      servers.exchange([s1, s2, s3, s4, s5], null, 1);
    servers.fire(s1, "heartbeat");
    servers.exchange([s1, s4, s5]);
    servers.elect(s2, [s3]);
    servers.fire(s2, "heartbeat");
    servers.exchange([s2, s3]);
    return new Set(servers.committed.filter(({ index }) => index === 3).map(({ term }) => term));
  };

  it("if a membership change needs both the old and the new majority, no conflicting entries commit", () => {
    expect(termsAtIndex3({})).toEqual(new Set([2]));
  });

  it("if a membership change needs only the new majority, two conflicting entries commit", () => {
    const oneMajority: Partial<RaftRules> = {
      hasQuorum: (configuration, agrees) => hasQuorum({ ...configuration, votersOutgoing: [] }, agrees),
      heldByQuorum: ({ voters }, matchIndex) => majorityAmong(voters, matchIndex),
    };
    expect(termsAtIndex3(oneMajority)).toEqual(new Set([1, 2]));
  });
});
