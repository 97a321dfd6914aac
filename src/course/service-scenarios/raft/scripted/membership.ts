import type { Situation } from "./situation.ts";

/** Scripts that test adding and removing servers. */
export const membership: readonly Situation[] = [
  {
    name: "confchange-add-single",
    title:
      "A server joins as a learner and becomes a voter in a joint configuration, which the leader ends automatically",
    like: "etcd-io/raft confchange_v1_add_single; here every change of voters is joint, and new servers start as learners",
    servers: 2,
    options: { voters: [0] },
    play: `
      then s1 leads in term 1
      s1 starts the change voters s2
      then s1 has members s1, learners s2
      settle
      then s1 has members s1 s2
      then s2 has members s1 s2
      then s2 holds 1 1 1 1
      then s2 has committed 4
    `,
  },
  {
    name: "confchange-remove-leader",
    title: "A leader that is being removed does not count itself towards the majority of the new voters",
    like: "etcd-io/raft confchange_v1_remove_leader; with a joint configuration",
    servers: 3,
    play: `
      (s1 starts an election; settle)
      s1 starts the change without s1
      then s1 has members s2 s3, before s1 s2 s3
      s1 proposes a
      settle s1 s2
      # Two of the three old voters have it. Of the new ones only s2: not enough.
      then s2 holds 1 1 1
      then s1 has committed 1
      settle
      # Both have it: the joint configuration is over, and s1 is no longer a member.
      then s2 has members s2 s3
      then s2 has applied a
      then s1 follows no leader in term 1
      then s2 leads in term 2
      then s2 does not see s1
    `,
  },
  {
    name: "confchange-remove-leader-stepdown",
    title: "A removed leader hands over to a successor, which commits the old leader's remaining entries",
    like: "etcd-io/raft confchange_v1_remove_leader_stepdown",
    servers: 3,
    play: `
      (s1 starts an election; settle)
      s1 starts the change without s1
      (settle s1 s2; deliver to s3; deliver from s3 to s1)
      then s1 has members s2 s3
      then s1 has committed 2
      # Its log has one more entry when the last configuration is committed.
      s1 proposes a
      settle s1 s2
      then s1 has committed 2
      deliver AppendEntries to s3
      deliver from s3 to s1
      then s1 has committed 3
      then s1 follows no leader in term 1
      then s1 has applied nothing
      settle
      then s2 leads in term 2
      then s3 has applied a
      # It accepts no proposals and starts no election, since it is not a member.
      s1 proposes b
      then s1 has refused b: not leader
      s1 starts an election
      settle
      then s2 leads in term 2
    `,
  },
  {
    name: "confchange-add-double-auto",
    title:
      "Two servers are added in one change and removed in another; the joint configuration ends exactly once, even if commands arrive during it",
    like: "etcd-io/raft confchange_v2_add_double_auto",
    servers: 3,
    options: { voters: [0] },
    play: `
      s1 starts the change voters s2 s3
      then s1 has members s1, learners s2 s3
      settle
      then s3 has members s1 s2 s3
      then s3 holds 3 configurations
      (s1 sends heartbeats; settle)
      s1 starts the change without s2 s3
      then s1 has members s1, before s1 s2 s3
      # Proposals in the joint configuration, which needs one of the two.
      s1 proposes a
      s1 proposes b
      then s1 has committed 4
      settle
      then s1 has members s1
      then s1 holds 5 configurations
      then s1 has applied a b
    `,
  },
  {
    name: "confchange-add-double-implicit",
    title: "A new leader that finds a joint configuration in its log completes the change",
    like: "etcd-io/raft confchange_v2_add_double_implicit; this script also changes the leader halfway",
    servers: 4,
    options: { voters: [0, 1, 2] },
    play: `
      (s1 starts an election; settle)
      s1 starts the change voters s4
      (deliver to s2 s3 s4; deliver from s2 s3 s4 to s1; deliver to s2 s3 s4; deliver from s2 s3 s4 to s1)
      then s1 has members s1 s2 s3 s4, before s1 s2 s3
      # The joint configuration reaches the others. The leader crashes before it knows.
      deliver to s2 s3 s4
      s1 crashes
      then s2 has members s1 s2 s3 s4, before s1 s2 s3
      s2 suspects its leader
      s4 suspects its leader
      s3 starts an election
      settle
      # s3 continues the change without a request.
      then s3 leads in term 2
      then s3 has members s1 s2 s3 s4
      then s4 has members s1 s2 s3 s4
      then s3 has committed 5
    `,
  },
  {
    name: "confchange-add-single-auto",
    title: "With single-server changes enabled, one server is added without a joint configuration",
    like: "etcd-io/raft confchange_v2_add_single_auto; this script changes a rule, because by default every change is joint",
    servers: 2,
    options: { voters: [0], rules: { goesJoint: () => false } },
    play: `
      s1 starts the change voters s2
      settle
      then s1 has members s1 s2
      then s2 holds 2 configurations
      # It needs s2 from now on: before, s1 alone was enough.
      s1 proposes a
      then s1 has committed 3
      settle
      then s1 has committed 4
    `,
  },
  {
    name: "confchange-add-single-explicit",
    title:
      "The leader refuses a second change during a joint configuration, and accepts it once that configuration has ended",
    like: "etcd-io/raft confchange_v2_add_single_explicit; here the joint configuration ends without a request",
    servers: 3,
    options: { voters: [0] },
    play: `
      s1 starts the change voters s2
      (deliver to s2; deliver from s2 to s1; deliver to s2; deliver from s2 to s1)
      then s1 has members s1 s2, before s1
      s1 starts the change learners s3
      then s1 has refused learners s3: busy
      settle
      then s1 has members s1 s2
      then s1 holds 3 configurations
      s1 starts the change learners s3
      settle
      then s3 has members s1 s2, learners s3
    `,
  },
  {
    name: "confchange-one-at-a-time",
    title: "A change is refused until the previous one is committed, and may then be requested again",
    like: "etcd-io/raft confchange_disable_validation, which switches that check off; here it is always on",
    servers: 3,
    options: { voters: [0] },
    play: `
      # The only voter's disk is slow: nothing is committed for a while.
      the disks of s1 stall
      s1 starts the change learners s2
      s1 starts the change learners s3
      the disks of s1 resume
      then s1 has refused learners s3: busy
      then s1 has members s1, learners s2
      s1 starts the change learners s3
      settle
      then s3 has members s1, learners s2 s3
    `,
  },
  {
    name: "confchange-replace-leader",
    title:
      "A new server replaces the leader as a voter, and can take over leadership only after that change is complete",
    like: "etcd-io/raft confchange_v2_replace_leader; here leadership can't be transferred in the joint configuration",
    servers: 4,
    options: { voters: [0, 1, 2] },
    play: `
      (s1 starts an election; settle)
      s1 starts the change voters s4, without s1
      (deliver to s2 s3 s4; deliver from s2 s3 s4 to s1; deliver to s2 s3 s4; deliver from s2 s3 s4 to s1)
      then s1 has members s2 s3 s4, before s1 s2 s3
      s1 transfers leadership to s4
      then s1 has refused transfer to s4: busy
      settle
      # The old leader is removed and names the first other voter, which takes over.
      then s2 leads in term 2
      then s4 has members s2 s3 s4
      s2 transfers leadership to s4
      settle
      then s4 leads in term 3
      # A removed server starts no election, and would get no votes.
      s1 starts an election
      settle
      then s4 leads in term 3
    `,
  },
  {
    name: "confchange-replace-leader-stepdown",
    title: "If a removed leader's message to its successor is lost, the first server that times out starts an election",
    like: "etcd-io/raft confchange_v2_replace_leader_stepdown",
    servers: 4,
    options: { voters: [0, 1, 2] },
    play: `
      (s1 starts an election; settle)
      s1 starts the change voters s4, without s1
      (deliver to s2 s3 s4; deliver from s2 s3 s4 to s1; deliver to s2 s3 s4; deliver from s2 s3 s4 to s1)
      (deliver to s2 s3 s4; deliver from s2 s3 s4 to s1; deliver to s2 s3 s4)
      then s1 has members s2 s3 s4
      # Its successor does not get the message to start an election.
      deliver from s2 s3 s4 to s1
      then s1 follows no leader in term 1
      then 1 TimeoutNow are in transit to s2
      lose the rest
      s1 starts an election
      then s1 follows no leader in term 1
      s2 suspects its leader
      s4 suspects its leader
      s3 starts an election
      settle
      then s3 leads in term 2
      then s4 follows s3 in term 2
    `,
  },
];
