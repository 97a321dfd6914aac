import type { Situation } from "./situation.ts";

/** Scripts that test elections, pre-votes, and when a leader steps down. */
export const elections: readonly Situation[] = [
  {
    name: "campaign",
    title: "A candidate wins a pre-vote and the election, then commits an entry of its term",
    like: "etcd-io/raft campaign; with pre-vote, which is on by default here",
    servers: 3,
    play: `
      s1 starts an election
      settle
      then s1 leads in term 1
      then s3 voted for s1 in term 1
      then s2 has committed 1
    `,
  },
  {
    name: "single-node",
    title: "A single server elects itself when it starts, and commits what its own disk has stored",
    like: "etcd-io/raft single_node; here the server starts the election by itself",
    servers: 1,
    play: `
      then s1 leads in term 1
      then s1 has committed 1
      s1 crashes
      s1 recovers
      then s1 leads in term 2
      the disks of s1 stall
      s1 proposes a
      then s1 has committed 2
      the disks of s1 resume
      then s1 has committed 3
    `,
  },
  {
    name: "campaign-learner-must-vote",
    title: "A learner grants its vote, because it may have been promoted to voter without knowing it yet",
    like: "etcd-io/raft campaign_learner_must_vote",
    servers: 3,
    options: { voters: [0, 1], learners: [2] },
    play: `
      (s1 starts an election; settle)
      # s3 has all entries and becomes a voter.
      s1 starts the change voters s3
      settle s1 s2
      then s2 has members s1 s2 s3
      # s3 does not receive that change. Then s1 crashes.
      lose to s3
      s1 crashes
      then s3 has members s1 s2, learners s3
      s3 suspects its leader
      s2 starts an election
      settle s2 s3
      then s2 leads in term 2
      then s3 voted for s2 in term 2
      then s3 has members s1 s2 s3
    `,
  },
  {
    name: "checkquorum",
    title: "A leader that gets no reply from a quorum for an election timeout steps down",
    like: "etcd-io/raft checkquorum; with pre-vote, a server that can't win doesn't start an election",
    servers: 3,
    play: `
      (s1 starts an election; settle)
      # No server votes against a leader that it hears from.
      s2 starts an election
      settle
      then s1 leads in term 1
      then s2 voted for s1 in term 1
      # All servers replied since the last check. From now on s1 gets no replies.
      (s1 sends heartbeats; settle)
      s1 checks its quorum
      then s1 leads in term 1
      s1 sends heartbeats
      s1 checks its quorum
      then s1 follows no leader in term 1
      # The network was slow: the messages in transit arrive too late.
      settle
      then s1 follows no leader in term 1
      # s3 has just heard from the old leader and refuses. The vote of s1 is enough.
      s2 starts an election
      settle
      then s2 leads in term 2
    `,
  },
  {
    name: "prevote",
    title: "A server whose log is behind gets no pre-votes and does not increase the term; an up-to-date server wins",
    like: "etcd-io/raft prevote; here a follower refuses pre-votes as long as it hears from its leader",
    servers: 3,
    play: `
      (s1 starts an election; settle)
      s1 proposes a
      deliver to s2
      lose to s3
      # The other two have not heard from the leader for long, and would vote.
      s2 suspects its leader
      s3 starts an election
      deliver to s1 s2
      settle
      then s3 follows s1 in term 1
      then s1 leads in term 1
      # It does not block s2, which has the entry.
      s1 crashes
      s3 suspects its leader
      s2 starts an election
      settle
      then s2 leads in term 2
      then s3 holds 1 1 2
    `,
  },
  {
    name: "prevote-checkquorum",
    title: "A server grants a pre-vote only if it has also stopped hearing from the leader",
    like: "etcd-io/raft prevote_checkquorum",
    servers: 3,
    play: `
      (s1 starts an election; settle)
      # Both others hear from the leader, so s2 cannot win and the leader stays.
      s2 starts an election
      settle
      then s1 leads in term 1
      s1 sends heartbeats
      settle
      # Once s2 suspects the leader, s3 can win without the vote of s1.
      s2 suspects its leader
      s3 starts an election
      deliver from s3 to s2
      settle s2 s3
      then s3 leads in term 2
      settle
      then s1 follows s3 in term 2
      # A candidate follows no leader, even if it lost: two of them can replace one.
      s1 starts an election
      settle
      then s1 is a pre-candidate in term 2
      s2 starts an election
      settle
      then s2 leads in term 3
    `,
  },
  {
    name: "forget-leader",
    title:
      "A follower whose session with the leader ends forgets the leader, and may vote or start an election at once",
    like: "etcd-io/raft forget_leader; here the session ends where etcd's test tells the follower to forget",
    servers: 4,
    options: { voters: [0, 1, 2], learners: [3] },
    play: `
      (s1 starts an election; settle)
      # The end of a session changes nothing for a leader, and learners start no elections.
      the session of s1 and s4 ends
      then s1 leads in term 1
      then s4 follows s1 in term 1
      # s2 follows no leader now. A heartbeat makes it follow s1 again.
      the session of s1 and s2 ends
      s1 sends heartbeats
      settle
      # So it does not vote for s3, though s3 starts an election.
      s3 starts an election
      settle
      then s1 leads in term 1
      # The session ends for both. s2 is the first voter, so it starts without a timeout.
      s1 crashes
      the session of s1 and s2 ends
      the session of s1 and s3 ends
      s2 starts an election
      settle
      then s2 leads in term 2
      then s4 follows s2 in term 2
    `,
  },
  {
    name: "forget-leader-prevote-checkquorum",
    title: "A server that forgot its leader grants pre-votes, but not to a candidate whose log is behind",
    like: "etcd-io/raft forget_leader_prevote_checkquorum; here a session ends, as in forget-leader",
    servers: 3,
    play: `
      (s1 starts an election; settle)
      s3 starts an election
      settle
      then s1 leads in term 1
      (s1 sends heartbeats; settle)
      # The session of s2 with s1 ends. Now s3 has a majority, although s1 is up.
      the session of s1 and s2 ends
      s3 starts an election
      settle s2 s3
      then s3 leads in term 2
      (settle)
      # s1 falls behind and asks a server without a leader: its log is not up to date.
      s3 proposes a
      settle s2 s3
      lose to s1
      the session of s3 and s2 ends
      s1 starts an election
      settle s1 s2
      then s1 is a pre-candidate in term 2
      then s2 follows s3 in term 2
    `,
  },
  {
    name: "forget-leader-lease",
    title:
      "While the leader's lease lasts, a follower votes for no other server, even if its session with the leader ends",
    like: "etcd-io/raft forget_leader_read_only_lease_based",
    servers: 3,
    options: { lease: { partsPerMillion: 0 } },
    play: `
      # A server that restarts may have granted a lease before, so it waits.
      (s2 suspects its leader; s3 suspects its leader; s1 starts an election; settle)
      # A heartbeat renews the lease: for an election timeout s1 answers reads by itself.
      s1 sends heartbeats
      settle
      disconnect s1
      s1 gets reads r1
      then s1 has answered r1
      # Its sessions end. The others notice, but still keep to the lease.
      the session of s1 and s2 ends
      the session of s1 and s3 ends
      s3 starts an election
      settle
      then s3 is a pre-candidate in term 1
      then s2 follows s1 in term 1
      # After the election timeout the lease is over: a new leader, no read from the old one.
      150 ms pass
      s2 suspects its leader
      s3 starts an election
      settle
      then s3 leads in term 2
      s1 gets reads r2
      then s1 has answered r1
    `,
  },
  {
    name: "late-pre-vote",
    title: "A late reply to a pre-vote does not count as a vote",
    like: "known bug raft/R11",
    servers: 3,
    play: `
      s1 starts an election
      deliver to s2 s3
      deliver from s2 to s1
      then s1 is a candidate in term 1
      # s3 only says that it would vote for s1. So far only s1 has voted for itself.
      deliver from s3 to s1
      then s1 is a candidate in term 1
      settle
      then s1 leads in term 1
      then s3 voted for s1 in term 1
    `,
  },
];
