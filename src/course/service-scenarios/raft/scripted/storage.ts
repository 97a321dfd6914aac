import { figure2Rules } from "../../../../service/consensus/raft/raft-rules.ts";
import type { Situation } from "./situation.ts";

/** Scripts with slow disks. They test which messages a server may send before its writes are durable. */
export const storage: readonly Situation[] = [
  {
    name: "async-storage-writes",
    title: "Replication goes on while disk writes are pending, but only durable entries are acknowledged and counted",
    like: "etcd-io/raft async_storage_writes",
    servers: 3,
    play: `
      (s1 starts an election; settle)
      the disks of s1 s2 s3 stall
      # The leader sends entries that its own disk has not stored yet.
      s1 proposes a
      deliver to s2 s3
      s1 proposes b
      deliver to s2 s3
      then s2 holds 1 1 1
      then 0 AppendEntriesReply are in transit to s1
      # Each disk finishes its first write: one answer each.
      the disk of s2 writes once
      then 1 AppendEntriesReply are in transit to s1
      the disk of s3 writes once
      deliver to s1
      # Two followers have it: it is committed while the leader's disk still writes.
      then s1 has committed 2
      then s1 has applied nothing
      # A crash loses the second entry, which no disk has stored and no server confirmed.
      s2 crashes
      s2 recovers
      then s2 holds 1 1
      the disks of s1 s3 resume
      then s1 has applied a
      (settle)
      s1 sends heartbeats
      settle
      then s2 has committed 3
      then s1 has applied a b
    `,
  },
  {
    name: "async-storage-writes-append-aba-race",
    title:
      "Three leaders in turn send an entry for one index to a follower with a slow disk; each gets the reply for its own entry",
    like: "etcd-io/raft async_storage_writes_append_aba_race",
    servers: 7,
    options: { rules: figure2Rules },
    play: `
      (s2 starts an election; settle)
      # s2 leads in term 1; what it proposes reaches s1 only, whose disk is slow.
      the disks of s1 stall
      s2 proposes a
      deliver to s1
      lose the rest
      # s3 leads in term 2 and appends its own entry at the same index.
      (s3 is elected by s4 s5 s6; lose to s2)
      deliver AppendEntries to s1
      (lose the rest)
      then s1 holds 1 2
      # s4 leads in term 3, and does the same.
      (s4 is elected by s5 s6 s7; lose to s2)
      deliver AppendEntries to s1
      (lose the rest)
      then s1 holds 1 3
      # Now the disk finishes one write after the other. The first is for s2, which gets a reply.
      the disk of s1 writes once
      then s1 holds 1 3
      # The second is for s3, the third for s4. Each gets its reply.
      the disk of s1 writes once
      the disk of s1 writes once
      # Each leader gets a reply for its own entry, though only that of s4 remains.
      deliver to s2 s3 s4
      then s2 sees s1 in replicate at 2
      then s3 sees s1 in replicate at 2
      then s4 sees s1 in replicate at 2
      # None has a majority yet. s4 reaches one, and the entries of s2 and s3 are gone.
      s4 sends heartbeats
      settle
      then s4 has committed 2
      then s2 holds 1 3
      then s3 holds 1 3
      then s1 has committed 2
    `,
  },
  {
    name: "leader-counts-itself",
    title: "A leader counts itself towards a majority only once its own disk has stored the entry",
    like: "known bug raft/R24",
    servers: 3,
    play: `
      (s1 starts an election; settle)
      the disks of s1 stall
      s1 proposes a
      deliver to s2
      deliver to s1
      # s2 has stored it, s1 has not yet: one of three.
      then s1 has committed 1
      the disks of s1 resume
      then s1 has committed 2
    `,
  },
];
