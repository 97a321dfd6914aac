import type { SystemModel } from "../../../../model/index.ts";
import {
  allArrive,
  arrives,
  at,
  calls,
  crashes,
  fires,
  type Lesson,
  type LessonRun,
  loses,
  starts,
} from "../../../../tools/lesson-engine/index.ts";
import { assumptionsScenario, partialFailureScenario } from "../../models/roll-call.scenario.ts";
import { calmLabel, pingPicture, rollCallPicture, timingPicture } from "./system-models.picture.ts";
import { reportsOnlyCrashed, systemModelsPlayground } from "./system-models.playground.ts";
import { eventuallySynchronousScenario, synchronousScenario } from "./timing.scenario.ts";

const ideal: SystemModel = { network: "reliable", nodes: "crash-stop", timing: "synchronous" };
const slow: SystemModel = { ...ideal, timing: "asynchronous" };
const calming: SystemModel = { ...ideal, timing: "eventually-synchronous" };
const lossy: SystemModel = { ...ideal, network: "fair-loss" };
const restarting: SystemModel = { ...ideal, nodes: "crash-recovery" };

/** From this time on, the partially synchronous scenario keeps its bound. */
export const calmMs: number = 300;

const pingsCat = (ms: number, text = "ping") => at(ms, calls("p0", "send", 1, text));
const arrival = (ms: number) => at(ms, arrives("p0", "p1"));

const arrivesEventually = {
  id: "PL1",
  name: "Every message is delivered",
  violated: "Both pings were lost, so Cat looks crashed to Ann.",
};

const rollCallIn = (model: SystemModel) => ({
  scenario: assumptionsScenario,
  model,
  picture: rollCallPicture(model),
  property: reportsOnlyCrashed,
});
const pings = [at(10, calls("p0", "ask", 1)), at(17, allArrive())];
const timeout = at(31, fires("p0", "timeout"));
const bobAnswers = at(24, arrives("p1", "p0"));

const models: readonly LessonRun[] = [
  {
    model: ideal,
    picture: { ...timingPicture(ideal), main: "state" },
    steps: [
      {
        part: "watch",
        title: "A system model says what may go wrong",
        caption:
          "Ann sends Cat a [ping] to see whether she is running. What silence means depends on the system model: the network, the nodes and the timing. This run assumes the best of each. It is synchronous: nodes never pause, and every message arrives before [10 ms are over].",
        moves: [pingsCat(10), arrival(15), at(20)],
        handler: "network",
      },
    ],
  },
  {
    model: slow,
    picture: timingPicture(slow),
    scenario: eventuallySynchronousScenario,
    action: "Next: drop the bound on delays",
    steps: [
      {
        part: "watch",
        title: "In an asynchronous system, delays have no bound",
        caption:
          "Now the timing is asynchronous. The [10 ms are over], and the [ping] is still on its way. Cat [receives] it after 30 ms, but it could have taken a day, and any node may pause as long. In this model, silence never proves that a node has crashed.",
        moves: [pingsCat(10), at(20), arrival(40)],
        handler: "network",
      },
    ],
  },
  {
    model: calming,
    picture: timingPicture(calming, calmMs),
    scenario: eventuallySynchronousScenario,
    action: "Next: a bound that holds later",
    steps: [
      {
        part: "watch",
        title: "Under partial synchrony, the bound holds eventually",
        caption:
          "Real networks lie in between, which is called partial synchrony. At first there is no bound, and [ping 1] is late. At some time that no node knows, the [network calms down]. From then on, every message is in time, like [ping 2].",
        moves: [
          pingsCat(calmMs - 25, "ping 1"),
          at(calmMs - 15),
          arrival(calmMs - 5),
          at(calmMs),
          pingsCat(calmMs + 5, "ping 2"),
          arrival(calmMs + 10),
          at(calmMs + 15),
        ],
        handler: "network",
      },
    ],
  },
  {
    ...rollCallIn(ideal),
    action: "Next: an algorithm for the best model",
    steps: [
      {
        id: "roll-call",
        part: "watch",
        title: "Strong assumptions make algorithms easy",
        caption:
          "Back to the best model. Its nodes are crash-stop: Cat [crashes], and stays down. Ann [calls the roll]: she sends everyone a [ping], and waits for one round trip. Every running node's [pong] must have arrived by then, so she rightly [reports Cat down].",
        moves: [at(5, crashes("p2")), ...pings, at(25, allArrive()), timeout],
        handler: "timeout",
        verdict: "holds",
      },
    ],
  },
  {
    model: lossy,
    picture: pingPicture(lossy),
    action: "Break it: lose messages",
    condition: "fair-loss network",
    steps: [
      {
        part: "break",
        title: "A fair-loss link may lose messages",
        caption:
          "Now weaken only the network. Cat is running, but Ann [sends] two pings in vain, so her roll call would report Cat down. A fair-loss link may drop any message, but not all copies of one that is sent forever. An arbitrary link is worse still: it may also forge messages.",
        moves: [pingsCat(10), loses("p0", "p1"), pingsCat(15), loses("p0", "p1")],
        handler: "network",
        verdict: "violated",
        question: {
          text: "How many pings must Ann send to be sure that one arrives?",
          options: [
            { text: "Three", reply: "The link may drop the third one too." },
            { text: "A hundred", reply: "That makes a loss unlikely, but the model allows it." },
            { text: "No number is enough", reply: "She must keep sending until Cat replies.", isRight: true },
          ],
        },
      },
    ],
  },
];

const outsideTheModel: readonly LessonRun[] = [
  {
    ...rollCallIn(restarting),
    action: "Break it: let nodes restart",
    condition: "crash-recovery nodes",
    steps: [
      {
        id: "restart",
        part: "break",
        title: "Under crash-recovery, a node may come back",
        caption:
          "Now weaken only the nodes. Under crash-recovery, a node may restart with its disk, but without its memory. Cat misses the [ping] and [restarts], yet Ann [reports Cat down]. A Byzantine node is worse still: it may even lie.",
        moves: [at(5, crashes("p2")), ...pings, at(21, starts("p2")), bobAnswers, timeout],
        handler: "timeout",
        verdict: "violated",
      },
    ],
  },
  {
    ...rollCallIn(slow),
    action: "Break it: delay a message",
    condition: "asynchronous timing",
    steps: [
      {
        id: "late-pong",
        part: "break",
        title: "Without a bound, a slow node looks crashed",
        caption:
          "Now weaken only the timing. No node crashes, and no message is lost. Bob's [pong] has arrived, but Cat's is still on its way, and Ann's timeout is about to end.",
        moves: [...pings, bobAnswers],
        handler: "network",
        question: {
          text: "Which timeout would make the roll call correct in this model?",
          options: [
            { text: "Ten times as long", reply: "That makes mistakes rarer, but a pong may take longer still." },
            { text: "None", reply: "Whatever Ann chooses, the model allows a slower pong.", isRight: true },
          ],
        },
      },
      {
        id: "outside-the-model",
        part: "why",
        title: "An algorithm is correct only within its model",
        caption:
          "Ann [reports Cat down], and then Cat's [pong] arrives. The code has not changed, and it has no bug. It was written for a synchronous system, and this system is not one.",
        moves: [timeout, at(38, arrives("p2", "p0"))],
        handler: "timeout",
        verdict: "violated",
      },
    ],
  },
  {
    ...rollCallIn(calming),
    parameters: { gstMs: 40 },
    picture: { ...rollCallPicture(calming), instant: () => calmLabel },
    action: "Fix it: ask again",
    condition: "partial synchrony",
    steps: [
      {
        id: "ask-again",
        part: "fix",
        title: "Under partial synchrony, the mistakes eventually stop",
        caption:
          "Ann now treats a report as a suspicion, and keeps calling the roll. At first she wrongly [reports Cat down]. Once the [network calms down], pongs are in time, and she [finds everyone]. But she never knows when that moment has come.",
        moves: [
          ...pings,
          at(31, arrives("p1", "p0"), fires("p0", "timeout")),
          at(40),
          at(41, arrives("p2", "p0"), calls("p0", "ask", 2)),
          at(48, allArrive()),
          at(55, allArrive()),
          at(62, fires("p0", "timeout")),
        ],
        handler: "timeout",
        verdict: "violated",
        story: "Ann's first report was wrong, but all later ones will be right.",
      },
    ],
  },
  {
    scenario: partialFailureScenario,
    picture: rollCallPicture(slow, true),
    property: {
      id: "TERM",
      name: "The roll call ends",
      holds: "Ann heard from a majority, and made no claim about Cat.",
    },
    action: "Next: assume no timing at all",
    steps: [
      {
        id: "majority",
        part: "fix",
        title: "A weaker model needs a different algorithm",
        caption:
          "This roll call has no timeout. With Bob's [pong], two of three nodes are present, so Ann [goes on without Cat]. She doesn't claim that Cat is down. This works with any delays, as long as a majority keeps running.",
        moves: [...pings, bobAnswers],
        handler: "majority",
        verdict: "holds",
      },
    ],
  },
];

const rollCallFile = "src/course/textbook/models/roll-call.ts";

export const systemModelsLesson: Omit<Lesson, "number"> = {
  id: "system-models",
  title: "System models",
  problem:
    "No algorithm survives every failure, so each must state what it assumes. What are the usual assumptions, and what happens if one of them is false?",
  rule: "A system model states what the network may do (reliable, fair-loss, arbitrary), how nodes may fail (crash-stop, crash-recovery, Byzantine), and how long things may take (synchronous, partially synchronous, asynchronous). An algorithm's guarantees hold only while its model does.",
  keywords: [
    "fair-loss link",
    "arbitrary link",
    "crash-stop",
    "crash-recovery",
    "synchronous",
    "asynchronous",
    "partial synchrony",
    "failure model",
    "types of failures",
  ],
  scenario: synchronousScenario,
  terms: [
    "system model",
    "synchronous",
    "asynchronous",
    "partial synchrony",
    "crash-stop",
    "crash-recovery",
    "Byzantine",
    "fair-loss link",
    "arbitrary link",
    "node",
  ],
  property: arrivesEventually,
  playground: systemModelsPlayground,
  handlers: {
    network: {
      file: "src/tools/simulator/network/simulated-network.ts",
      anchor: "transmit(node: SimulatedNode",
      handles: ({ kind }) => kind === "send",
    },
    timeout: { file: rollCallFile, anchor: "timeout(s, io) {", handles: ({ kind }) => kind === "timer" },
    majority: { file: rollCallFile, anchor: "deliver(s, io, from,", handles: ({ kind }) => kind === "deliver" },
  },
  runs: [...models, ...outsideTheModel],
};
