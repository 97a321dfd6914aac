import {
  arrives,
  calls,
  cutsOff,
  fires,
  type Handler,
  heals,
  type Lesson,
  type LessonStep,
} from "../../../tools/lesson-engine/index.ts";
import { capPicture } from "./cap.picture.ts";
import { available, capPlayground, consistent } from "./cap.playground.ts";
import { capScenario } from "./cap.scenario.ts";

const writes = (score: number) => calls("west", "write", score);
const reads = calls("east", "read");
const roundTrip = [arrives("east", "west"), arrives("west", "east")];
const timeout = fires("east", "noReply");
const partition = cutsOff("east");

const watch: readonly LessonStep[] = [
  {
    part: "watch",
    title: "C means that the store acts like a single copy",
    caption:
      "Two replicas store the score of a match. At West, [Alice writes 1]. Then [Bob reads] at East, which first asks West: [score?] So [Bob gets 1]. In CAP, consistency means linearizability: a read never misses a finished write.",
    moves: [writes(1), reads, ...roundTrip],
    handler: "deliver",
    verdict: "holds",
  },
  {
    part: "watch",
    title: "A means that every running replica answers",
    caption:
      "Next, [Alice writes 2] and [Bob gets 2]. In CAP, availability means that every request to a running replica eventually gets a result. An error message does not count. While the network works, this store has both C and A.",
    moves: [writes(2), reads, ...roundTrip],
    handler: "deliver",
    property: available,
    verdict: "holds",
  },
];

const waiting: readonly LessonStep[] = [
  {
    part: "break",
    title: "P means that the network may split",
    caption:
      "In a new run, a partition separates the replicas. Both keep running, but no message crosses. [Alice writes 1], and then [Bob reads]. Partition tolerance means that a store keeps its promises even now.",
    moves: [partition, writes(1), reads],
    handler: "read",
    question: {
      text: "East gets no reply. What can it do that is sure to keep consistency?",
      options: [
        { text: "Answer 0", reply: "Alice's write of 1 is finished, so 0 is out of date." },
        { text: "Answer 1", reply: "We can see that score, but East has never heard of it." },
        { text: "Keep waiting", reply: "A replica that gives no answer gives no wrong one.", isRight: true },
      ],
    },
  },
  {
    part: "why",
    title: "A store that waits gives up availability",
    caption:
      "East's [timeout] passes, and it keeps waiting. Bob has no answer for as long as the partition lasts, which may be forever. A store that makes this choice is called CP: it stays consistent during a partition.",
    moves: [timeout],
    handler: "timeout",
    property: available,
    verdict: "pending",
  },
  {
    part: "fix",
    title: "The wait ends only when the partition does",
    caption:
      "The network recovers, and [Bob gets 1]: late, but right. Majority quorums make the same choice. The side with a majority keeps working, and clients on the other side wait.",
    moves: [heals(), ...roundTrip],
    handler: "deliver",
    verdict: "holds",
  },
];

const lucky: LessonStep = {
  part: "break",
  title: "East could answer from its own copy instead",
  caption:
    "Now East always answers. During a partition [Bob reads], and after the [timeout], [Bob gets 0] from East's copy. In this run Alice has not written, so 0 is right.",
  moves: [partition, reads, timeout],
  handler: "timeout",
  verdict: "holds",
  question: {
    text: "Suppose that Alice had written 1 just before Bob read. What would East have noticed?",
    options: [
      { text: "Nothing", reply: "Only a message could tell East, and none crosses the partition.", isRight: true },
      { text: "That its copy is old", reply: "East's copy, its timer and the silence would all be the same." },
    ],
  },
};

const stale: LessonStep = {
  part: "why",
  title: "A store that answers gives up consistency",
  caption:
    "This time [Alice writes 1] first. East sees exactly what it saw before, so again [Bob gets 0]: a stale read. No algorithm can tell these two runs apart at East. That proves the CAP theorem.",
  moves: [partition, writes(1), reads, timeout],
  handler: "timeout",
  verdict: "violated",
};

const catchesUp: LessonStep = {
  part: "fix",
  title: "An available store can catch up afterwards",
  caption:
    "A store that always answers is called AP. During the partition [Bob gets 0], and afterwards [Bob gets 1]. That is fine for a score, but not for selling the last ticket. Choose by asking which is worse: an old answer, or none.",
  moves: [partition, writes(1), reads, timeout, heals(), ...roundTrip, reads, ...roundTrip],
  handler: "deliver",
  property: available,
  verdict: "holds",
};

const handler = (anchor: string, kind: string): Handler => ({
  file: "src/course/textbook/replication/cap-register.ts",
  anchor,
  handles: (event) => event.kind === kind && event.name !== "write",
});

const answering = { parameters: { choice: "answer" }, condition: "East always answers" };

export const capLesson: Omit<Lesson, "number"> = {
  id: "cap",
  title: "The CAP theorem",
  problem:
    "The network between two replicas fails, and a client asks the one that may be out of date. Should that replica answer, or wait?",
  rule: "If the network can partition, no store can guarantee both consistency (linearizability) and availability (every running replica answers every request). During a partition, some requests must wait or fail, or some answers may be stale. It is not “pick any two”: you can't choose to have no partitions, and while there is none, a store can offer both.",
  keywords: ["CAP", "Brewer", "Gilbert and Lynch", "CP", "AP", "consistency or availability", "network partition"],
  terms: ["CAP theorem", "linearizability", "availability", "partition tolerance", "stale read", "partition"],
  scenario: capScenario,
  parameters: { choice: "wait", both: true, partition: false },
  property: consistent,
  picture: capPicture,
  playground: capPlayground,
  handlers: {
    read: handler("read(s, io) {", "call"),
    deliver: handler("deliver(s, io, from, m) {", "deliver"),
    timeout: handler("noReply(s, io) {", "timer"),
  },
  runs: [
    { steps: watch },
    { action: "Break it: split the network", condition: "East waits for West", steps: waiting },
    { ...answering, action: "Next: answer instead of waiting", steps: [lucky] },
    { ...answering, action: "Next: the same, after a write", steps: [stale] },
    { action: "Next: live with old answers", parameters: { choice: "answer", both: false }, steps: [catchesUp] },
  ],
};
