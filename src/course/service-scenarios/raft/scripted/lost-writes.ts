import type { Situation } from "./situation.ts";

const options = { repairs: "always" } as const;

/** Scripts with disks that lose durable writes. They test which votes prove that a candidate's log is complete. */
export const lostWrites: readonly Situation[] = [
  {
    name: "doubtful-vote",
    title: "A server that has lost a committed entry can't help to elect a candidate that lacks this entry",
    like: "known bug raft/truncates-damage",
    servers: 3,
    options,
    play: `
      (s1 starts an election; settle)
      # Only s1 and s2 store the entry, and s1 commits it.
      (disconnect s3; s1 proposes a; settle)
      then s1 has applied a
      (s1 crashes; s2 crashes; reconnect all)
      s2 loses its last 1 writes
      s2 recovers
      then s2 holds 1
      then s2 doubts its log
      # s2 and s3 are a majority with equal logs, but s1 may have more.
      s3 starts an election
      settle
      then s3 is a pre-candidate in term 1
      # With s1, the election has a complete log to choose.
      s1 recovers
      s1 is elected by s2 s3
      (settle; s1 sends heartbeats; settle)
      then s2 has applied a
      then s2 trusts its log
    `,
  },
  {
    name: "unreadable-last-write",
    title: "An unreadable last write may have been acknowledged, so it makes a vote doubtful too",
    like: "known bug raft/last-write-is-torn",
    servers: 3,
    options,
    play: `
      (s1 starts an election; settle)
      (disconnect s3; s1 proposes a; settle)
      then s1 has applied a
      (s1 crashes; s2 crashes; reconnect all)
      the last write of s2 is unreadable
      s2 recovers
      then s2 doubts its last write
      s3 starts an election
      settle
      then s3 is a pre-candidate in term 1
      # A candidate's own vote is doubtful like any other.
      s2 starts an election
      settle
      then s2 is a pre-candidate in term 1
    `,
  },
  {
    name: "all-writes-torn",
    title: "If a power loss tears a write at every server, an election succeeds once all of them vote",
    like: "Alagappan et al. 2018; here the election rules out a loss",
    servers: 3,
    options,
    play: `
      (s1 starts an election; settle; s1 proposes a; settle)
      (s1 crashes; s2 crashes; s3 crashes)
      s1 has a torn write
      s2 has a torn write
      s3 has a torn write
      (s1 recovers; s2 recovers)
      s1 starts an election
      settle
      then s1 is a pre-candidate in term 1
      # At most one disk is damaged, so the others have all that they acknowledged.
      s3 recovers
      s1 is elected by s2 s3
      (settle; s1 sends heartbeats; settle)
      then s3 has applied a
      then s3 trusts its log
    `,
  },
  {
    name: "last-leader-vouches",
    title: "The last leader has all that a follower can have lost, so it needs no third vote unless it has restarted",
    like: "Alagappan et al. 2018; here the election rules out a loss",
    servers: 3,
    options,
    play: `
      (s1 starts an election; settle)
      (s3 crashes; s1 proposes a; settle; s2 crashes)
      s2 loses its last 1 writes
      (s1 checks its quorum; s1 checks its quorum)
      then s1 follows no leader in term 1
      s2 recovers
      s1 is elected by s2
      (settle; s1 sends heartbeats; settle)
      then s2 has applied a
      # A leader sends entries before its own disk has them. So after a restart it can't vouch for its term.
      (s1 crashes; s2 crashes)
      s2 has a torn write
      (s1 recovers; s2 recovers)
      s1 starts an election
      settle
      then s1 is a pre-candidate in term 2
    `,
  },
  {
    name: "lost-acknowledged-entries",
    title: "A follower keeps its doubt until it has every entry for which the leader still counts it",
    like: "known bug raft/trusts-match-index",
    servers: 5,
    options: { ...options, entriesPerMessageMax: 1 },
    play: `
      (s1 starts an election; settle)
      # s2 acknowledges two entries, which no majority has yet.
      (disconnect s3 s4 s5; s1 proposes a; settle; s1 proposes b; settle)
      then s1 sees s2 in replicate at 3
      then s1 has committed 1
      s2 crashes
      s2 loses its last 2 writes
      s2 recovers
      (s1 proposes c; s1 sends heartbeats)
      deliver to s2
      # The entry a alone would end the doubt of s2, while s1 still counts s2 for b. So s1 probes at its match index.
      deliver to s1
      then s1 sees s2 in probe at 3
      deliver to s2
      then s2 doubts its log
      # This refusal shows the loss. s1 stops counting s2, and only then goes back.
      deliver to s1
      then s1 sees s2 in probe at 0
      (settle)
      then s2 holds 1 1 1 1
      then s2 trusts its log
    `,
  },
  {
    name: "sole-voter-grows",
    title: "A sole voter adds one voter first, so the others can't go on without it before that change is safe",
    like: "a rule of this implementation",
    servers: 3,
    options: { ...options, voters: [0], learners: [1, 2], keepsMajority: true },
    play: `
      (s1 starts an election; settle)
      s1 starts the change voters s2 s3
      (deliver to s2 s3; deliver from s2 s3 to s1)
      then s1 has members s1 s2, before s1, learners s3
      (the disks of s1 stall; settle; s1 crashes; disconnect s1)
      # With all three as voters, s2 and s3 would now elect a leader, and s1 could return as the sole voter.
      (s2 suspects its leader; s3 suspects its leader; s2 starts an election; settle)
      then s2 is a pre-candidate in term 1
    `,
  },
];
