import { arrives, byStudent, calls, type Lesson, type LessonStep } from "../../../../tools/lesson-engine/index.ts";
import { vectorPairsPractice, vectorStampsPractice } from "./practice.lesson.ts";
import { vectorPicture } from "./vector.picture.ts";
import { vectorPlayground } from "./vector.playground.ts";
import { vectorScenario } from "./vector.scenario.ts";

const firstTitle = calls("A", "local", "title “Cat”");
const photo = calls("B", "local", "add photo");
const sendFirst = calls("A", "send", 1, "m1");
const receiveFirst = arrives("A", "B");
const sendSecond = calls("B", "send", 2, "m2");
const receiveSecond = arrives("B", "C");
const secondTitle = calls("C", "local", "title “Cats”");

/** The student chooses who writes to Carol. `ifAlice` says why Alice is the wrong choice. */
const toCarol = (text: string, ifAlice: string) =>
  byStudent(sendSecond, {
    text,
    button: "Send the copy to Carol",
    replies: { "request Alice": ifAlice },
  });

const untilFirstReceipt = [firstTitle, photo, sendFirst, receiveFirst];

const watch: readonly LessonStep[] = [
  {
    part: "watch",
    topic: "Counting",
    title: "A vector has one counter for each process",
    caption:
      "Alice, Bob and Carol edit copies of one document. Each keeps a vector clock, with one counter per person, and adds 1 to their own entry at every event. Alice's first event is [title “Cat” [1,0,0]], and Bob's is [add photo [0,1,0]].",
    moves: [firstTitle, photo],
    handler: "tick",
  },
  {
    part: "watch",
    title: "A message carries the whole vector",
    caption:
      "Alice sends her copy to Bob. Sending is her second event: [send m1 [2,0,0]]. The vector travels with the message, to tell Bob which events Alice knows of.",
    moves: [sendFirst],
    handler: "tick",
    question: {
      text: "Bob has [0,1,0], and the receipt is an event of his own. Which vector should it get?",
      options: [
        { text: "[2,1,0]", reply: "The receipt is Bob's second event, so his own entry must be 2." },
        { text: "[2,2,0]", reply: "He now knows of 2 events of Alice and 2 of his own.", isRight: true },
        { text: "[3,2,0]", reply: "Alice has had only 2 events. Bob adds 1 only to his own entry." },
      ],
    },
  },
  {
    part: "watch",
    title: "A receipt takes the maximum of each entry",
    caption:
      "For each entry, Bob keeps the larger of his own number and the one in the message. Then he adds 1 to his own entry for the receipt: [receive m1 [2,2,0]].",
    moves: [receiveFirst],
    handler: "receive",
  },
  {
    part: "watch",
    title: "A vector counts the events in the causal past",
    caption:
      "Carol knows of no event yet. Bob sends her his copy, and [m2 carries [2,3,0]]. With [receive m2 [2,3,1]], Carol knows of 2 events of Alice, although Alice sent her nothing. The events that a vector counts are its causal past.",
    moves: [
      toCarol("Tell Carol of both edits, with a single message.", "Alice doesn't know of Bob's photo."),
      receiveSecond,
    ],
    goal: "hit-a-vector",
    handler: "receive",
  },
  {
    part: "watch",
    topic: "Comparing",
    title: "If no entry is larger, the event happened before",
    caption:
      "Vectors can be compared. Carol edits next: [title “Cats” [2,3,2]]. No entry of [^title “Cat” [1,0,0]] is larger than the same entry of Carol's, so Alice's edit happened before. Carol knew the old title, and hers can safely replace it.",
    moves: [secondTitle],
    handler: "tick",
    question: {
      text: "Next, Alice sets the title “Dog”, with the vector [3,0,0]. Which came first by the vectors, “Cats” or “Dog”?",
      options: [
        { text: "“Cats”", reply: "Then no entry of [2,3,2] could be larger than in [3,0,0]. But 3 > 0." },
        { text: "“Dog”", reply: "Then no entry of [3,0,0] could be larger than in [2,3,2]. But 3 > 2." },
        { text: "Neither", reply: "Each vector is larger in some entry.", isRight: true },
      ],
    },
  },
  {
    part: "watch",
    title: "If each vector has a larger entry, the events are concurrent",
    caption:
      "Alice has received nothing. Her edit [title “Dog” [3,0,0]] is larger in her own entry, and Carol's [^title “Cats” [2,3,2]] in the other two. Neither author knew of the other's edit: the edits are concurrent (marked ||) and conflict. A Lamport clock's single number cannot show this. Databases use a version vector for it, which counts only the edits of one item, and no sends or receipts.",
    moves: [calls("A", "local", "title “Dog”")],
    goal: "conflict",
    handler: "tick",
    verdict: "holds",
  },
];

const file = "src/course/textbook/clocks/logical/vector-clock.ts";

export const vectorClocksLesson: Omit<Lesson, "number"> = {
  id: "vector-clocks",
  title: "Vector clocks",
  problem:
    "Two people change the title of a shared document. Did one know of the other's edit, or are the edits concurrent and in conflict?",
  rule: "Add 1 to your own entry at each event; at a receipt, first take the maximum of each entry. An event happened before another exactly if none of its entries is larger and one is smaller. If each vector is larger in some entry, the events are concurrent.",
  keywords: [
    "vector timestamp",
    "version vector",
    "logical time",
    "causality",
    "concurrent events",
    "conflict detection",
  ],
  terms: ["version vector", "Vector clock", "Causal past", "Happened before", "Concurrent", "Conflict"],
  scenario: vectorScenario,
  property: {
    id: "VC1",
    name: "Vectors are ordered exactly when their events are",
    violated: "One event happened before another, but their vectors do not show it.",
    holds: "The vectors show exactly which events happened before which.",
  },
  picture: vectorPicture,
  handlers: {
    tick: { file, anchor: "tick(s, { self })", handles: ({ kind }) => kind === "call" },
    receive: { file, anchor: "const vectorRules", handles: ({ kind }) => kind === "deliver" },
    carried: { file, anchor: "const vectorRules", handles: ({ kind }) => kind === "send" },
  },
  runs: [
    { steps: watch },
    {
      action: "Break it: send only your own entry",
      bug: "own-entry-only",
      steps: [
        {
          part: "break",
          topic: "The whole vector",
          title: "A message carries only the sender's entry",
          caption:
            "To save space, a sender now leaves out the entries of the others. Bob learns of Alice's title as before: [receive m1 [2,2,0]]. He passes her title on, but [m2 carries [0,3,0]].",
          moves: [
            ...untilFirstReceipt,
            toCarol(
              "Get Alice's title to Carol, but not Alice's entry.",
              "Her own entry is just what her message carries.",
            ),
          ],
          handler: "carried",
          question: {
            text: "Carol receives m2. How will the vector of her receipt compare with the [1,0,0] of “Cat”?",
            options: [
              { text: "Concurrent", reply: "Her entry for Alice stays 0, which is less than 1.", isRight: true },
              { text: "After it", reply: "That needs at least 1 in Alice's entry, and m2 carries 0." },
            ],
          },
        },
        {
          part: "why",
          title: "The vectors lose a real dependency",
          caption:
            "Carol gets Alice's title by way of Bob. But her event [receive m2 [0,3,1]] has 0 in Alice's entry, so it looks concurrent with [^title “Cat” [1,0,0]]. If Carol now edits the title, that will look like a conflict.",
          moves: [receiveSecond],
          handler: "receive",
          verdict: "violated",
          question: {
            text: "Would the short messages be enough if there were only two people?",
            options: [
              { text: "Yes", reply: "The only entry left out is the receiver's, who knows it best.", isRight: true },
              { text: "No", reply: "The missing entry would be the receiver's own. A message can't raise that one." },
            ],
          },
        },
      ],
    },
    {
      action: "Fix it: send the whole vector",
      steps: [
        {
          part: "fix",
          title: "The whole vector carries the whole past",
          caption:
            "The messages are complete again. Now [m2 carries [2,3,0]], with what Bob knows of Alice. So Carol's [title “Cats” [2,3,2]] comes after Alice's title, and is no conflict. The price is one counter for each process. No shorter vector can capture happens-before in every run (Charron-Bost, 1991).",
          moves: [...untilFirstReceipt, sendSecond, receiveSecond, secondTitle],
          goal: "know-more",
          handler: "receive",
          verdict: "holds",
        },
      ],
    },
    vectorStampsPractice,
    vectorPairsPractice,
  ],
  playground: vectorPlayground,
};
