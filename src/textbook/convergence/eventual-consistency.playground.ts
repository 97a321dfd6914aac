import { calls, type Deed, type Goal, type Playground, type PlaygroundRun } from "../../lesson/index.ts";
import { type AnyScenario, hueOf, type Snapshot } from "../../simulate/index.ts";
import { growOnlyCounter } from "./counters.ts";
import { cities, counterPicture, registerPicture } from "./eventual-consistency.picture.ts";
import { lastWriterWinsRegister } from "./last-writer-wins-register.ts";
import type { StateBasedType } from "./replicated-data.ts";
import { counterScenario, replicas } from "./state-based.scenario.ts";
import { counterViews, registerViews } from "./state-based.views.ts";

const [byMaximum, byTimestamp, bySum] = ["maximum of each count", "last writer wins", "sum of each count"];

const scenarioOf = <State>(type: StateBasedType<State, number, number | null>): AnyScenario => ({
  ...counterScenario,
  setup: () =>
    replicas({
      n: cities.length,
      f: 0,
      updates: 1,
      type,
      make: () => 1,
      specification: {
        text: "the number of likes",
        fault: (visible, value) => (value === visible.length ? null : `${visible.length}`),
      },
    }),
});

const shownAt = (node: number, { events }: Snapshot): number =>
  (events.findLast((one) => one.kind === "answer" && one.node === node)?.data as [number] | undefined)?.[0] ?? 0;
const likesIn = ({ events }: Snapshot) => events.filter(({ kind }) => kind === "call");

/** Whether each replica got a like before either received a message. */
const wereConcurrent = (snapshot: Snapshot): boolean => {
  const first = snapshot.events.find(({ kind }) => kind === "deliver")?.id ?? Number.POSITIVE_INFINITY;
  return new Set(likesIn(snapshot).flatMap(({ id, node }) => (id < first ? [node] : []))).size === cities.length;
};

const runOf = (merge: string): PlaygroundRun => {
  const isTotal = merge === byTimestamp;
  const counter = growOnlyCounter(merge === bySum ? { merge: (local, remote) => local + remote } : {});
  return {
    scenario: isTotal ? scenarioOf(lastWriterWinsRegister<number>()) : scenarioOf(counter),
    picture: {
      ...(isTotal ? registerPicture : counterPicture),
      role: (lane, snapshot) => ({ text: `shows ${shownAt(lane, snapshot)}`, tone: hueOf(lane + 1) }),
      views: (snapshot) => [
        ...(isTotal ? registerViews : counterViews)({ ...snapshot, names: cities }),
        { kind: "lines", title: "The truth", lines: [{ text: `Likes given: ${likesIn(snapshot).length}` }] },
      ],
    },
    properties: [
      {
        id: "CRDT1",
        name: "Each like counts exactly once",
        violated: isTotal ? "A merge has dropped a like." : "A merge has counted a like twice.",
      },
      { id: "SEC2", name: "Every replica eventually sees every like" },
    ],
    requests: cities.map((at, node) => ({
      text: `Like in ${at}`,
      at,
      move: (snapshot) => calls(`p${node}`, "update", isTotal ? shownAt(node, snapshot) + 1 : 1),
    })),
    timers: [{ name: "gossip", text: "Send its state", isManual: true }],
    bans: [{ verbs: ["crash"], reason: "In this lesson, only the network fails." }],
  };
};

const likes = (at: string): Deed => ({ kind: "request", at });
const sends = (at: string, says: string): Deed => ({ kind: "time out", at, says });
const merged: Deed = { kind: "wait", until: "shows" };
const bothLike: readonly Deed[] = [{ ...likes("Oslo"), says: "Each replica accepts a like alone." }, likes("Lima")];
const thereAndBack: readonly Deed[] = [
  sends("Oslo", "Oslo sends its state, and Lima merges it."),
  merged,
  sends("Lima", "Lima's state includes the like from Oslo, and now travels back."),
  merged,
];

const coach = (snapshot: Snapshot): string => {
  if (likesIn(snapshot).length === 0) return "Start with a like.";
  return snapshot.events.some(({ kind }) => kind === "send") ? "" : "To send a replica's state, touch its name.";
};

const goals: readonly Goal[] = [
  {
    id: "converge",
    title: "Converge",
    text: "A partition separates the replicas. Give each a like before any message gets through. Then make both show all likes.",
    hint: "After the two likes, touch Oslo and reconnect it. Then let each replica send its state.",
    moral:
      "Both replicas answered without waiting, and for a while each lacked a like. One message in each direction repaired that, however many were lost before.",
    opening: [{ kind: "cut off", at: "Oslo" }],
    reached: (snapshot) =>
      wereConcurrent(snapshot) && cities.every((_, node) => shownAt(node, snapshot) === likesIn(snapshot).length),
    coach: (snapshot) =>
      !wereConcurrent(snapshot) && snapshot.events.some(({ kind }) => kind === "deliver")
        ? "A message got through before each replica had a like. Undo, or reset."
        : coach(snapshot),
    solution: { deeds: [...bothLike, { kind: "reconnect", at: "Oslo" }, ...thereAndBack] },
  },
  {
    id: "lose-a-like",
    title: "Lose a like",
    text: "Each replica stores only the total, and the last writer wins. Make a merge lose a like, without dropping a message.",
    hint: "Give each replica a like before it has heard of the other's. Then let one send its state.",
    moral:
      "The two writes were concurrent: neither total included the other like. The merge had to keep one, although the network lost nothing.",
    settings: { merge: byTimestamp },
    bans: [{ verbs: ["drop", "cut off"], reason: "This goal needs no lost message." }],
    breaks: "CRDT1",
    coach,
    solution: { deeds: [...bothLike, sends("Oslo", "Both totals are 1, and the merge keeps one of them.")] },
  },
  {
    id: "count-twice",
    title: "Count a like twice",
    text: "Each replica has its own count again, but a merge adds the received counts to its own. Make a like count twice.",
    hint: "A replica ignores a state with nothing new, so a duplicate is not enough. Send it an old like together with a new one.",
    moral:
      "A state repeats likes that the receiver may have already. So a merge must be idempotent: max(1, 1) is 1, but 1 + 1 is not.",
    settings: { merge: bySum },
    breaks: "CRDT1",
    coach,
    solution: { deeds: [...bothLike, ...thereAndBack] },
  },
  {
    id: "maximum",
    title: "Fool the maximum",
    text: "A merge takes the maximum of each count. Drop, duplicate and reorder messages until a merge loses a like or counts one twice.",
    hint: "Only Oslo raises Oslo's count. What can an old or repeated message say about that count?",
    moral:
      "Each count has one writer and only grows, so the maximum is always the newest value. An old or repeated state changes nothing. You can keep a replica behind, but you can't make it miscount the likes that it has seen.",
    breaks: "CRDT1",
    isImpossible: true,
    coach,
    solution: {
      deeds: [
        ...bothLike,
        sends("Oslo", "Oslo sends its state, but the message is held back."),
        { kind: "hold" },
        likes("Oslo"),
        sends("Oslo", "A newer state overtakes it, and arrives twice."),
        { kind: "duplicate", message: "counts 2" },
        merged,
        { kind: "release", says: "The old state arrives last, and changes nothing." },
        { kind: "wait", until: 20 },
      ],
    },
  },
];

export const eventualConsistencyPlayground: Playground = {
  caption:
    "Give likes in Oslo and Lima. Touch a replica's name to send its state or to cut it off, and touch a message to drop or duplicate it. Which way to merge keeps every like?",
  view: "diagram",
  settings: [{ kind: "choice", name: "merge", text: "How to merge", options: [byMaximum, byTimestamp, bySum] }],
  run: ({ merge }) => runOf(String(merge)),
  goals,
};
