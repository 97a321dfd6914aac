import type { Situation } from "./situation.ts";

/** Scripts that test linearizable reads, which the leader confirms either with heartbeats or by holding a lease. */
export const reads: readonly Situation[] = [
  {
    name: "stale-read",
    title: "A leader that was replaced without noticing answers no reads",
    like: "known bug reads/L1",
    servers: 3,
    play: `
      (s1 starts an election; settle)
      disconnect s1
      (s2 suspects its leader; s3 starts an election; settle s2 s3)
      (s3 proposes a; settle s2 s3)
      then s3 has applied a
      # s1 believes that it still leads. It asks the others and gets no reply.
      then s1 leads in term 1
      s1 gets reads r1
      then s1 has answered nothing
      reconnect all
      s1 sends heartbeats
      settle
      then s1 follows no leader in term 2
      then s1 has refused r1: not leader
      # As a follower it asks the leader.
      (s3 sends heartbeats; settle)
      then s1 follows s3 in term 2
      s1 gets reads r2
      settle
      then s1 has answered r2
      then s1 has applied a
    `,
  },
  {
    name: "read-of-a-new-leader",
    title: "A new leader answers no reads before it has committed an entry of its term",
    like: "known bug reads/L2; Ongaro 2014, section 6.4",
    servers: 3,
    play: `
      (s1 starts an election; settle)
      # s1 commits an entry that s2 has and s3 does not, and s2 does not know that it is committed.
      s1 proposes a
      deliver to s2
      deliver to s1
      then s1 has applied a
      (s1 crashes; lose the rest)
      (s3 suspects its leader; s2 is elected by s3)
      then s2 leads in term 2
      then s2 has committed 1
      s2 gets reads r1
      # s3 only refuses what s2 sends. That does not confirm that s2 leads.
      deliver to s3
      deliver from s3 to s2
      then s2 has answered nothing
      settle
      then s2 has answered r1
      then s2 has applied a
    `,
  },
  {
    name: "read-waits-for-its-state",
    title: "A follower answers a read only after it has applied the log up to the leader's read index",
    like: "known bug reads/L4",
    servers: 3,
    play: `
      (s1 starts an election; settle)
      (s1 proposes a; settle s1 s2)
      then s1 has applied a
      s3 gets reads r1
      deliver from s3 to s1
      settle s1 s2
      # The answer overtakes the entries.
      deliver ReadIndexReply to s3
      then s3 has answered nothing
      settle
      then s3 has answered r1
      then s3 has applied a
    `,
  },
  {
    name: "late-answer-to-a-read-round",
    title: "A reply to an earlier heartbeat does not confirm a later read",
    like: "known bug reads/any-answer-confirms; Ongaro 2014, section 6.4",
    servers: 3,
    play: `
      (s1 starts an election; settle)
      s1 gets reads r1
      deliver to s2
      # The reply of s2 stays in transit, while s2 and s3 continue without s1.
      (s2 suspects its leader; s3 starts an election; settle s2 s3)
      (s3 proposes a; settle s2 s3)
      then s3 has applied a
      s1 gets reads r2
      deliver from s2 to s1
      # When r1 came, s1 led. That says nothing of r2.
      then s1 has answered r1
    `,
  },
  {
    name: "lease-counts-from-the-question",
    title: "A lease starts when the leader sends the heartbeat, however late the replies arrive",
    like: "Ongaro 2014, section 6.4.1",
    servers: 3,
    options: { lease: { partsPerMillion: 0 }, electionTimeoutMs: 150 },
    play: `
      (s2 suspects its leader; s3 suspects its leader; s1 starts an election; settle)
      s1 sends heartbeats
      deliver to s2 s3
      # The followers grant a lease of 150 ms from here on. Their replies take 140 ms.
      140 ms pass
      deliver to s1
      s1 gets reads r1
      then s1 has answered r1
      20 ms pass
      (s2 suspects its leader; s3 starts an election; settle s2 s3)
      (s3 proposes a; settle s2 s3)
      s1 gets reads r2
      then s1 has answered r1
    `,
  },
  {
    name: "lease-ends-with-the-hand-over",
    title: "A leader that transfers its leadership stops using its lease to answer reads",
    like: "known bug reads/lease-after-transfer; Ongaro 2014, section 6.4.1",
    servers: 3,
    options: { lease: { partsPerMillion: 0 }, electionTimeoutMs: 150 },
    play: `
      (s2 suspects its leader; s3 suspects its leader; s1 starts an election; settle; s1 sends heartbeats; settle)
      s1 gets reads r1
      then s1 has answered r1
      s1 transfers leadership to s2
      deliver TimeoutNow to s2
      # s3 votes although it follows s1, whose lease would last.
      settle s2 s3
      then s2 leads in term 2
      (s2 proposes a; settle s2 s3)
      s1 gets reads r2
      then s1 has answered r1
    `,
  },
];
