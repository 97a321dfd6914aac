import { describe, expect, it } from "vitest";
import { ManualRaft } from "../../../../../test/support/manual-raft.ts";
import { figure2Rules, type RaftRules, raftRules } from "../../../../service/consensus/raft/raft-rules.ts";

const endsOf = (terms: readonly number[]) => ({ index: terms.length, term: terms.at(-1) ?? 0 });

describe("figure 7: the leader of term 8", () => {
  const candidate = endsOf([1, 1, 1, 4, 4, 5, 5, 6, 6, 6]);
  const followers: { readonly [name: string]: readonly number[] } = {
    a: [1, 1, 1, 4, 4, 5, 5, 6, 6],
    b: [1, 1, 1, 4],
    c: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
    d: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
    e: [1, 1, 1, 4, 4, 4, 4],
    f: [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
  };

  it("figure 7: the candidate of term 8 gets the votes of a, b, e and f, but not of c (longer log) or d (later term)", () => {
    const voters = Object.entries(followers).filter(([, log]) => raftRules.isUpToDate(candidate, endsOf(log)));
    expect(voters.map(([name]) => name)).toEqual(["a", "b", "e", "f"]);
  });
});

/** Runs figure 8 from empty logs. Returns the terms of all entries that were committed at index 2. */
const figure8 = (rules: Partial<RaftRules>): ReadonlySet<number> => {
  const servers = new ManualRaft(5, { rules: { ...figure2Rules, ...rules }, entriesPerMessageMax: 1 });
  const [s1, s2, s3, s4, s5] = [0, 1, 2, 3, 4] as const;
  // Term 1: S1 commits an entry everywhere.
  servers.elect(s1, [s2, s3, s4, s5]);
  servers.fire(s1, "heartbeat");
  servers.exchange([s1, s2, s3, s4, s5]);
  // (a) It leads in term 2, and its entry there reaches S2 only.
  servers.restart(s1);
  servers.elect(s1, [s2, s3, s4, s5]);
  servers.fire(s1, "heartbeat");
  servers.exchange([s1, s2], ["AppendEntries", "AppendEntriesReply"]);
  // (b) S5 is elected for term 3 by S3, S4 and itself, and appends an entry at index 2 that reaches no other server.
  servers.restart(s1);
  servers.elect(s5, [s3, s4]);
  expect(servers.terms(s5)).toEqual([1, 3]);
  // (c) S1 leads again and replicates index 2 to S3: a majority holds it. Its own entry of term 4 reaches S2 only.
  servers.restart(s5);
  while (servers.terms(s1).length < 3) servers.elect(s1, [s2, s3, s4]);
  servers.fire(s1, "heartbeat");
  servers.exchange([s1, s2], ["AppendEntries", "AppendEntriesReply"]);
  servers.fire(s1, "heartbeat");
  for (let message = 0; message < 10 && servers.terms(s3).length < 2; message++)
    servers.exchange([s1, s3], ["AppendEntries", "AppendEntriesReply"], 1);
  servers.exchange([s1, s3], ["AppendEntriesReply"]);
  expect(servers.terms(s3)).toEqual([1, 2]);
  // (d) S5 is elected again, because its last term is later, and overwrites index 2 everywhere.
  servers.restart(s1);
  while (servers.terms(s5).length < 3) servers.elect(s5, [s3, s4]);
  servers.fire(s5, "heartbeat");
  servers.exchange([s1, s2, s3, s4, s5]);
  expect(servers.terms(s2).slice(0, 2)).toEqual([1, 3]);
  return new Set(servers.committed.filter(({ index }) => index === 2).map(({ term }) => term));
};

describe("figure 8: an entry of an earlier term on a majority", () => {
  it("figure 8: an earlier term's entry on a majority is not committed, and may be overwritten", () => {
    expect([...figure8({})]).toEqual([3]);
  });

  it("figure 8: an earlier term's entry is committed and then overwritten if leaders only count replicas", () => {
    expect(figure8({ mayCommit: () => true })).toEqual(new Set([2, 3]));
  });
});
