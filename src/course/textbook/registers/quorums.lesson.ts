import {
  allArrive,
  arrives,
  calls,
  type Lesson,
  type LessonRun,
  type LessonStep,
  loses,
  type Picture,
  summary,
} from "../../../tools/lesson-engine/index.ts";
import type { Snapshot } from "../../../tools/simulator/index.ts";
import { quorumsPlayground } from "./quorums.playground.ts";
import { isAck, isQuery, isReport, isStore, receives, registerEvent, registerMessage } from "./register.picture.ts";
import { quorumViews, sizesView } from "./register.views.ts";
import { quorumsScenario } from "./regular-register.scenario.ts";

const replicas = ["replica 1", "replica 2", "replica 3"];
const n = replicas.length;

/** The clients run on the first and the last process, and have lanes of their own. */
const [alice, bob] = ["writer", "p2"];
const [first, second, third] = [alice, "p1", bob];
const clientLane = (node: number): number => (node === 0 ? 0 : n + 1);

/** The comparison of r + w with n would give away the lesson's questions, so it waits for the first read. */
const hasRead = ({ events }: Snapshot): boolean => events.some(({ name }) => name === "readReturn");

const pictureOf = (r: number, w: number): Picture => ({
  lanes: ["Alice", ...replicas, "Bob"],
  legend: "“Tue (v2)” is the value Tue with version 2. Each version has a colour. Alice is the only writer.",
  message: (send, before) => {
    const { node = 0, peer = 0 } = send;
    const isRequest = "question" in (send.data as object);
    const [from, to] = isRequest ? [clientLane(node), peer + 1] : [node + 1, clientLane(peer)];
    return { ...registerMessage(send, before), from, to };
  },
  event: (event, before) => {
    const label = registerEvent(event, before);
    return label && { ...label, lane: clientLane(event.node!) };
  },
  views: (snapshot) => [...quorumViews({ ...snapshot, names: replicas }), sizesView(r, w, n, hasRead(snapshot))],
});

const withQuorums = (r: number, w: number): Pick<LessonRun, "parameters" | "picture"> => ({
  parameters: { n, R: r, W: w },
  picture: pictureOf(r, w),
});

const acks = allArrive({ message: isAck });
const reports = allArrive({ message: isReport });
const writeMonday = [
  calls(alice, "write", "Mon"),
  allArrive({ message: isStore }),
  allArrive({ from: [first, second], message: isAck }),
  acks,
];
const tuesdayReachesTwo = [calls(alice, "write", "Tue"), allArrive({ to: [first, second], message: isStore }), acks];
const writeTuesday = tuesdayReachesTwo.toSpliced(1, 0, loses(alice, third));
const asksTwo = [calls(bob, "read"), loses(bob, first), allArrive({ message: isQuery })];
const asksOne = [calls(bob, "read"), loses(bob, first), loses(bob, second), arrives(bob, third, isQuery)];
const mondayAsBefore = summary("as before: all three store Mon (v1)", ...writeMonday);

const watch: readonly LessonStep[] = [
  {
    part: "watch",
    title: "Three replicas store the same value",
    caption:
      "The day of an exam is stored on n = 3 servers, the replicas. Alice [writes Mon], gives it a version number, and sends it to all: [store Mon (v1)]. Each replica answers [ok]. One might be down, so Alice waits for only two answers before she reports [write done].",
    moves: writeMonday,
    handler: "store",
  },
  {
    part: "watch",
    title: "A write waits for only w replicas",
    caption:
      "The exam moves, so Alice [writes Tue], but her message to replica 3 is lost. She needs only w = 2 answers, and after two [ok] she reports [write done]. The replicas that answered are her write quorum.",
    moves: writeTuesday,
    handler: "store",
    question: {
      text: "Bob will read from any two replicas. Can he miss Tue?",
      options: [
        { text: "Yes, with bad luck", reply: "Try it: every pair includes replica 1 or replica 2." },
        { text: "No", reply: "Only one replica lacks Tue, and he hears from two.", isRight: true },
      ],
    },
  },
  {
    part: "watch",
    title: "A read waits for only r replicas",
    caption:
      "Bob [reads]. He asks all three, and one question is lost. But he needs only r = 2 answers, his read quorum. The two disagree: replica 2 [has Tue (v2)], and replica 3 still [has Mon (v1)].",
    moves: asksTwo,
    handler: "query",
    question: {
      text: "How does Bob choose between the two answers?",
      options: [
        { text: "By the version", reply: "Alice numbers her writes, so v2 is newer than v1.", isRight: true },
        { text: "He takes the first", reply: "An outdated replica can be the fastest one." },
        { text: "He needs a third", reply: "One up-to-date answer is enough, if he can recognize it." },
      ],
    },
  },
  {
    part: "watch",
    title: "If r + w > n, the two quorums overlap",
    caption:
      "Bob takes the highest version, and [gets Tue]. That was not luck: 2 + 2 = 4 answers came from only 3 replicas, so one replica must be in both quorums. Here it is replica 2.",
    moves: [reports],
    handler: "choose",
    verdict: "holds",
  },
];

const staleRead: readonly LessonStep[] = [
  {
    part: "break",
    title: "To read faster, Bob waits for one answer",
    caption:
      "Now r = 1, and w is still 2. Alice [writes Tue] as before, and replica 3 misses it again. After [write done], she tells Bob to look up the new day.",
    moves: [mondayAsBefore, ...writeTuesday],
    handler: "store",
    question: {
      text: "Which day will Bob get?",
      options: [
        { text: "Always Tue", reply: "The write is done, but replica 3 does not know that." },
        { text: "Always Mon", reply: "Replicas 1 and 2 would answer Tue." },
        { text: "It depends", reply: "He believes the first replica that answers.", isRight: true },
      ],
    },
  },
  {
    part: "why",
    title: "Without an overlap, a read can be stale",
    caption:
      "Only replica 3 answers, and it [has Mon (v1)]. Bob [gets Mon], although the write of Tue was done: a stale read. With 1 + 2 = 3, both quorums fit side by side into 3 replicas.",
    moves: [...asksOne, reports],
    handler: "choose",
    verdict: "violated",
  },
];

const writeAll: readonly LessonStep[] = [
  {
    part: "fix",
    title: "A smaller read quorum needs a larger write quorum",
    caption:
      "Keep r = 1, but raise w to 3. This time [store Tue (v2)] is slow to reach replica 3, and two [ok] answers are not enough. The price is availability: one slow or crashed replica holds up every write.",
    moves: [mondayAsBefore, ...tuesdayReachesTwo],
    handler: "store",
  },
  {
    part: "fix",
    title: "With r + w > n, the overlap is back",
    caption:
      "The third [ok] arrives: [write done]. Now any single replica will do, and Bob [gets Tue] from replica 3. Many systems choose a majority for both r and w, so that reads and writes survive the crash of a minority.",
    moves: [arrives(alice, third), acks, ...asksOne, reports],
    handler: "choose",
    verdict: "holds",
  },
];

const file = "src/course/textbook/registers/majority-voting-register.ts";

export const quorumsLesson: Omit<Lesson, "number"> = {
  id: "quorums",
  title: "Quorums",
  problem:
    "Data is copied to several replicas, and a client cannot wait for all of them, because some may be down. How can a read still be sure to see the latest completed write?",
  rule: "With n replicas, a write waits for w answers, and a read for r. If r + w > n, every read quorum shares a replica with every write quorum. So if versions grow with each write and replicas keep them, a read sees a version at least as new as the last write that was done before it began.",
  keywords: ["read and write quorums", "quorum intersection", "r + w > n", "majority", "stale read", "replication"],
  scenario: quorumsScenario,
  model: { network: "fair-loss" },
  terms: [
    "replica",
    "version number",
    "write quorum",
    "read quorum",
    "stale read",
    "majority",
    "availability",
    "quorum",
  ],
  property: {
    id: "ONRR2",
    name: "A read never misses a completed write",
    violated: "Alice's write was done, but Bob read an older value.",
    holds: "Bob read the latest value.",
  },
  playground: quorumsPlayground,
  handlers: {
    store: { file, anchor: "asked(s, io, writer, call, versioned) {", handles: receives(isStore) },
    query: { file, anchor: "asked: (s, io, reader, call)", handles: receives(isQuery) },
    choose: { file, anchor: "gathered: (_s, io, answers)", handles: receives(isReport) },
  },
  runs: [
    { ...withQuorums(2, 2), steps: watch },
    { ...withQuorums(1, 2), action: "Break it: read from one replica", condition: "r + w = n", steps: staleRead },
    { ...withQuorums(1, 3), action: "Fix it: make r + w > n", steps: writeAll },
  ],
};
