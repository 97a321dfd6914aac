import { figure2Rules } from "../../../../service/consensus/raft/raft-rules.ts";
import type { Situation } from "./situation.ts";

/** Scripts that test log replication, and when an entry counts as committed. */
export const replication: readonly Situation[] = [
  {
    name: "probe-and-replicate",
    title: "The leader in figure 7 finds where each follower's log diverges from its own, and repairs that log",
    like: "etcd-io/raft probe_and_replicate; Ongaro and Ousterhout 2014, figure 7",
    servers: 7,
    options: { rules: figure2Rules, entriesPerMessageMax: 1 },
    play: `
      # Seven leaders, each of which reaches a few servers: the logs of figure 7.
      (s1 starts an election; settle; s1 proposes a b; settle)
      (s2 is elected by s5 s6 s7; settle s2 s7; s2 proposes c; settle s2 s7; s2 proposes d; settle s2 s7; lose the rest)
      (s7 is elected by s1 s3 s4 s5 s6; s7 proposes e f g h; lose the rest)
      (s6 is elected by s1 s3 s4 s5; settle s6 s1 s2 s3 s4 s5; s6 proposes i; settle s6 s1 s2 s4 s5)
      (s6 proposes j k; lose the rest)
      (s5 is elected by s1 s2 s4; settle s5 s1 s2 s4; s5 proposes l; settle s5 s1 s2 s4; lose the rest)
      (s4 is elected by s1 s2 s5; settle s4 s1 s2 s5; s4 proposes m; settle s4 s1 s2 s5)
      (s4 proposes n; settle s4 s1 s5; s4 proposes o; lose the rest)
      (s5 is elected by s1 s3 s6 s7; s5 proposes p; lose the rest)
      then s1 holds 1 1 1 4 4 5 5 6 6 6
      then s2 holds 1 1 1 4 4 5 5 6 6
      then s3 holds 1 1 1 4
      then s4 holds 1 1 1 4 4 5 5 6 6 6 6
      then s5 holds 1 1 1 4 4 5 5 6 6 6 7 7
      then s6 holds 1 1 1 4 4 4 4
      then s7 holds 1 1 1 2 2 2 3 3 3 3 3
      # s1 is elected for term 8: s4 has a longer log and s5 a later term, the others vote for it.
      s1 starts an election
      deliver to s2 s3 s4 s5 s6 s7
      deliver to s1
      then s1 leads in term 8
      then s4 voted for no server in term 8
      then s5 voted for no server in term 8
      # One follower after the other.
      settle s1 s2
      settle s1 s3
      settle s1 s4
      settle s1 s5
      settle s1 s6
      settle s1 s7
      then s2 holds 1 1 1 4 4 5 5 6 6 6 8
      then s3 holds 1 1 1 4 4 5 5 6 6 6 8
      then s4 holds 1 1 1 4 4 5 5 6 6 6 8
      then s5 holds 1 1 1 4 4 5 5 6 6 6 8
      then s6 holds 1 1 1 4 4 5 5 6 6 6 8
      then s7 holds 1 1 1 4 4 5 5 6 6 6 8
      then s1 has committed 11
    `,
  },
  {
    name: "figure-8",
    title:
      "An entry of an earlier term is not committed although a majority stores it, and a later leader overwrites it",
    like: "Ongaro and Ousterhout 2014, figure 8, a to d; the commit rule of section 5.4.2",
    servers: 5,
    options: { rules: figure2Rules, entriesPerMessageMax: 1 },
    play: `
      # Term 1: an entry that all have.
      (s1 starts an election; settle)
      # (a) s1 leads in term 2, and its entry there reaches s2 only.
      (s1 crashes; s1 recovers; s1 is elected by s2 s3 s4 s5; settle s1 s2; lose the rest)
      then s1 holds 1 2
      then s2 holds 1 2
      # (b) s5 is elected for term 3 by s3, s4 and itself. It replicates its entry to no server.
      (s1 crashes; s5 is elected by s3 s4; lose the rest)
      then s5 holds 1 3
      # (c) s1 is elected for term 4, at its second attempt. Its own entry reaches s2; s3 gets that of term 2 alone.
      (s5 crashes; s1 recovers; s1 starts an election; settle s1 s2 s3 s4; lose the rest; s1 is elected by s2 s3 s4; settle s1 s2)
      deliver to s3
      deliver from s3 to s1
      deliver to s3
      deliver from s3 to s1
      (lose the rest)
      then s1 holds 1 2 4
      then s2 holds 1 2 4
      then s3 holds 1 2
      # Three of five hold the entry of term 2 at index 2. It is not committed.
      then s1 sees s3 in replicate at 2
      then s1 has committed 0
      # (d) s5 is elected for term 5 by s3, s4 and itself: its last entry is of a later term than theirs.
      (s1 crashes; s5 recovers; s5 starts an election; settle s5 s3 s4; lose the rest; s5 is elected by s3 s4; settle)
      then s2 holds 1 3 5
      then s3 holds 1 3 5
      then s5 has committed 3
    `,
  },
  {
    name: "replicate-pause",
    title: "The leader limits the entries in transit to a follower",
    like: "etcd-io/raft replicate_pause",
    servers: 3,
    options: { inflightMessagesMax: 3 },
    play: `
      (s1 starts an election; settle)
      (s1 proposes a; s1 proposes b; s1 proposes c)
      then 3 AppendEntries are in transit to s2
      s1 proposes d
      then 3 AppendEntries are in transit to s3
      then 3 entries are in transit to s3
      # s2 replies and gets the rest. s3 got nothing, and gets only the commit index.
      (settle s1 s2)
      then s1 has committed 5
      then s2 has committed 5
      lose to s3
      (s1 proposes e; settle s1 s2)
      then s1 sees s3 in replicate at 1
      then 0 entries are in transit to s3
      # A heartbeat finds the gap, and replication starts again.
      s1 sends heartbeats
      settle
      then s3 has committed 6
      then s1 sees s3 in replicate at 6
    `,
  },
  {
    name: "lagging-commit",
    title: "A follower whose replies are lost learns the commit index from the next message",
    like: "etcd-io/raft lagging_commit; here one heartbeat is enough, since it carries the commit index",
    servers: 3,
    play: `
      (s1 starts an election; settle)
      s1 proposes a
      deliver to s2 s3
      # The reply of s3 is lost, and so is the message with the commit index.
      deliver from s2 to s1
      lose to s1 s3
      settle s1 s2
      then s2 has committed 2
      then s3 holds 1 1
      then s3 has committed 1
      s1 sends heartbeats
      deliver to s3
      then s3 has committed 2
    `,
  },
  {
    name: "heartbeat-resp-recovers-from-probing",
    title: "If the leader probes a follower that is up to date, one heartbeat is enough to resume normal replication",
    like: "etcd-io/raft heartbeat_resp_recovers_from_probing; here the end of a session starts the probing",
    servers: 3,
    play: `
      (s1 starts an election; settle)
      then s1 sees s2 in replicate at 1
      the session of s1 and s2 ends
      then s1 sees s2 in probe at 1
      s1 sends heartbeats
      settle
      then s1 sees s2 in replicate at 1
    `,
  },
  {
    name: "commit-no-further-than-vouched",
    title:
      "A follower commits only entries that are known to match the leader's log, even if the leader has committed more",
    like: "known bug raft/R17",
    servers: 3,
    options: { entriesKept: 0 },
    play: `
      (s1 starts an election; settle)
      # s1 has two entries that no other server gets. The others commit and compact three.
      (disconnect s1; s1 proposes x y)
      then s1 holds 1 1 1
      (s2 suspects its leader; s3 starts an election; settle s2 s3; s3 proposes a b; settle s2 s3)
      s3 saves a snapshot
      reconnect all
      s3 sends heartbeats
      # The heartbeat overtakes the snapshot. Index 4 is committed, but not the entry of s1.
      deliver AppendEntries to s1
      then s1 has committed 1
      settle
      then s1 has committed 4
      then s1 has applied a b
    `,
  },
  {
    name: "full-message",
    title: "If an entry does not fit into a message, the leader does not add a later, smaller entry instead",
    like: "known bug raft/R31",
    servers: 3,
    options: { bytesOf: (command) => command.length, bytesPerMessageMax: 3 },
    play: `
      (s1 starts an election; settle)
      s1 proposes aa bb c
      then 3 entries are in transit to s2
      settle
      then s3 has applied aa bb c
    `,
  },
  {
    name: "commits-in-pages",
    title: "A server applies committed entries in small batches, until none is left",
    like: "known bug raft/R29",
    servers: 3,
    options: { appliedPerStepMax: 2 },
    play: `
      (s1 starts an election; settle)
      s1 proposes a b c d e
      settle
      then s1 has applied a b c d e
      then s3 has applied a b c d e
    `,
  },
];
