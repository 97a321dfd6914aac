import { arrives, at, calls, injects, type Lesson, type LessonRun } from "../../../../tools/lesson-engine/index.ts";
import { clockCondition, counterPicture, relationPicture, timeOfDayPicture } from "./happens-before.picture.ts";
import { happensBeforePlayground } from "./happens-before.playground.ts";
import { happensBeforeScenario } from "./happens-before.scenario.ts";
import { lamportScenario } from "./lamport.scenario.ts";
import { moonScenario } from "./moon.scenario.ts";
import { concurrentPairsPractice, conesPractice } from "./practice.lesson.ts";

const asks = [at(10_000, calls("A", "local", "get hungry")), at(11_000, calls("A", "send", 1, "“Lunch?”"))];
const bobReceives = at(12_000, arrives("A", "B"));
const bobInvites = [at(13_000, calls("B", "send", 2, "“Join us!”")), at(14_000, arrives("B", "C"))];
const bobIsBehind = at(1, injects({ kind: "clock-step", node: 1, byMs: -5_000 }));

const rules: LessonRun = {
  steps: [
    {
      part: "watch",
      title: "Rule 1: events of one process are in order",
      caption:
        "In this space-time diagram, Alice has two events: A1 is [get hungry], and A2 is [send “Lunch?”]. A process does one thing after the other, so A1 may have influenced A2. We say that A1 happened before A2, and write A1 → A2.",
      moves: asks,
      handler: "send",
    },
    {
      part: "watch",
      title: "Rule 2: a send comes before its receipt",
      caption:
        "A message cannot arrive before it is sent. So Alice's [^send “Lunch?”] happened before Bob's [receive “Lunch?”]: A2 → B1. No clock is needed to know this.",
      moves: [bobReceives],
      handler: "receive",
    },
    {
      part: "watch",
      title: "Rule 3: the order follows chains",
      caption:
        "Bob invites Carol. Now A2 → B1 → B2 → C1, so [^send “Lunch?”] happened before [receive “Join us!”], although Alice never wrote to Carol. The relation is transitive: it follows every path down the lines and along the arrows.",
      moves: bobInvites,
      handler: "receive",
      question: {
        text: "A minute later Alice makes tea, event A3. She has received nothing. Does C1 → A3 hold?",
        options: [
          { text: "Yes", reply: "C1 is earlier in real time, but no path leads from Carol's line to Alice's." },
          { text: "No", reply: "No arrow leads to Alice, so C1 cannot have influenced A3.", isRight: true },
        ],
      },
    },
    {
      part: "watch",
      title: "Events that no path joins are concurrent",
      caption:
        "No path leads from [^receive “Join us!”] to [make tea], or back. They are concurrent, written C1 || A3: neither can have influenced the other, although they are a minute apart. Because it leaves such pairs unordered, happens-before is a partial order.",
      moves: [at(74_000, calls("A", "local", "make tea"))],
      handler: "local",
    },
  ],
};

const byTimeOfDay: LessonRun = {
  action: "Break it: order events by time of day",
  condition: "stamped by wall clocks",
  scenario: moonScenario,
  parameters: { stamps: "time of day", offsetMs: 0 },
  property: clockCondition,
  picture: timeOfDayPicture,
  steps: [
    {
      part: "break",
      title: "Each process stamps events with its own clock",
      caption:
        "Could timestamps replace the three rules? The chat runs again, and a log sorts its events by time of day. Alice stamps [send “Lunch?”] with 08:00:11, but Bob's clock is 5 s behind hers.",
      moves: [bobIsBehind, ...asks],
      handler: "send",
      question: {
        text: "The message takes 1 s. Where does the log put Bob's receipt?",
        options: [
          { text: "Before the send", reply: "Bob's clock shows 11 + 1 − 5 = 7 seconds past 08:00.", isRight: true },
          { text: "After the send", reply: "It happens after the send, but Bob's clock shows only 08:00:07." },
        ],
      },
    },
    {
      part: "why",
      title: "The timestamps contradict happens-before",
      caption:
        "By rule 2, [^send “Lunch?”] happened before [receive “Lunch?”]. But the log puts the receipt first, and even Bob's [send “Join us!”] comes before Alice's question. This can happen whenever clocks differ by more than a message's delay.",
      moves: [bobReceives, ...bobInvites],
      handler: "receive",
      verdict: "violated",
    },
  ],
};

const byCounters: LessonRun = {
  action: "Fix it: follow the messages",
  scenario: lamportScenario,
  property: clockCondition,
  picture: counterPicture,
  steps: [
    {
      part: "fix",
      title: "Logical time follows the three rules",
      caption:
        "Now the processes count instead of reading clocks. Each event gets a higher number than the previous event of its process, and a receipt also a higher one than its send. So [send “Lunch?”] sorts before [receive “Lunch?”]. The next lesson builds this logical clock.",
      moves: [bobIsBehind, ...asks, bobReceives, ...bobInvites],
      handler: "receive",
      verdict: "holds",
    },
  ],
};

const file = "src/course/textbook/clocks/logical/stamped-links.ts";

export const happensBeforeLesson: Omit<Lesson, "number"> = {
  id: "happens-before",
  title: "Happens-before",
  problem:
    "The clocks of different computers disagree, so timestamps cannot be trusted to say which event came first. Which events can we put in order without any clock?",
  rule: "Event X happened before event Y if X comes first in the same process, if X sends the message that Y receives, or if a chain of such steps leads from X to Y. If neither happened before the other, they are concurrent.",
  keywords: ["happened before", "causality", "causal order", "partial order", "concurrent events", "ordering events"],
  terms: ["Happens-before", "Space-time diagram", "Concurrent", "Partial order", "Logical clock"],
  scenario: happensBeforeScenario,
  property: { id: "HB1", name: "Happens-before has no cycle" },
  picture: relationPicture,
  handlers: {
    local: { file, anchor: "local(s, io, label)", handles: ({ kind, name }) => kind === "call" && name === "local" },
    send: { file, anchor: "send(s, io, to, message)", handles: ({ kind }) => kind === "send" },
    receive: { file, anchor: "deliver(s, io, from,", handles: ({ kind }) => kind === "deliver" },
  },
  runs: [rules, byTimeOfDay, byCounters, conesPractice, concurrentPairsPractice],
  playground: happensBeforePlayground,
};
