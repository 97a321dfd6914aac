import type { Situation } from "./situation.ts";

/** Scripts that test snapshots, which a leader sends when a follower needs entries that it has already discarded. */
export const snapshots: readonly Situation[] = [
  {
    name: "slow-follower-after-compaction",
    title: "A follower that needs entries which the leader has compacted gets a snapshot",
    like: "etcd-io/raft slow_follower_after_compaction; here a message is lost only with the end of its session",
    servers: 3,
    options: { inflightMessagesMax: 2, entriesKept: 0 },
    play: `
      (s1 starts an election; settle; s1 proposes a b c; settle)
      # s3 receives none of what follows: at most two messages are in transit to it.
      (s1 proposes d; s1 proposes e; s1 proposes f; s1 proposes g; settle s1 s2)
      then s1 has committed 8
      then 2 entries are in transit to s3
      s1 saves a snapshot
      then s1 holds ..8
      the session of s1 and s3 ends
      settle
      then s3 has committed 8
      then s3 has applied a b c d e f g
      then s1 sees s3 in replicate at 8
    `,
  },
  {
    name: "snapshot-succeed-via-app-resp",
    title: "If a snapshot brings a follower up to date, the leader resumes normal replication at once",
    like: "etcd-io/raft snapshot_succeed_via_app_resp",
    servers: 3,
    options: { entriesKept: 0 },
    play: `
      # s3 is down while the others commit entries and compact their logs.
      (s3 crashes; s1 starts an election; settle; s1 proposes a; settle)
      s1 saves a snapshot
      then s1 holds ..2
      s3 recovers
      s1 sends heartbeats
      settle
      then s3 holds ..2
      then s3 has applied a
      then s1 sees s3 in replicate at 2
      s1 proposes b
      deliver to s3
      then s3 holds ..2 1
    `,
  },
  {
    name: "snapshot-succeed-via-app-resp-behind",
    title: "A follower needs no second snapshot if the leader still has the entries that follow the first",
    like: "etcd-io/raft snapshot_succeed_via_app_resp_behind; here the leader commits more during the transfer",
    servers: 3,
    options: { entriesKept: 0, chunksInFlightMax: 1 },
    play: `
      (s3 crashes; s1 starts an election; settle; s1 proposes a b; settle)
      s1 saves a snapshot
      s3 recovers
      s1 sends heartbeats
      deliver to s3
      deliver from s3 to s1
      then 1 InstallSnapshot are in transit to s3
      # Meanwhile the others commit and compact more, but keep what s3 needs next.
      (s1 proposes c d; settle s1 s2)
      s1 saves a snapshot
      then s1 holds ..3 1 1
      settle s1 s3
      # The rest comes from the log, so s3 does not need one snapshot after the other.
      then s3 holds ..3 1 1
      then s3 has committed 5
      then s3 has applied a b c d
      then s1 sees s3 in replicate at 5
    `,
  },
  {
    name: "below-the-snapshot",
    title: "A follower treats entries that its snapshot covers as matching, because they are committed",
    like: "known bug raft/R23",
    servers: 3,
    options: { entriesKept: 0 },
    play: `
      (s1 starts an election; settle)
      # The second message overtakes the first one, and the leader sends both entries again.
      s1 proposes a
      s1 proposes b
      deliver the last message to s3
      deliver from s3 to s1
      deliver the last message to s3
      then s3 holds 1 1 1
      deliver from s3 to s1
      deliver the last message to s3
      then s3 has committed 3
      s3 saves a snapshot
      then s3 holds ..3
      # Another entry arrives, then the very first message. Its entry precedes the snapshot.
      s1 proposes c
      deliver the last message to s3
      then s3 holds ..3 1
      deliver to s3
      then s3 holds ..3 1
      settle
      then s3 has applied a b c
    `,
  },
  {
    name: "snapshot-over-a-change-of-members",
    title: "A snapshot undoes a membership change that was never committed",
    like: "Ongaro 2014, section 4.1: a server uses the latest configuration in its log",
    servers: 3,
    options: { entriesKept: 0 },
    play: `
      (s1 starts an election; settle)
      # s1 is disconnected, with a change beyond what the others will commit.
      (disconnect s1; s1 proposes a; s1 proposes b; s1 proposes c)
      s1 starts the change learners s3
      then s1 has members s1 s2, before s1 s2 s3, learners s3
      (s2 suspects its leader; s3 starts an election; settle s2 s3)
      (s3 proposes d; settle s2 s3)
      s3 saves a snapshot
      (reconnect all; s3 sends heartbeats)
      settle
      then s1 has members s1 s2 s3
      then s1 has applied d
    `,
  },
];
