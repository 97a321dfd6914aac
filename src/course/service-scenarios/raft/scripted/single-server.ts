import type { Configuration } from "../../../../service/consensus/raft/configuration.ts";
import { figure2Rules, type RaftRules } from "../../../../service/consensus/raft/raft-rules.ts";
import type { Situation } from "./situation.ts";

const voterChanges = (before: Configuration, after: Configuration): number =>
  [...before.voters, ...after.voters].filter((node) => before.voters.includes(node) !== after.voters.includes(node))
    .length;

/**
 * Rules under which a leader adds or removes a single voter directly, without a joint configuration (Ongaro 2014,
 * section 4.1).
 */
export const oneAtATime: Partial<RaftRules> = {
  ...figure2Rules,
  goesJoint: (before, after) => voterChanges(before, after) > 1,
};

/**
 * Single-server changes as first published, with a bug: a new leader may change the membership before it has committed
 * an entry of its own term.
 */
const asPublished: Partial<RaftRules> = { ...oneAtATime, mayChangeMembers: () => true };

const like = "Ongaro on raft-dev, 2015: bug in single-server membership changes";

/**
 * Builds two scripts from one example of the bug in single-server membership changes. The first uses the published
 * rules and loses a committed entry. The second uses the fixed rules and loses nothing.
 */
const withoutAndWithFix = (
  name: string,
  title: string,
  { servers, learners, changeOfS1, votersOfS2, changeOfS2, refused, quorumOfS2, votersOfS1, later }: Variant,
): readonly Situation[] => {
  const begin = `
      (s1 starts an election; settle)
      # s1 ${changeOfS1.summary}. That entry stays with it${changeOfS1.reaches === "" ? "" : ` and ${changeOfS1.reaches}`}.
      s1 starts the change ${changeOfS1.request}
      ${changeOfS1.reaches === "" ? "" : `(settle s1 ${changeOfS1.reaches})`}
      (lose the rest)
      # s2 is elected for term 2 by the voters as they were before, and ${changeOfS2.summary}.
      (s2 is elected by ${votersOfS2})
      s2 starts the change ${changeOfS2.request}`;
  return [
    {
      name: `${name}-as-published`,
      title: `${title}: without the fix, two leaders commit with majorities that do not intersect`,
      like,
      servers,
      options: { rules: asPublished, voters: [0, 1, 2, 3], learners },
      breaks: ["ElectableIsComplete", "LeaderCompleteness", "StateMachineSafety", "CommittedAgree"],
      play: `${begin}
      settle s2 ${quorumOfS2}
      then s2 has committed 3
      # The majority of ${quorumOfS2} and s2 is enough for that change, and another one for the change of s1.
      (lose the rest; s1 crashes; s1 recovers; s1 starts an election; settle s1 ${votersOfS1}; s1 is elected by ${votersOfS1})
      settle s1 ${votersOfS1}
      then s1 has committed 3
    `,
    },
    {
      name,
      title: `${title}: with the fix, a new leader first commits an entry of its own term`,
      like,
      servers,
      options: { rules: oneAtATime, voters: [0, 1, 2, 3], learners },
      play: `${begin}
      then s2 has refused ${refused}: too early
      settle s2 ${votersOfS2}
      then s2 has committed 2
      s2 starts the change ${changeOfS2.request}
      ${later}
      # No server of the old majority votes for s1: its last entry is of an earlier term.
      (lose the rest; s1 crashes; s1 recovers; s1 starts an election; settle s1 ${votersOfS1}; s1 starts an election; settle s1 ${votersOfS1})
      then s1 is a candidate in term 3
    `,
    },
  ];
};

interface Variant {
  readonly servers: number;
  readonly learners: readonly number[];
  readonly changeOfS1: { readonly summary: string; readonly request: string; readonly reaches: string };
  readonly votersOfS2: string;
  readonly changeOfS2: { readonly summary: string; readonly request: string };
  readonly refused: string;
  /** The servers that acknowledge the membership change of s2, so that s2 commits it. */
  readonly quorumOfS2: string;
  /** The servers that s1 asks for votes after its restart. Without the fix, they elect s1 and commit its change. */
  readonly votersOfS1: string;
  /** The script line that lets s2 commit its membership change. Only the script with the fix uses it. */
  readonly later: string;
}

/** Three examples of the bug in single-server membership changes. Each runs once without the fix and once with it. */
export const singleServer: readonly Situation[] = [
  ...withoutAndWithFix("single-server-add-and-remove", "One server is added and another one removed", {
    servers: 5,
    learners: [4],
    changeOfS1: { summary: "adds s5", request: "voters s5", reaches: "s5" },
    votersOfS2: "s3 s4",
    changeOfS2: { summary: "removes s1", request: "without s1" },
    refused: "without s1",
    quorumOfS2: "s3",
    votersOfS1: "s4 s5",
    later: "settle s2 s3 s4",
  }),
  ...withoutAndWithFix("single-server-two-adds", "Two servers are added", {
    servers: 6,
    learners: [4, 5],
    changeOfS1: { summary: "adds s5", request: "voters s5", reaches: "s5" },
    votersOfS2: "s3 s4",
    changeOfS2: { summary: "adds s6", request: "voters s6" },
    refused: "voters s6",
    quorumOfS2: "s3 s6",
    votersOfS1: "s4 s5",
    later: "settle s2 s3 s4 s6",
  }),
  ...withoutAndWithFix("single-server-two-removes", "Two servers are removed", {
    servers: 4,
    learners: [],
    changeOfS1: { summary: "removes s4", request: "without s4", reaches: "" },
    votersOfS2: "s3 s4",
    changeOfS2: { summary: "removes s3", request: "without s3" },
    refused: "without s3",
    quorumOfS2: "s4",
    votersOfS1: "s3",
    later: "settle s2 s4",
  }),
];
