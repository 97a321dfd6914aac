import {
  arrives,
  calls,
  drains,
  type Lesson,
  type LessonRun,
  type Move,
  summary,
  together,
} from "../../../../tools/lesson-engine/index.ts";
import { causalPicture, causesFirst, fifoPicture, senderOrder } from "./causal.picture.ts";
import { causalPlayground } from "./causal.playground.ts";
import { waitingCausalScenario } from "./causal.scenario.ts";
import { fifoScenario } from "./fifo.scenario.ts";

const [alice, bob, carol] = ["p0", "p1", "p2"];

const says = (process: string, text: string): readonly Move[] => [
  calls(process, "broadcast", text),
  arrives(process, process, { origin: Number(process.slice(1)) }),
];

/** Delivers a message that the sender itself broadcast, as opposed to a message that it relays. */
const reaches = (from: string, to: string, sequence = 0): Move =>
  arrives(from, to, { origin: Number(from.slice(1)), sequence });

const questionAndReply = [...says(alice, "“Lunch?”"), reaches(alice, bob), ...says(bob, "“Yes!”"), reaches(bob, alice)];

const fifo: LessonRun = {
  property: senderOrder,
  steps: [
    {
      part: "watch",
      title: "Receiving is not yet delivering",
      caption:
        "Bob sends [#1 “At 8”] to every member of the chat: this is a broadcast. Alice's phone receives the message from the network. Then it decides to deliver it, which means to show it: [deliver “At 8”]. The copy for Carol is slow.",
      moves: [...says(bob, "“At 8”"), reaches(bob, alice)],
      handler: "fifo",
      question: {
        text: "Bob's next message is “No, 9”. It reaches Carol first. What should Carol's phone do with it?",
        options: [
          { text: "Deliver it", reply: "Then “At 8” would appear last, and Carol would come at 8." },
          { text: "Keep it for later", reply: "Its number, #2, shows that #1 is still missing.", isRight: true },
          { text: "Drop it", reply: "Then Carol would never see the correction." },
        ],
      },
    },
    {
      part: "watch",
      title: "An early message waits in a queue",
      caption:
        "FIFO broadcast (first in, first out) gives each sender's messages sequence numbers. Carol receives [#2 “No, 9”] while #1 is missing. So she must [hold back “No, 9”]: it waits in her hold-back queue, unseen.",
      moves: [...says(bob, "“No, 9”"), reaches(bob, alice, 1), reaches(bob, carol, 1)],
      handler: "fifo",
    },
    {
      part: "watch",
      title: "The missing message releases the queue",
      caption:
        "At last [#1 “At 8”] arrives. Carol can [deliver “At 8”], and then the message from her queue. She received them in the wrong order, but delivers them in Bob's order.",
      moves: [reaches(bob, carol)],
      handler: "fifo",
      verdict: "holds",
    },
  ],
};

const twoSenders: LessonRun = {
  action: "Break it: let Bob reply",
  condition: "FIFO order only",
  parameters: { asCausal: true },
  steps: [
    {
      part: "break",
      title: "A reply comes from another sender",
      caption:
        "In a new chat, Alice asks [#1 “Lunch?”], and her copy for Carol is slow again. Bob reads the question and replies. It is his first message, so it is [#1 “Yes!”].",
      moves: questionAndReply,
      handler: "fifo",
      question: {
        text: "“Yes!” reaches Carol before “Lunch?”. Does FIFO broadcast hold it back?",
        options: [
          {
            text: "It holds it back",
            reply: "FIFO only waits for earlier messages of the same sender, and Bob has none.",
          },
          { text: "It delivers it", reply: "It is Bob's #1, so no message of Bob is missing.", isRight: true },
        ],
      },
    },
    {
      part: "why",
      title: "Carol sees the reply before the question",
      caption:
        "No message of Bob is missing, so FIFO lets Carol [deliver “Yes!”] first, and [deliver “Lunch?”] later. But the question caused the reply. FIFO knows nothing about the order between different senders.",
      moves: [reaches(bob, carol), reaches(alice, carol)],
      handler: "fifo",
      verdict: "violated",
    },
  ],
};

const causal: LessonRun = {
  action: "Fix it: use causal broadcast",
  scenario: waitingCausalScenario,
  picture: causalPicture,
  steps: [
    {
      part: "fix",
      title: "A message says what must come first",
      caption:
        "In causal broadcast, each process counts the messages that it has delivered from Alice, Bob and Carol. A new message carries these counts. Bob had delivered one message from Alice, so his reply is labelled [“Yes!” needs [1,0,0]].",
      moves: questionAndReply,
      handler: "stamp",
    },
    {
      part: "fix",
      title: "The reply waits for its cause",
      caption:
        "The reply, [“Yes!” needs [1,0,0]], reaches Carol first. She has delivered nothing, so her counts are all 0. One message of Alice is missing, and Carol must [hold back “Yes!”].",
      moves: [reaches(bob, carol)],
      handler: "causal",
    },
    {
      part: "fix",
      title: "The question releases the reply",
      caption:
        "The question depends on nothing, so Carol can [deliver “Lunch?”] at once. Now her count for Alice is 1, and “Yes!” leaves the queue. Every member sees the question before the reply.",
      moves: [reaches(alice, carol)],
      handler: "causal",
      verdict: "holds",
    },
    {
      part: "fix",
      title: "Concurrent messages may come in any order",
      caption:
        "Alice and Carol write without having seen each other's message, so [“Pizza?” needs [1,1,0]] and [“Sushi?” needs [1,1,0]] are concurrent. Neither waits for the other, and the two see different orders. Total order broadcast would give everyone the same order.",
      moves: [
        summary("Later, when nothing is on its way", drains()),
        together(calls(alice, "broadcast", "“Pizza?”"), calls(carol, "broadcast", "“Sushi?”")),
        together(reaches(alice, alice, 1), reaches(carol, carol)),
        reaches(alice, bob, 1),
        reaches(carol, bob),
        together(reaches(alice, carol, 1), reaches(carol, alice)),
      ],
      handler: "causal",
      verdict: "holds",
    },
  ],
};

const causalFile = "src/course/textbook/broadcast/ordered/waiting-causal-broadcast.ts";

export const causalBroadcastLesson: Omit<Lesson, "number"> = {
  id: "causal-broadcast",
  title: "FIFO and causal broadcast",
  problem:
    "In a group chat, each message goes to every member, and the network may reorder the copies. How can a phone avoid showing a reply before its question?",
  rule: "Hold a received message back until the messages that must precede it are delivered. FIFO broadcast waits for the same sender's earlier messages. Causal broadcast also waits for all that the sender had delivered.",
  keywords: ["causal order", "FIFO order", "hold-back queue", "receive and deliver", "message ordering", "multicast"],
  terms: [
    "Broadcast",
    "Deliver",
    "FIFO broadcast",
    "Sequence number",
    "Hold-back queue",
    "Causal broadcast",
    "Concurrent",
    "Total order broadcast",
  ],
  scenario: fifoScenario,
  property: causesFirst,
  picture: fifoPicture,
  handlers: {
    fifo: {
      file: "src/course/textbook/broadcast/ordered/fifo-broadcast.ts",
      anchor: "deliver(s, io, origin, sequenced)",
      handles: ({ kind }) => kind === "deliver",
    },
    stamp: { file: causalFile, anchor: "broadcast(s, io, body)", handles: ({ kind }) => kind === "call" },
    causal: { file: causalFile, anchor: "deliver(s, io, origin, stamped)", handles: ({ kind }) => kind === "deliver" },
  },
  runs: [fifo, twoSenders, causal],
  playground: causalPlayground,
};
