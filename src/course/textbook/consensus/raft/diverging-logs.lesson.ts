/* The run in which the logs of three servers diverge and are repaired. The lessons on Raft's log and safety share it. */
import {
  arrives,
  cutsOff,
  drains,
  fires,
  type Handler,
  heals,
  type Lesson,
  type Move,
  summary,
  together,
} from "../../../../tools/lesson-engine/index.ts";
import { clusterFace, logStrip } from "./cluster.playground.ts";
import { figure2Scenario } from "./figure-2.scenario.ts";
import type { Figure2Message } from "./figure-2-types.ts";
import { raftLogPicture } from "./raft-log.picture.ts";

type Message = Figure2Message<string>;

/** The commands that reach a follower, by the term of their leader. */
const commands = ["", "x=1", "x=3", "x=5"];

/** The entries are given by their terms. */
export const append = (
  term: number,
  [prevLogIndex, prevLogTerm]: readonly [number, number],
  terms: readonly number[],
  leaderCommit: number,
): Message => {
  const entries = terms.map((each) => ({ term: each, command: commands[each]! }));
  return { kind: "AppendEntries", term, prevLogIndex, prevLogTerm, entries, leaderCommit };
};

const reply = { kind: "AppendEntriesReply" };
export const exchange = (leader: string, follower: string, message: Message): readonly Move[] => [
  arrives(leader, follower, message),
  arrives(follower, leader, reply),
];
const broadcast = (leader: string, followers: readonly string[], message: Message): readonly Move[] => [
  together(...followers.map((follower) => arrives(leader, follower, message))),
  together(...followers.map((follower) => arrives(follower, leader, reply))),
];
export const wins = (candidate: string, voter: string): readonly Move[] => [
  fires(candidate, "log.election"),
  arrives(candidate, voter, { kind: "RequestVote" }),
  arrives(voter, candidate, { kind: "RequestVoteReply" }),
];
export const newCommand = (leader: string): Move => fires(leader, "propose");

const first = append(1, [0, 0], [1], 0);
export const proposal: readonly Move[] = [
  summary("s1 wins the election of term 1", fires("s1", "log.election"), drains()),
  newCommand("s1"),
];
export const majority: readonly Move[] = exchange("s1", "s2", first);
export const announcement: readonly Move[] = [
  ...exchange("s1", "s3", first),
  fires("s1", "log.heartbeat"),
  ...broadcast("s1", ["s2", "s3"], append(1, [1, 1], [], 1)),
];
export const cutOff: readonly Move[] = [cutsOff("s1"), newCommand("s1")];
export const secondTerm: readonly Move[] = [
  summary("s2 wins term 2 with the vote of s3", ...wins("s2", "s3"), ...exchange("s2", "s3", append(2, [1, 1], [], 1))),
  newCommand("s2"),
  ...exchange("s2", "s3", append(2, [1, 1], [2], 1)),
];
export const thirdElection: readonly Move[] = [
  summary("s3 learns of the commit", fires("s2", "log.heartbeat"), ...exchange("s2", "s3", append(2, [2, 2], [], 2))),
  ...wins("s3", "s2"),
];
export const reunion: readonly Move[] = [
  summary("s3 sends a first heartbeat", ...exchange("s3", "s2", append(3, [2, 2], [], 2))),
  heals(),
];
export const thirdAppend: readonly Move[] = [
  broadcast("s3", ["s1", "s2"], append(3, [2, 2], [3], 2))[0]!,
  arrives("s1", "s3", reply),
];
const secondReply = arrives("s2", "s3", reply);
export const repair: readonly Move[] = [secondReply, ...exchange("s3", "s1", append(3, [1, 1], [2, 3], 2))];
export const conflict: readonly Move[] = [
  summary(
    "as before: s3 leads, only s1 has 2:t1",
    ...proposal,
    ...majority,
    ...announcement,
    ...cutOff,
    ...secondTerm,
    ...thirdElection,
    ...reunion,
  ),
  newCommand("s3"),
];

const handler = (anchor: string, handles: Handler["handles"]): Handler => ({
  file: "src/course/textbook/consensus/raft/figure-2.ts",
  anchor,
  handles,
});

export const threeServers: Pick<Lesson, "scenario" | "parameters" | "picture" | "ring" | "handlers"> = {
  scenario: figure2Scenario,
  parameters: { user: "writing-leader", commands: 2 },
  picture: raftLogPicture,
  ring: { face: clusterFace, strip: logStrip },
  handlers: {
    propose: handler(
      "propose(s, io, command) {",
      ({ kind, name }) => (kind === "timer" || kind === "call") && name === "propose",
    ),
    append: handler(
      "const append = ",
      ({ kind, data }) => kind === "deliver" && (data as Message).kind === "AppendEntries",
    ),
    vote: handler(
      'case "RequestVote": {',
      ({ kind, data }) => kind === "deliver" && (data as Message).kind === "RequestVote",
    ),
    timeout: handler("const startElection = ", ({ kind, name }) => kind === "timer" && name === "election"),
    commit: handler("whenever(s, io) {", ({ kind, name }) => kind === "indication" && name === "committed"),
  },
};
