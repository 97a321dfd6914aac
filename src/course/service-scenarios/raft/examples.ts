import { heartbeats, notes, preVotes, raft, replies } from "../../textbook/consensus/omissions.setup.ts";
import { crash, oneWay, type TimedExamples } from "../../textbook/timed-example.setup.ts";

export const raftServiceExamples: TimedExamples = {
  "consensus/raft": {
    ...raft,
    calls: [
      [120, "s1", "write", "a"],
      [150, "s1", "write", "b"],
    ],
    faults: [crash(2, 2, 180)],
    parts: [
      ["s1 RequestVoteReply", "s3 is down. s1 wins the election with the vote of s2."],
      [170, "The leader replicates two writes. Then it saves a snapshot and truncates its log."],
      [
        "s3 InstallSnapshot(t1, last 3/t1, chunk 1",
        "s3 restarts. The entries that it lacks are gone, so it receives the snapshot in chunks.",
      ],
    ],
  },
  "consensus/raft-safety": {
    ...raft,
    calls: [
      [25, "s1", "write", "a"],
      [50, "s3", "read"],
    ],
    parts: [
      ["s1 writeReturn", "s1 wins term 1 and commits a write."],
      [
        "s3 RequestVoteReply",
        "Timeouts are far too short, so s3 deposes it. s3 gets votes only because its log has the write.",
      ],
      ['s3 readReturn("a")', "The new leader still has the committed value."],
    ],
  },
  "consensus/raft-swarm": {
    ...raft,
    calls: [[25, "s1", "write", "a"]],
    parts: [
      ["s1 writeReturn", "This run has the base options: s1 wins term 1 and commits a write."],
      [
        47,
        "With these short timeouts, s3 soon takes over. Each random run draws other timeouts, message sizes, load and faults.",
      ],
    ],
  },
  "consensus/raft-explored": {
    ...raft,
    hides: { ...notes, ...heartbeats, ...replies },
    parts: [
      ["s1 RequestVoteReply", "s1 wins term 1."],
      [30, "It replicates its log. With heartbeats off, the followers then receive nothing."],
      [41, "s3 times out and wins term 2. This is one order of events: quorate explore tries them all, up to term 2."],
    ],
  },
  "consensus/raft-stale-read": {
    ...raft,
    set: { n: 3 },
    from: 500,
    calls: [
      [500, "s1", "write", "1"],
      [800, "s2", "write", "2"],
      [830, "s1", "read"],
    ],
    parts: [
      ["s1 writeReturn", "The leader s1 commits the value 1."],
      ["s2 writeReturn", "The network cuts s1 off. The others elect s2, which commits 2."],
      [900, "s1 still has 1. No majority confirms that it leads, so it does not answer the read."],
    ],
  },
  "consensus/raft-members": {
    ...raft,
    from: 150,
    calls: [[150, "s1", "changeMembers", { voters: [3], removed: [2] }]],
    parts: [
      [
        "s4 InstallSnapshot",
        "The leader replaces s3 with s4. Its first entry adds s4 as a learner, which has no vote, and s4 catches up from a snapshot.",
      ],
      [
        "s1 membersAsWished",
        "The second entry holds the joint configuration. Majorities of the old and of the new voters commit it.",
      ],
      [183, "A third entry holds only the new voters. From then on, the leader sends nothing to s3."],
    ],
  },
  "consensus/raft-one-at-a-time": {
    ...raft,
    from: 22,
    calls: [
      [22, "s1", "changeMembers", { removed: [3] }],
      [26, "s1", "changeMembers", { voters: [4] }],
    ],
    parts: [
      [25, "The leader removes s4 with one entry. Any majorities of the old and of the new voters overlap."],
      [
        30,
        "Only when that entry is committed does it add s5, at first as a learner. Once s5 has caught up, one more entry will make it a voter.",
      ],
    ],
  },
  "consensus/raft-lease": {
    ...raft,
    from: 500,
    calls: [
      [500, "s1", "write", "a"],
      [550, "s1", "read"],
    ],
    hides: { ...raft.hides, "reads of the followers": ["ReadIndex"] },
    parts: [
      [506, "The leader commits a write. A follower that has heard from it votes for no other candidate for 200 ms."],
      ['s1 readReturn("a")', "Within this lease, the leader answers a read at once, without any message."],
    ],
  },
  "consensus/raft-lease-transfer": {
    ...raft,
    from: 200,
    calls: [
      [200, "s1", "read"],
      [220, "s1", "transferLeadership", 1],
      [221, "s1", "read"],
    ],
    hides: { ...raft.hides, "reads in term 1": ["ReadIndex(t1", "ReadIndexReply(t1"] },
    parts: [
      ["s1 readReturn", "s1 has a lease, and answers a read alone."],
      ["s2 RequestVoteReply", "It transfers its leadership, and s2 wins an election within that lease."],
      ["s1 readReturn", "So s1 may not answer the second read alone. It asks the new leader first."],
    ],
  },
  "consensus/raft-limits": {
    ...raft,
    hides: {
      ...raft.hides,
      notes: ["from an earlier"],
      "entries of retried writes": ['AppendEntries(t1, ["a"], prev 2', 'AppendEntries(t1, ["b"], prev 4'],
    },
    from: 120,
    faults: [oneWay([1, 2], [0], 119, 135)],
    calls: [
      [120, "s1", "write", "a"],
      [121, "s2", "write", "b"],
      [122, "s3", "write", "c"],
    ],
    parts: [
      [135, "The replies to the leader are lost for a while, so its uncommitted entries pile up."],
      [
        "s1 refused",
        "The followers retry their writes. The leader has reached its limit, and refuses one as overloaded.",
      ],
      ["s3 writeReturn", "Once entries commit there is room again, and every write succeeds."],
    ],
  },
  "consensus/raft-damage": {
    ...raft,
    from: 120,
    calls: [[120, "s1", "write", "a"]],
    faults: [{ kind: "damaged-disk", form: "cut log", node: 1, at: 119, until: 150 }],
    parts: [
      ["s1 writeReturn", "The leader s1 commits a write, and s2 acknowledges it."],
      [
        150,
        "The log of s2 loses that entry. s2 restarts with its term and vote, and knows that it has lost something.",
      ],
      [
        "s2 AppendEntries(t1, [",
        "s2 refuses what it had acknowledged, so the leader sends it again. Only now does the vote of s2 count fully.",
      ],
    ],
  },
  "consensus/raft-disk-space": {
    ...raft,
    from: 150,
    calls: [[150, "s1", "diskSpace", false]],
    parts: [
      ["s1 DiskSpaceReply", "The disk of the leader is full. It asks which servers have space."],
      ["s2 RequestVoteReply", "It tells s2 to start an election at once, and s2 wins term 2."],
      ["s3 AppendEntries", "The cluster can write again."],
    ],
  },
  "consensus/raft-datagrams": {
    hides: { ...notes, ...preVotes },
    from: 130,
    calls: [],
    faults: [oneWay([1, 2], [0], 120, 1_000)],
    parts: [
      [200, "The heartbeats of the leader s1 arrive, so the followers are content. But their replies are lost."],
      [220, "s1 has heard from no majority for an election timeout, and steps down."],
      ["s3 RequestVoteReply", "Without heartbeats, s3 times out and wins term 2."],
    ],
  },
};
