import { arrives, at, calls, injects, type Lesson, type LessonRun } from "../../../lesson/index.ts";
import { counterPicture, relationPicture, timeOfDayPicture } from "./happens-before.picture.ts";
import { happensBeforeScenario } from "./happens-before.scenario.ts";
import { lamportScenario } from "./lamport.scenario.ts";
import { moonScenario } from "./moon.scenario.ts";

const asks = [at(10_000, calls("A", "local", "get hungry")), at(11_000, calls("A", "send", 1, "“Lunch?”"))];
const bobReceives = at(12_000, arrives("A", "B"));
const bobInvites = [at(13_000, calls("B", "send", 2, "“Join us!”")), at(14_000, arrives("B", "C"))];
const bobIsBehind = at(1, injects({ kind: "clock-step", node: 1, byMs: -5_000 }));
const clockCondition = { id: "LC1", name: "A cause has an earlier stamp than its effect" };

const rules: LessonRun = {
  steps: [
    {
      part: "watch",
      title: "Rule 1: events of one process are in order",
      caption:
        "Alice has two events: a is [get hungry], and b is [send “Lunch?”]. One process does one thing after the other, so a may have influenced b. We say that a happened before b, and write a → b.",
      moves: asks,
      handler: "send",
    },
    {
      part: "watch",
      title: "Rule 2: a send comes before its receipt",
      caption:
        "A message cannot arrive before it is sent. So Alice's [^send “Lunch?”] happened before Bob's [receive “Lunch?”]: b → c. No clock is needed to know this.",
      moves: [bobReceives],
      handler: "receive",
    },
    {
      part: "watch",
      title: "Rule 3: the order follows chains",
      caption:
        "Bob invites Carol. Now b → c → d → e, so [^send “Lunch?”] happened before [receive “Join us!”], though Alice never wrote to Carol. One event happened before another if a path leads from it to the other, down lines and along arrows.",
      moves: bobInvites,
      handler: "receive",
      question: {
        text: "A minute later Alice makes tea, event f. She has received nothing. Does e → f hold?",
        options: [
          { text: "Yes", reply: "e is earlier in real time, but no path leads from Carol's line to Alice's." },
          { text: "No", reply: "No arrow leads to Alice, so e cannot have influenced f.", isRight: true },
        ],
      },
    },
    {
      part: "watch",
      title: "No path either way: concurrent",
      caption:
        "No path leads from [^receive “Join us!”] to [make tea], or back. Such events are concurrent, written e || f. That does not mean “at the same time”: it means that neither could have influenced the other.",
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
        "Bob's clock is still behind, but no process reads a clock now. Each event gets a number above that of its process's last event, and a receipt also above that of its send. So [send “Lunch?”] sorts before [receive “Lunch?”]: this is a Lamport clock.",
      moves: [bobIsBehind, ...asks, bobReceives, ...bobInvites],
      handler: "receive",
      verdict: "holds",
    },
  ],
};

const file = "src/textbook/clocks/logical/stamped-links.ts";

export const happensBeforeLesson: Omit<Lesson, "number"> = {
  id: "happens-before",
  title: "Happens-before",
  problem:
    "The clocks of different computers disagree, so timestamps cannot be trusted to say which event came first. Which events can we put in order without any clock?",
  rule: "a happened before b if a comes first in the same process, if a sends the message that b receives, or if a chain of such steps leads from a to b. If neither happened before the other, they are concurrent.",
  keywords: ["happened before", "causality", "causal order", "partial order", "concurrent events", "ordering events"],
  scenario: happensBeforeScenario,
  property: { id: "HB1", name: "Happens-before is a strict partial order" },
  picture: relationPicture,
  handlers: {
    local: { file, anchor: "local(s, io, label)", handles: ({ kind, name }) => kind === "call" && name === "local" },
    send: { file, anchor: "send(s, io, to, message)", handles: ({ kind }) => kind === "send" },
    receive: { file, anchor: "deliver(s, io, from,", handles: ({ kind }) => kind === "deliver" },
  },
  runs: [rules, byTimeOfDay, byCounters],
};
