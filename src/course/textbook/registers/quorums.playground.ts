import { type Bound, network, stack } from "../../../model/index.ts";
import { properties } from "../../../tools/checkers/index.ts";
import {
  calls,
  type Deed,
  type Goal,
  type Playground,
  type PlaygroundRun,
} from "../../../tools/lesson-engine/index.ts";
import type { AnyScenario, Cell, Snapshot } from "../../../tools/simulator/index.ts";
import { bestEffortBroadcast } from "../broadcast/index.ts";
import { majorityVotingRegister } from "./majority-voting-register.ts";
import { regularValidity } from "./properties.ts";
import { type Answered, type Asked, type QuorumCall, quorumCall } from "./quorum-call.ts";
import { quorumsPicture, replicasOf } from "./quorums.picture.ts";
import { answerersOf, copyCell, operationsOf, sizesView } from "./register.views.ts";
import { quorumsScenario } from "./regular-register.scenario.ts";

const days = ["Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"];

/** A call to the replicas that ends after `size` answers. A client is no replica, so it does not ask itself. */
const callOf = <Question, Answer>(size: number): Bound<QuorumCall<Question, Answer>> =>
  stack(quorumCall<Question, Answer>({ isQuorum: (members) => members.length >= size, repeatMs: 100 }), {
    broadcast: stack(bestEffortBroadcast<Asked<Question>>("sender-skips-itself"), { links: network() }),
    links: network<Answered<Answer>>(),
  });

/** A register whose two clients have machines of their own. They come after the replicas. */
export const withTwoClients = (n: number, r: number, w: number): AnyScenario => ({
  ...quorumsScenario,
  setup: () => {
    const replicas = replicasOf(n);
    const register = stack(majorityVotingRegister<string>(), { consult: callOf(r), impose: callOf(w) });
    const processes = [...replicas, "Alice", "Bob"].map((name) => ({
      name,
      stack: register,
      knows: [...replicas.keys()],
    }));
    return { processes, workload: () => [], properties: properties(regularValidity("ONRR2")) };
  },
});

const valuesOf = (snapshot: Snapshot, kind: "read" | "write") =>
  operationsOf(snapshot).filter(({ input }) => input.kind === kind);

const whyBusy =
  (name: string): ((snapshot: Snapshot) => string) =>
  ({ events, names }: Snapshot): string =>
    events.findLast(({ kind, node }) => names[node!] === name && (kind === "call" || kind === "answer"))?.kind ===
    "call"
      ? `${name} is still waiting for answers. If too many were lost, touch ${name} to send again.`
      : "";

const nextDay = ({ state, names }: Snapshot): string => {
  const { writes } = state<{ readonly writes: number }>(names.indexOf("Alice"), "");
  return `${days[writes % days.length]}${writes < days.length ? "" : ` ${Math.floor(writes / days.length) + 1}`}`;
};

const writes: Deed = { kind: "request", at: "Alice" };
const reads: Deed = { kind: "request", at: "Bob" };

const runOf = (n: number, r: number, w: number): PlaygroundRun => {
  const picture = quorumsPicture(n, r, w, 1);
  const faceOf = (lane: number, snapshot: Snapshot): Cell | null => {
    const node = picture.processes![lane]!;
    if (node < n) return { detail: "", ...copyCell(node, snapshot, "v") };
    const last = valuesOf(snapshot, lane === 0 ? "write" : "read").at(-1);
    if (last === undefined || last.returnedAt !== undefined) return null;
    return { text: "waits", detail: `${new Set(answerersOf(last)).size} of ${lane === 0 ? w : r}`, tone: "amber" };
  };
  return {
    scenario: withTwoClients(n, r, w),
    picture: {
      ...picture,
      legend: `${picture.legend} All replicas start with Mon.`,
      views: () => [sizesView(r, w, n)],
    },
    face: faceOf,
    clients: ["Alice", "Bob"],
    requests: [
      {
        text: "Alice writes",
        at: "Alice",
        move: (snapshot) => calls("Alice", "write", nextDay(snapshot)),
        whyNot: whyBusy("Alice"),
      },
      { text: "Bob reads", at: "Bob", move: calls("Bob", "read"), whyNot: whyBusy("Bob") },
    ],
    timers: ["impose.repeat", "consult.repeat"].map((name) => ({ name, text: "Send again", isManual: true })),
    bans: [{ verbs: ["crash"], at: ["Alice", "Bob"], reason: "In this lesson, only replicas crash." }],
    opening: [writes, { kind: "wait", until: 40 }],
  };
};

const store = (to: string): Deed => ({ kind: "deliver", message: "store", to });
const asks = (...names: readonly string[]): readonly Deed[] =>
  names.flatMap((name): readonly Deed[] => [
    { kind: "deliver", message: "value?", to: name },
    { kind: "deliver", from: name, to: "Bob" },
  ]);

const missesThird: readonly Deed[] = [
  { ...writes, says: "Alice writes Tue, but her message to replica 3 is lost." },
  { kind: "drop", to: "replica 3" },
  { kind: "wait", until: "write done", says: "Two answers are enough for her." },
];

const goesBack = (snapshot: Snapshot): boolean => {
  const written = valuesOf(snapshot, "write").map(({ input }) => input.kind === "write" && input.value);
  const versions = valuesOf(snapshot, "read").flatMap(({ output }) =>
    output === undefined ? [] : written.indexOf(output),
  );
  return versions.some((version, at) => version < (versions[at - 1] ?? 0));
};

/** Whether a write and then a read have run from start to end since the second crash. */
const worksAfterCrashes = (snapshot: Snapshot): boolean => {
  const second = snapshot.events.filter(({ kind }) => kind === "crash")[1]?.id ?? Number.POSITIVE_INFINITY;
  const done = operationsOf(snapshot).filter(
    ({ events, returnedAt }) => returnedAt !== undefined && events[0]!.id > second,
  );
  return new Set(done.map(({ input }) => input.kind)).size === 2;
};

const goals: readonly Goal[] = [
  {
    id: "stale-read",
    title: "A stale read",
    text: "Let Alice finish a write. Only then let Bob start a read, and make it return the old value. You may choose r and w.",
    hint: "Set r to 1. Let Alice write, and drop her message to one replica. When she is done, let Bob read, and make that replica answer first.",
    moral: "Bob's read quorum shared no replica with Alice's write quorum. That is possible whenever r + w ≤ n.",
    unlocks: ["r", "w"],
    coach: ({ events }, { r, w }) =>
      events.filter(({ name }) => name === "readReturn").length > 0 && Number(r) + Number(w) > 3
        ? "With these sizes, the quorums always overlap."
        : "",
    breaks: "ONRR2",
    solution: {
      settings: { r: 1 },
      deeds: [
        ...missesThird,
        { ...reads, says: "With r = 1, Bob believes the first answer, and it comes from replica 3." },
        ...asks("replica 3"),
      ],
    },
  },
  {
    id: "overlap",
    title: "With r = w = 2",
    text: "Here r = 2 and w = 2. Let Alice finish a write, and then start a read that returns the old value.",
    hint: "When Alice is done, how many replicas can still have the old value? How many must Bob hear from?",
    moral:
      "When the write is done, at most one replica still has the old value. Bob hears from two, so one of them has the new version, and he takes the higher one. Only a read that starts before the write is done may return either value.",
    breaks: "ONRR2",
    isImpossible: true,
    solution: {
      deeds: [
        ...missesThird,
        { ...reads, says: "The outdated replica answers first, but Bob needs a second answer." },
        ...asks("replica 3", "replica 2"),
      ],
    },
  },
  {
    id: "two-crashes",
    title: "Survive two crashes",
    text: "There are five replicas. Choose r and w so that no read can be stale. Then crash two replicas, and complete a write and a read.",
    hint: "You need r + w > 5, and neither quorum can be larger than the number of replicas that are left.",
    moral:
      "Only r = w = 3 works: majorities. Larger quorums wait forever for a crashed replica, and smaller ones need not overlap. To survive f crashes, you need 2f + 1 replicas.",
    settings: { n: 5, r: 1, w: 5 },
    unlocks: ["r", "w"],
    coach: ({ names, isUp }, { r, w }) => {
      if (names.filter((_, node) => !isUp(node)).length > 2) return "Too many replicas are down. Undo, or reset.";
      if (Number(r) + Number(w) <= 5) return "With these sizes, a read can be stale.";
      return Math.max(Number(r), Number(w)) > 3
        ? "With these sizes, one operation will wait forever after two crashes."
        : "";
    },
    reached: (snapshot, { r, w }) => Number(r) + Number(w) > 5 && worksAfterCrashes(snapshot),
    solution: {
      settings: { r: 3, w: 3 },
      deeds: [
        { kind: "crash", at: "replica 2", says: "With r = w = 3, two replicas crash." },
        { kind: "crash", at: "replica 4" },
        { ...writes, says: "The three others are a write quorum, and a read quorum too." },
        { kind: "wait", until: "write done" },
        reads,
      ],
    },
  },
  {
    id: "back-in-time",
    title: "Back in time",
    text: "With r = w = 2, make Bob read Tue, and in his next read Mon.",
    hint: "Don't let Alice's write finish. Deliver it to one replica, and drop the other two messages.",
    moral:
      "No rule was broken: overlapping quorums protect only writes that are done. Yet a single copy could never do this. The lesson on linearizability closes the gap.",
    reached: goesBack,
    solution: {
      deeds: [
        { ...writes, says: "Alice's write reaches only replica 1, so it is not done." },
        store("replica 1"),
        { kind: "drop", message: "store", isForAll: true },
        { ...reads, says: "Bob hears from replicas 1 and 2, and gets Tue." },
        { kind: "drop", to: "replica 3" },
        ...asks("replica 1", "replica 2"),
        { ...reads, says: "Then he hears from replicas 2 and 3." },
        ...asks("replica 2", "replica 3"),
      ],
    },
  },
];

export const quorumsPlayground: Playground = {
  caption:
    "Alice writes, Bob reads, and you are the network. Choose n, r and w, and see which choices give stale reads, and which stop working after a crash.",
  settings: [
    { kind: "slider", name: "n", text: "Replicas n", min: 3, max: 5, initial: 3 },
    { kind: "slider", name: "r", text: "Read quorum r", min: 1, max: 5, initial: 2, atMost: "n" },
    { kind: "slider", name: "w", text: "Write quorum w", min: 1, max: 5, initial: 2, atMost: "n" },
  ],
  run: ({ n, r, w }) => runOf(Number(n), Number(r), Number(w)),
  goals,
};
