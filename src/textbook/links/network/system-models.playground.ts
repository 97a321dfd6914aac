import { calls, type Deed, type Goal, type Playground } from "../../../lesson/index.ts";
import type { SystemModel } from "../../../model/index.ts";
import type { Snapshot } from "../../../simulate/index.ts";
import { assumptionsScenario } from "../../models/roll-call.scenario.ts";
import { rollCallPicture } from "./system-models.picture.ts";

export const reportsOnlyCrashed = {
  id: "ROLL1",
  name: "A node that is reported down is down",
  violated: "Ann reported a node as down, but it was running.",
  holds: "Ann's report was right.",
} as const;

const nextRound = ({ events }: Snapshot): number => events.filter(({ kind }) => kind === "call").length + 1;

const asks: Deed = { kind: "request", at: "Ann" };
const task = "Make Ann report a running node as down.";

const goals: readonly Goal[] = [
  {
    id: "network",
    title: "Weaker network",
    text: `The links are fair-loss. ${task}`,
    hint: "Let Ann call the roll. Then touch a ping or a pong, and drop it.",
    moral: "The roll call takes silence for a crash. On a fair-loss link, silence may also be a lost message.",
    settings: { network: "fair-loss" },
    breaks: "ROLL1",
    solution: {
      deeds: [
        { ...asks, says: "The ping to Cat is lost, so Cat never answers." },
        { kind: "drop", to: "Cat" },
      ],
    },
  },
  {
    id: "timing",
    title: "Weaker timing",
    text: `No message can be lost, but the timing is asynchronous. ${task}`,
    hint: "Hold a message back until Ann's timer has run out.",
    moral: "Without a bound on delays and on the speed of clocks, no timeout can tell a slow node from a crashed one.",
    settings: { timing: "asynchronous" },
    breaks: "ROLL1",
    solution: {
      deeds: [
        { ...asks, says: "Cat answers, but we hold her pong back." },
        { kind: "hold", from: "Cat" },
      ],
    },
  },
  {
    id: "nodes",
    title: "Weaker nodes",
    text: `Links are reliable and timely, but nodes may restart. ${task}`,
    hint: "A node must be down when its ping arrives, and up again before Ann's timer runs out. You can pause the run.",
    moral:
      "The roll call assumes that a node that was down is still down. That is true under crash-stop, but not under crash-recovery.",
    settings: { nodes: "crash-recovery" },
    breaks: "ROLL1",
    solution: {
      deeds: [
        { kind: "crash", at: "Cat", says: "Cat is down when the ping arrives." },
        asks,
        { kind: "wait", until: 12 },
        { kind: "restart", at: "Cat", says: "She restarts before Ann's timeout." },
      ],
    },
  },
  {
    id: "within",
    title: "Within the model",
    text: `The model is reliable, crash-stop and synchronous. ${task}`,
    hint: "Delay a ping and its pong as much as you may. How long does Ann wait?",
    moral:
      "A ping and its pong take at most 10 ms each, and Ann waits for 21 ms. So a silent node has crashed, and it stays down. Within its model, the algorithm can't fail.",
    breaks: "ROLL1",
    isImpossible: true,
    solution: {
      deeds: [
        { ...asks, says: "We delay Cat's ping and pong as much as the model allows." },
        { kind: "delay", to: "Cat" },
        { kind: "delay", from: "Cat" },
        { kind: "wait", until: "finds everyone", says: "The pong still arrives just in time." },
      ],
    },
  },
];

export const systemModelsPlayground: Playground = {
  caption:
    "Ann pings the others, waits for one round trip, and reports the silent ones as down. Choose the system model: it decides what you may do to the messages and the nodes.",
  settings: [
    { kind: "choice", name: "network", text: "Network", options: ["reliable", "fair-loss"] },
    { kind: "choice", name: "nodes", text: "Nodes", options: ["crash-stop", "crash-recovery"] },
    { kind: "choice", name: "timing", text: "Timing", options: ["synchronous", "asynchronous"] },
  ],
  run: ({ network, nodes, timing }) => {
    const model = { network, nodes, timing } as SystemModel;
    return {
      scenario: assumptionsScenario,
      parameters: { f: 2 },
      model,
      picture: rollCallPicture(model),
      properties: [reportsOnlyCrashed],
      msPerSecond: 3.5,
      face: (lane, { state }) => {
        const { round, present } = state<{ readonly round: number | null; readonly present: ReadonlySet<number> }>(
          0,
          "",
        );
        return lane === 0 && round !== null ? { text: "waits", detail: `${present.size} of 3`, tone: "amber" } : null;
      },
      requests: [
        { text: "Ann calls the roll", at: "Ann", move: (snapshot) => calls("p0", "ask", nextRound(snapshot)) },
      ],
      timers: [{ name: "timeout", text: "Time out now" }],
      bans: [{ verbs: ["crash"], at: ["Ann"], reason: "Ann must keep running to give her report." }],
    };
  },
  goals,
};
