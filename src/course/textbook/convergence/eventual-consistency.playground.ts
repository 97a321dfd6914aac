import { network, stack } from "../../../model/index.ts";
import {
  calls,
  type Deed,
  type Goal,
  heals,
  type LessonProperty,
  type Playground,
  type PlaygroundRun,
  type Request,
} from "../../../tools/lesson-engine/index.ts";
import { type AnyScenario, hueOf, type Snapshot } from "../../../tools/simulator/index.ts";
import { growOnlyCounter } from "./counters.ts";
import { cartPicture, counterPicture, registerPicture, showsText } from "./eventual-consistency.picture.ts";
import { lastWriterWinsRegister } from "./last-writer-wins-register.ts";
import { mergingReplica } from "./merging-replica.setup.ts";
import { observedRemoveSet, type SetUpdate } from "./observed-remove-set.ts";
import { type ReplicatedSpecification, replicatedSet } from "./properties.ts";
import { cities } from "./replicas.picture.ts";
import type { StateBasedType } from "./replicated-data.ts";
import { counterScenario, observedRemoveScenario, replicas } from "./state-based.scenario.ts";

const byMaximum = "maximum of each count";
const byTimestamp = "last writer wins";
const bySum = "sum of each count";
const byUnion = "union of two carts";
const byTombstones = "union, with tombstones";

const numberOfLikes: ReplicatedSpecification = {
  text: "the number of likes",
  fault: (visible, value) => (value === visible.length ? null : `${visible.length}`),
};

const scenarioOf = <State, Update, Value>(
  type: StateBasedType<State, Update, Value>,
  specification = numberOfLikes,
): AnyScenario => ({
  ...counterScenario,
  setup: () => {
    const setup = replicas({ n: cities.length, f: 0, updates: 0, type, make: () => 1 as Update, specification });
    const one = stack(mergingReplica(type), { links: network() });
    return { ...setup, workload: () => [], processes: setup.processes.map((process) => ({ ...process, stack: one })) };
  },
});

const valueAt = (node: number, { events }: Snapshot): unknown =>
  (events.findLast((one) => one.kind === "answer" && one.node === node)?.data as [unknown] | undefined)?.[0];
const shownAt = (node: number, snapshot: Snapshot): number => Number(valueAt(node, snapshot) ?? 0);
const hasMilk = (node: number, snapshot: Snapshot): boolean => String(valueAt(node, snapshot)) === "milk";
const likesIn = ({ events }: Snapshot) => events.filter(({ kind, name }) => kind === "call" && name === "update");
const changesIn = (snapshot: Snapshot) =>
  likesIn(snapshot).map(({ node = 0, data }) => ({ node, ...(data as [SetUpdate<string>])[0] }));

/** Whether each replica got a like before either received a message. */
const wereConcurrent = (snapshot: Snapshot): boolean => {
  const first = snapshot.events.find(({ kind }) => kind === "deliver")?.id ?? Number.POSITIVE_INFINITY;
  return new Set(likesIn(snapshot).flatMap(({ id, node }) => (id < first ? [node] : []))).size === cities.length;
};

/** The buttons of each replica, with one that sends its state. */
const requestsOf = (updatesOf: (at: string, node: number) => readonly Request[]): readonly Request[] => [
  ...cities.flatMap((at, node) => [
    ...updatesOf(at, node),
    { text: `${at} sends`, at, move: calls(`p${node}`, "send", 1 - node) },
  ]),
  { text: "End the partition", at: "Lima", move: heals() },
];

/** Without tombstones, a merge is the union of two carts. */
export const cartScenario = (hasTombstones: boolean): AnyScenario => ({
  ...scenarioOf(observedRemoveSet<string>(hasTombstones ? {} : { removes: () => false }), replicatedSet),
  id: observedRemoveScenario.id,
});

export const staysRemoved: LessonProperty = {
  id: "CRDT1",
  name: "A removal undoes the additions that it has seen",
  violated: "A merge has kept removed milk.",
};

const cartRunOf = (hasTombstones: boolean): PlaygroundRun => ({
  scenario: cartScenario(hasTombstones),
  picture: {
    ...cartPicture(hasTombstones),
    role: (lane, snapshot) => ({ text: showsText(valueAt(lane, snapshot) ?? ""), tone: hueOf(lane + 1) }),
  },
  properties: [staysRemoved, { id: "SEC2", name: "Every replica eventually sees every update" }],
  requests: requestsOf((at, node) => [
    { text: `${at} adds`, at, move: calls(`p${node}`, "update", { kind: "add", value: "milk" }) },
    {
      text: `${at} removes`,
      at,
      move: calls(`p${node}`, "update", { kind: "remove", value: "milk" }),
      whyNot: (snapshot) => (hasMilk(node, snapshot) ? "" : `The cart in ${at} is empty.`),
    },
  ]),
});

const likesRunOf = (merge: string): PlaygroundRun => {
  const isTotal = merge === byTimestamp;
  const counter = growOnlyCounter(merge === bySum ? { merge: (local, remote) => local + remote } : {});
  return {
    scenario: isTotal ? scenarioOf(lastWriterWinsRegister<number>()) : scenarioOf(counter),
    picture: {
      ...(isTotal ? registerPicture : counterPicture),
      role: (lane, snapshot) => ({ text: `shows ${shownAt(lane, snapshot)}`, tone: hueOf(lane + 1) }),
      views: () => [],
    },
    properties: [
      {
        id: "CRDT1",
        name: "Each like counts exactly once",
        violated: isTotal ? "A merge has dropped a like." : "A merge has counted a like twice.",
      },
      { id: "SEC2", name: "Every replica eventually sees every like" },
    ],
    requests: requestsOf((at, node) => [
      { text: `Like in ${at}`, at, move: (now) => calls(`p${node}`, "update", isTotal ? shownAt(node, now) + 1 : 1) },
    ]),
  };
};

const presses = (text: string, says?: string): Deed => ({ kind: "request", text, ...(says !== undefined && { says }) });
const likes = (at: string): Deed => presses(`Like in ${at}`);
const sends = (at: string, says: string): Deed => presses(`${at} sends`, says);
const merged: Deed = { kind: "wait", until: "shows" };
const bothLike: readonly Deed[] = [{ ...likes("Oslo"), says: "Each replica accepts a like alone." }, likes("Lima")];
const thereAndBack: readonly Deed[] = [
  sends("Oslo", "Oslo sends its state, and Lima merges it."),
  merged,
  sends("Lima", "Lima's state includes the like from Oslo, and now travels back."),
  merged,
];

const bothHaveMilk = [presses("Oslo adds"), presses("Oslo sends"), merged];

const coach = (snapshot: Snapshot): string => {
  if (likesIn(snapshot).length === 0) return "Start with a like.";
  return snapshot.events.some(({ kind }) => kind === "send")
    ? ""
    : "Here a replica sends its state only when you press its button.";
};

const goals: readonly Goal[] = [
  {
    id: "converge",
    title: "Converge",
    text: "A partition separates the replicas. Give each a like before any message gets through. Then make both show all likes.",
    hint: "After the two likes, end the partition. Then let each replica send its state.",
    moral:
      "Both replicas answered without waiting, and for a while each lacked a like. One message in each direction is enough to repair that, however many were lost before.",
    opening: [{ kind: "cut off", at: "Oslo" }],
    reached: (snapshot) =>
      wereConcurrent(snapshot) && cities.every((_, node) => shownAt(node, snapshot) === likesIn(snapshot).length),
    coach: (snapshot) =>
      !wereConcurrent(snapshot) && snapshot.events.some(({ kind }) => kind === "deliver")
        ? "A message got through before each replica had a like. Undo, or reset."
        : coach(snapshot),
    solution: { deeds: [...bothLike, presses("End the partition"), ...thereAndBack] },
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
    text: "A rule is changed: a merge adds the received counts to its own, instead of taking the maximum. Make a like count twice.",
    hint: "Make the same like reach a replica twice: duplicate a message, or send the state again.",
    moral:
      "A state repeats likes that the receiver may have already. So a merge must be idempotent: max(1, 1) is 1, but 1 + 1 is not.",
    settings: { merge: bySum },
    breaks: "CRDT1",
    coach,
    solution: {
      deeds: [
        likes("Oslo"),
        sends("Oslo", "Oslo's state arrives twice, and Lima adds it twice."),
        { kind: "duplicate" },
      ],
    },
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
  {
    id: "comes-back",
    title: "It comes back",
    text: "The replicas hold a shopping cart with milk, and a merge takes the union of two carts. Remove the milk from one cart, and make it come back there without adding it.",
    hint: "The other replica still has the milk.",
    moral:
      "A union can't tell “removed” from “not yet added”. So a removal must leave a record in the state, such as a tombstone.",
    settings: { merge: byUnion },
    opening: bothHaveMilk,
    breaks: "CRDT1",
    reached: (snapshot) => {
      const changes = changesIn(snapshot).slice(1);
      return changes.every(({ kind }) => kind === "remove") && changes.some(({ node }) => hasMilk(node, snapshot));
    },
    coach: (snapshot) => {
      if (changesIn(snapshot).findLastIndex(({ kind }) => kind === "add") > 0) return "You added milk. Undo that.";
      return cities.some((_, node) => hasMilk(node, snapshot))
        ? ""
        : "Both carts are empty. Unless an old cart is still on its way, undo or reset.";
    },
    solution: {
      deeds: [presses("Oslo removes"), sends("Lima", "Lima's cart still has milk, and the union keeps it.")],
    },
  },
  {
    id: "add-wins",
    title: "Add wins",
    text: "Each addition gets a tag, and a removal leaves a tombstone for each tag that it has seen. Make a removal your last update, and still end with milk in both carts.",
    hint: "The old milk can't come back. Which addition would the removal not have seen?",
    moral:
      "The removal had not seen the other replica's addition, so that tag has no tombstone. Of two concurrent updates, the addition wins on every replica. This CRDT is called an observed-remove set.",
    settings: { merge: byTombstones },
    opening: bothHaveMilk,
    reached: (snapshot) =>
      changesIn(snapshot).at(-1)?.kind === "remove" && cities.every((_, node) => hasMilk(node, snapshot)),
    solution: {
      deeds: [
        presses("Lima adds", "Lima adds milk again, with a new tag. Oslo removes only the tag that it knows."),
        presses("Oslo removes"),
        sends("Oslo", "The tombstone removes O1, but not L1."),
        merged,
        presses("Lima sends"),
      ],
    },
  },
];

export const eventualConsistencyPlayground: Playground = {
  caption:
    "Update the replicas in Oslo and Lima, and let them send their states. Touch a replica's name to cut it off, or a message to drop or duplicate it. Which ways to merge respect every update?",
  view: "diagram",
  settings: [
    {
      kind: "choice",
      name: "merge",
      text: "How to merge",
      options: [byMaximum, byTimestamp, bySum, byUnion, byTombstones],
    },
  ],
  run: ({ merge }) => ({
    ...(merge === byUnion || merge === byTombstones ? cartRunOf(merge === byTombstones) : likesRunOf(String(merge))),
    bans: [{ verbs: ["crash"], reason: "In this lesson, only the network fails." }],
  }),
  goals,
};
