import { type AnyProperty, property } from "../../../../tools/checkers/index.ts";
import {
  allArrive,
  alsoChecking,
  arrives,
  crashes,
  cutsOff,
  fires,
  heals,
  type Lesson,
  type LessonStep,
  together,
} from "../../../../tools/lesson-engine/index.ts";
import { bullyScenario } from "../../election/election.scenario.ts";
import { fencingHandlers, fencingRuns } from "../../mutex/fencing.lesson.ts";
import { clusterFace, logStrip } from "./cluster.playground.ts";
import { figure2Scenario } from "./figure-2.scenario.ts";
import type { Figure2Spec } from "./figure-2-types.ts";
import { bullyFace, bullyPicture, majorityPicture, threeServers } from "./split-brain.picture.ts";
import { splitBrainPlayground } from "./split-brain.playground.ts";

const staleLeaderStepsDown: AnyProperty = property<{ readonly nodes: readonly number[]; leaders: number }>({
  id: "stale-leader-steps-down",
  kind: "liveness",
  text: "If two servers act as leaders, one of them eventually steps down.",
  init: ({ nodes }) => ({ nodes, leaders: 0 }),
  inspect(s, look, report) {
    const roleOf = (node: number) => (look.state(node, "log") as Figure2Spec<string>["state"] | undefined)?.role;
    s.leaders = s.nodes.filter((node) => roleOf(node) === "leader").length;
    if (s.leaders > 1) report.premise();
  },
  pending: ({ leaders }) => (leaders > 1 ? `${leaders} servers act as leaders` : null),
});

const timeout = fires("p1", "noReply");
const takeover = [timeout, arrives("p1", "p0")];

const watch: readonly LessonStep[] = [
  {
    part: "watch",
    title: "One server leads, and the others watch it",
    caption:
      "The leader decides the order of all writes, so there must be only one. The bully algorithm is a simple leader election: the running server with the highest number leads, here s3. The others check on it with a [ping], and get a [pong].",
    moves: [together(fires("p0", "ping"), fires("p1", "ping")), allArrive(), allArrive()],
    handler: "ping",
  },
  {
    part: "watch",
    title: "If the leader is silent, a follower starts an election",
    caption:
      "s3 [crashes]. After a [lost ping] and a [timeout], s2 starts an election: it asks every server with a higher number to take over. Here that is only s3.",
    moves: [crashes("p2"), fires("p1", "ping"), arrives("p1", "p2"), timeout, arrives("p1", "p2")],
    handler: "timeout",
  },
  {
    part: "watch",
    title: "If no higher server answers, s2 takes over",
    caption:
      "No answer comes, so s2 [takes over] and announces [I lead]. Then s1 [follows s2], and there is exactly one leader again. Replacing a failed leader in this way is called failover.",
    moves: [timeout, allArrive()],
    handler: "timeout",
    verdict: "holds",
  },
];

const splitBrain: readonly LessonStep[] = [
  {
    part: "break",
    title: "A partition looks like a crash",
    caption:
      "This time s3 keeps running, but a partition cuts it off from the others. s2 sees exactly what it saw after the crash: a [lost ping], a [timeout], and no answer to its election.",
    moves: [cutsOff("p2"), fires("p1", "ping"), timeout],
    handler: "timeout",
    question: {
      text: "How many servers act as the leader after s2's next timeout?",
      options: [
        { text: "None", reply: "s2 sees the same silence as after the crash, so it takes over." },
        { text: "One", reply: "No message can reach s3, so nothing makes it stop." },
        { text: "Two", reply: "s2 takes over, and s3 never hears of it.", isRight: true },
      ],
    },
  },
  {
    part: "why",
    title: "Split brain: two leaders at once",
    caption:
      "s2 [takes over], but its [I lead] never reaches s3. This is split brain: each leader would confirm the writes of its own clients, and could sell the same seat to a different person. No timeout is long enough to rule it out.",
    moves: takeover,
    handler: "timeout",
    verdict: "violated",
  },
];

const fix: readonly LessonStep[] = [
  {
    id: "terms",
    part: "fix",
    title: "A leader needs the votes of a majority",
    caption:
      "Now a leader must be elected, as in Raft. Each election has a number, its term, and a server votes once per term. s3 asks [vote for me, term 1]. One [yes] and its own vote are two of three, so s3 [takes over].",
    moves: [fires("s3", "log.election"), allArrive(), allArrive(), allArrive(), allArrive()],
    handler: "votes",
  },
  {
    part: "fix",
    title: "Only the larger side can elect a new leader",
    caption:
      "The same partition cuts s3 off. After a [timeout], s2 starts the next term: [vote for me, term 2]. With a [yes] from s1, it has a majority and [takes over]. s3 still believes that it leads, but in an older term.",
    moves: [
      cutsOff("s3"),
      fires("s2", "log.election"),
      arrives("s2", "s1"),
      arrives("s1", "s2"),
      arrives("s2", "s1"),
      arrives("s1", "s2"),
    ],
    handler: "votes",
    verdict: "holds",
    story: "s3 leads in term 1 and s2 in term 2, but no term has two leaders.",
    property: { id: "ElectionSafety", name: "At most one leader per term" },
    question: {
      text: "s3 still believes that it leads. If every write needs a majority too, who can confirm one?",
      options: [
        { text: "Only s2", reply: "s2 reaches s1, which makes 2 of 3. s3 is alone.", isRight: true },
        { text: "Only s3", reply: "s3 reaches no other server, and 1 of 3 is not a majority." },
        { text: "Both", reply: "Only one side of a partition can have more than half of the servers." },
      ],
    },
  },
  {
    part: "fix",
    title: "Every write needs a majority too",
    caption:
      "Each leader gets a write. s3 can store x=3 only on itself, so it never confirms it. s2 sends [store x=2, term 2], gets an [ok] from s1, and [confirms x=2]. Reads need a majority too: on its own, s3 would return an old value.",
    moves: [fires("s3", "propose"), fires("s2", "propose"), arrives("s2", "s1"), arrives("s1", "s2")],
    handler: "commit",
    verdict: "holds",
    story: "Only x=2 is confirmed, and two of the three servers store it.",
  },
  {
    part: "fix",
    title: "The others refuse a leader from an old term",
    caption:
      "The partition ends, and s3 still claims [I lead, term 1]. The others answer [no, term is 2], and s3 [steps down]. The old leader needed no clock to find out: the higher term was enough.",
    moves: [heals(), fires("s3", "log.heartbeat"), allArrive(), allArrive()],
    handler: "fence",
    property: { id: staleLeaderStepsDown.id, name: "One of two leaders eventually steps down" },
    verdict: "holds",
    story: "s3 has stepped down, and s2 is the only leader.",
  },
];

const bully = "src/course/textbook/election/bully.ts";
const raft = "src/course/textbook/consensus/raft/figure-2.ts";

export const splitBrainLesson: Omit<Lesson, "number"> = {
  id: "leader-election",
  title: "Leader election and split brain",
  problem:
    "When the leader falls silent, another server must take over. What if the old leader is not dead, but only cut off?",
  rule: "Timeouts alone can produce two leaders: split brain. Require a majority for every election and every write. Allow one vote per term, and refuse messages from older terms. Unless it holds a lease and clock drift is bounded, a leader must also ask a majority before it answers a read, or else it may return an old value. Storage outside the group must check a fencing token.",
  keywords: [
    "split brain",
    "bully algorithm",
    "network partition",
    "fencing token",
    "majority",
    "failover",
    "coordinator",
  ],
  scenario: bullyScenario,
  parameters: { n: 3 },
  model: { network: "fair-loss", timing: "asynchronous" },
  property: {
    id: "EL1",
    name: "At most one live server acts as the leader",
    holds: "Only one running server acts as the leader.",
    violated: "Two running servers have acted as the leader at the same time.",
  },
  picture: bullyPicture(threeServers),
  ring: { face: bullyFace },
  playground: splitBrainPlayground,
  terms: [
    "leader election",
    "bully algorithm",
    "failover",
    "partition",
    "split brain",
    "majority",
    "term",
    "lease",
    "fencing token",
  ],
  handlers: {
    ...fencingHandlers,
    ping: { file: bully, anchor: "ping(s, io) {", handles: ({ name }) => name === "ping" },
    timeout: { file: bully, anchor: "noReply(s, io) {", handles: ({ name }) => name === "noReply" },
    votes: { file: raft, anchor: 'case "RequestVoteReply": {', handles: ({ name }) => name === "elected" },
    commit: { file: raft, anchor: "for (let n = lastLogIndex(io);", handles: ({ name }) => name === "committed" },
    fence: { file: raft, anchor: "const append =", handles: ({ kind }) => kind === "deliver" },
  },
  runs: [
    { steps: watch },
    { action: "Break it: cut the leader off", condition: "with a partition", steps: splitBrain },
    {
      action: "Fix it: require a majority",
      scenario: alsoChecking(figure2Scenario, staleLeaderStepsDown),
      parameters: { user: "writing-leader", heartbeats: true },
      property: { id: "CommittedOnQuorum", name: "A confirmed write is stored on a majority" },
      picture: majorityPicture,
      ring: { face: clusterFace, strip: logStrip },
      steps: fix,
    },
    ...fencingRuns,
  ],
};
