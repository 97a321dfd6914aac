import {
  calls,
  type Deed,
  type Goal,
  type Playground,
  type PlaygroundRun,
} from "../../../tools/lesson-engine/index.ts";
import type { AnyScenario, Cell, Snapshot } from "../../../tools/simulator/index.ts";
import { atomicRegisterStack, oneWriterRegisterScenario } from "./atomic-register.scenario.ts";
import { people } from "./linearization-points.picture.ts";
import { registerEvent, writeBackMessage } from "./register.picture.ts";
import { copyCell, intervalsView, linearizationPoints, operationCell, operationsOf } from "./register.views.ts";

const places = ["park", "cafe", "zoo", "pool", "gym", "pier"];

/** The lesson's register, in which a question can be sent again after a loss. */
const scenario: AnyScenario = {
  ...oneWriterRegisterScenario,
  setup: (values, model, rules) => {
    const setup = oneWriterRegisterScenario.setup(values, model, rules);
    const stack = atomicRegisterStack(
      { consults: () => false, keepsOnDisk: () => false, ...(rules as object) },
      { repeatMs: 100 },
    );
    return { ...setup, processes: setup.processes.map((process) => ({ ...process, stack })) };
  },
};

const ofKind = (snapshot: Snapshot, kind: "read" | "write") =>
  operationsOf(snapshot).filter(({ input }) => input.kind === kind);

/** The finished reads, each with the version that it returned, counted from 0. */
const readsOf = (snapshot: Snapshot) =>
  ofKind(snapshot, "read").flatMap(({ output, invokedAt, returnedAt }) =>
    returnedAt === undefined ? [] : { version: places.indexOf(output!), invokedAt, returnedAt },
  );

/** Colours a lane from a call to its return. */
export const pendingOperation = (lane: number, snapshot: Snapshot): Cell | null => {
  const pending = operationsOf(snapshot).find(({ node, returnedAt }) => node === lane && returnedAt === undefined);
  if (pending === undefined) return null;
  const { input } = pending;
  return input.kind === "read"
    ? { text: "reading", tone: "amber" }
    : { ...operationCell(pending, snapshot), text: `writing ${input.value}` };
};

const faceOf = (lane: number, snapshot: Snapshot): Cell => ({ detail: "", ...copyCell(lane, snapshot, "v") });

const writes: Deed = { kind: "request", at: "Alice" };

const run: PlaygroundRun = {
  scenario,
  picture: {
    lanes: people,
    place: () => ({ as: "phone" }),
    legend: "Everyone keeps a copy, and each phase of an operation needs two: its own and one more. “v2” is version 2.",
    role: pendingOperation,
    message: writeBackMessage,
    event: registerEvent,
    views: (snapshot) => {
      const operations = operationsOf(snapshot);
      const wrong = operations.slice(1).filter(({ events: [call] }) => snapshot.atFault.has(call!.id));
      return [intervalsView({ ...snapshot, names: people }, operations, linearizationPoints(operations), wrong)];
    },
  },
  face: faceOf,
  requests: [
    {
      text: "Alice writes",
      at: "Alice",
      move: (snapshot) => calls("writer", "write", places[ofKind(snapshot, "write").length]),
      whyNot: (snapshot) =>
        ofKind(snapshot, "write").length < places.length ? "" : "Alice has run out of places. Reset the run.",
    },
    ...["Bob", "Carol"].map((at, reader) => ({ text: `${at} reads`, at, move: calls(`p${reader + 1}`, "read") })),
  ],
  timers: ["impose.repeat", "consult.repeat"].map((name) => ({ name, text: "Send again", isManual: true })),
  opening: [writes, { kind: "wait", until: 40 }],
};

const reachesOne: readonly Deed[] = [
  { ...writes, says: "Alice's write of cafe reaches only her own copy, so it stays open." },
  { kind: "drop", message: "store", isForAll: true },
];
const readsWithout = (reader: string, other: string, says: string): readonly Deed[] => [
  { kind: "request", at: reader, says },
  { kind: "drop", message: "value?", from: reader, to: other },
];
const returns: Deed = { kind: "wait", until: "gets" };
const newThenOther: readonly Deed[] = [
  ...reachesOne,
  ...readsWithout("Bob", "Carol", "Bob hears from Alice, and finds cafe."),
  returns,
  ...readsWithout("Carol", "Alice", "After Bob has returned, Carol hears only from him."),
  returns,
];

const coach = (snapshot: Snapshot): string => {
  const all = ofKind(snapshot, "write");
  if (all.length === 1) return "Start with “Alice writes”. Then touch her messages to drop them or hold them back.";
  return all.at(-1)!.returnedAt === undefined
    ? ""
    : "Alice's write is done, so every read that starts now returns it. Let her write again, and keep that write open.";
};

const goals: readonly Goal[] = [
  {
    id: "old-value",
    title: "Old, but allowed",
    text: "Let Alice start a write. Then start a read, and make it return the value from before that write.",
    hint: "Drop or hold back Alice's messages, so that her write stays open. Then let Bob read, and keep his question from reaching her.",
    moral:
      "The read began while the write was still open, so its dot can come before the write's. Linearizability fixes the order of two operations only if one ends before the other begins.",
    coach: (snapshot) =>
      coach(snapshot) ||
      (readsOf(snapshot).length > 0
        ? "A read that hears from Alice finds her own new copy. Keep its question from her."
        : ""),
    reached: (snapshot) => {
      const all = ofKind(snapshot, "write");
      return readsOf(snapshot).some(({ version, invokedAt }) => (all[version + 1]?.invokedAt ?? invokedAt) < invokedAt);
    },
    solution: { deeds: [...reachesOne, ...readsWithout("Bob", "Alice", "Bob hears only from Carol.")] },
  },
  {
    id: "back-in-time",
    title: "Back in time",
    text: "Readers return what they find, and write nothing back. Make one read return a new value. After it has returned, start another read that returns an older value.",
    hint: "Let Alice's write reach only her own copy. The first reader must hear from Alice, and the second reader must not.",
    moral:
      "The first read puts the write's dot in the past, and the second read needs it in the future. Overlapping quorums protect only a write that is done.",
    settings: { writesBack: false },
    breaks: "LIN",
    coach,
    solution: { deeds: newThenOther },
  },
  {
    id: "write-back",
    title: "With the write-back",
    text: "The write-back is on. Make one read return a new value. After it has returned, start another read that returns an older value.",
    hint: "When the first read returns, how many copies have its value? How many must the second reader see?",
    moral:
      "A read returns only when two copies have its value or a newer one. Every later read sees two of the three, so it meets one of them.",
    breaks: "LIN",
    isImpossible: true,
    coach,
    solution: { deeds: newThenOther },
  },
  {
    id: "last-but-older",
    title: "Last, but older",
    text: "The write-back is still on. Make one read return a new value, and another read return an older value even later.",
    hint: "The goal does not say when the second read starts. Let it collect its answers early, and then hold it up.",
    moral:
      "The two reads overlap, so the slow one can have its dot before the write. What counts is the whole bar, not the order in which the results arrive.",
    reached: (snapshot) => {
      const reads = readsOf(snapshot);
      return reads.some((old) => reads.some((one) => one.version > old.version && one.returnedAt < old.returnedAt));
    },
    solution: {
      deeds: [
        { kind: "request", at: "Carol", says: "Carol finds park, but her write-back is held up." },
        { kind: "hold", message: "write back", isForAll: true },
        { ...writes, says: "Meanwhile Alice writes cafe, and Bob reads it." },
        { kind: "wait", until: "write done" },
        { kind: "request", at: "Bob" },
        returns,
        { kind: "release", from: "Carol", isForAll: true, says: "Only now does Carol return, with park." },
      ],
    },
  },
];

export const linearizabilityPlayground: Playground = {
  caption:
    "Alice writes, Bob and Carol read, and their three copies run ABD. You are the network. The chart draws each operation as a bar, and places the dots for as long as any fit.",
  settings: [{ kind: "rule", name: "writesBack", text: "Readers write back", bug: "no-write-back" }],
  run: () => run,
  goals,
};
