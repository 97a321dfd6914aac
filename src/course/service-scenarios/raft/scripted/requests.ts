import type { Situation } from "./situation.ts";

/** Scripts in which a request is pending while roles or members change. */
export const requests: readonly Situation[] = [
  {
    name: "read-during-a-removal",
    title: "Of two voters, one is being removed; the leader still answers a read that was waiting for that voter",
    like: "tikv/raft-rs#368",
    servers: 2,
    play: `
      (s1 starts an election; settle)
      s1 starts the change without s2
      deliver to s2
      s1 gets reads r
      then s1 has answered nothing
      settle
      then s1 has answered r
    `,
  },
  {
    name: "follower-read-at-a-hand-over",
    title: "A leader that steps down refuses the pending reads that its followers have forwarded",
    like: "known bug requests/follower-waits-for-old-leader",
    servers: 3,
    play: `
      (s1 starts an election; settle)
      s1 transfers leadership to s2
      s3 gets reads r
      deliver from s3 to s1
      # The election does not reach s3.
      disconnect s2 from s3
      settle s1 s2
      then s3 has refused nothing
      deliver from s1 to s3
      then s3 has refused r: not leader
    `,
  },
  {
    name: "follower-read-without-its-leader",
    title: "A follower refuses its pending reads when it loses its session with the leader, or learns of a new term",
    like: "known bug requests/follower-waits-for-old-leader",
    servers: 3,
    play: `
      (s1 starts an election; settle)
      s3 gets reads r1
      the session of s1 and s3 ends
      then s3 has refused r1: not leader
      disconnect s1
      s3 gets reads r2
      (s2 starts an election; settle s2 s3)
      then s3 has refused r2: not leader
    `,
  },
  {
    name: "read-of-a-removed-server",
    title: "A removed server gets no more entries, so it refuses reads",
    like: "Ongaro 2014, sections 4.2 and 6.4",
    servers: 3,
    play: `
      (s1 starts an election; settle; s1 starts the change learners s3; settle)
      (s1 proposes a; settle s1 s2; lose to s3)
      s3 gets reads r1
      (deliver to s1; lose to s3; settle s1 s2)
      deliver ReadIndexReply to s3
      (s1 starts the change without s3; settle s1 s2)
      s3 gets reads r2
      settle
      then s3 has refused r2: not leader
      # s3 still has a read index that its log will never reach. It notices that at its election timeout.
      s3 starts an election
      then s3 has refused r1: not leader
      then s3 follows no leader in term 1
    `,
  },
  {
    name: "successor-loses-its-election",
    title: "A leadership transfer fails if a server other than the chosen successor is elected",
    like: "ArcadeData/arcadedb#4809",
    servers: 5,
    play: `
      (s1 starts an election; settle)
      disconnect s2 from s3 s4 s5
      (s1 transfers leadership to s2; settle)
      then s1 follows no leader in term 2
      then s1 has refused nothing
      (s3 suspects its leader; s4 suspects its leader; s5 suspects its leader; s1 starts an election; settle)
      then s1 leads in term 3
      then s1 has refused transfer to s2: not elected
    `,
  },
  {
    name: "successor-is-late",
    title:
      "If a leadership transfer times out after the successor was told to start an election, its outcome is unknown",
    like: "known bug requests/late-transfer-refused",
    servers: 3,
    play: `
      (s1 starts an election; settle)
      the session of s1 and s3 ends
      (s1 transfers leadership to s3; s1 abandons its transfer)
      then s1 has refused transfer to s3: lags
      (s1 transfers leadership to s2; s1 abandons its transfer)
      then s1 has refused transfer to s2: outcome unknown
      settle
      then s2 leads in term 2
    `,
  },
  {
    name: "change-outlives-its-leader",
    title: "A leader that steps down during a membership change reports that the outcome is unknown",
    like: "known bug requests/change-refused-too-late",
    servers: 3,
    play: `
      (s1 starts an election; settle)
      s1 starts the change learners s3
      (deliver to s2 s3; lose to s1; s1 checks its quorum; s1 checks its quorum)
      then s1 has refused learners s3: outcome unknown
      (s3 suspects its leader; s2 starts an election; settle)
      then s1 has members s1 s2, learners s3
    `,
  },
];
