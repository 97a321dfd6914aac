import { type Bound, network, stack } from "../../../../model/index.ts";
import { properties } from "../../../../tools/checkers/index.ts";
import {
  calls,
  type Deed,
  type Goal,
  type Playground,
  type PlaygroundRun,
} from "../../../../tools/lesson-engine/index.ts";
import type { AnyScenario, Snapshot } from "../../../../tools/simulator/index.ts";
import { people } from "../../clocks/logical/stamped-events.setup.ts";
import { processes } from "../broadcasting.setup.ts";
import { type Broadcast, bestEffortBroadcast } from "../index.ts";
import { causalOrder, fifoOrder } from "../properties.ts";
import {
  causalPicture,
  causesFirst,
  chatMessage,
  fifoPicture,
  senderOrder,
  unorderedPicture,
} from "./causal.picture.ts";
import { fifoScenario } from "./fifo.scenario.ts";
import { fifoBroadcast } from "./fifo-broadcast.ts";
import { messageTone } from "./hold-back.views.ts";
import { waitingCausalBroadcast } from "./waiting-causal-broadcast.ts";

const carol = 2;

/** If no message is lost, this broadcast is reliable without the forwarded copies that would crowd the picture. */
export const direct = <M>(): Bound<Broadcast<M>> => stack(bestEffortBroadcast<M>(), { links: network() });

const groupOf = (order: string) => {
  if (order === "FIFO") return processes(3, stack(fifoBroadcast<string>(), { reliable: direct() }));
  if (order === "causal") return processes(3, stack(waitingCausalBroadcast<string>(), { reliable: direct() }));
  return processes(3, direct<string>());
};

const scenarioOf = (order: string): AnyScenario => ({
  ...fifoScenario,
  setup: () => ({
    processes: groupOf(order),
    workload: () => [],
    properties: properties(fifoOrder(senderOrder.id), causalOrder(causesFirst.id)),
  }),
});

const deliveredAt = ({ events }: Snapshot, node: number): readonly string[] =>
  events.flatMap((one) => (one.kind === "answer" && one.node === node ? (one.data as [number, string])[1] : []));

const heldAt = ({ state }: Snapshot, node: number): readonly { readonly origin: number }[] =>
  state<{ readonly pending?: readonly { readonly origin: number }[] }>(node, "").pending ?? [];

const runOf = (order: string): PlaygroundRun => ({
  scenario: scenarioOf(order),
  picture: {
    ...({ causal: causalPicture, FIFO: fifoPicture }[order] ?? unorderedPicture),
    legend: `B2 is Bob's second message. A sender delivers its own message at once.${order === "causal" ? " A vector says how many messages of [Alice, Bob, Carol] must be delivered first." : ""}`,
    // Many messages can be on their way at once, and a phone has room only for short labels.
    message: chatMessage({ drawsRelays: false, isShort: true }),
  },
  properties: [senderOrder, causesFirst],
  requests: people.map((at, node) => ({
    text: `${at} writes`,
    at,
    move: ({ events }) =>
      calls(
        `p${node}`,
        "broadcast",
        `${at[0]}${events.filter((one) => one.kind === "call" && one.node === node).length + 1}`,
      ),
  })),
  bans: [{ verbs: ["crash"], reason: "This lesson is about the order of messages, so no phone crashes." }],
  delayMs: () => 7,
  msPerSecond: 3,
  face: (lane, snapshot) => {
    const { length } = heldAt(snapshot, lane);
    return length === 0 ? null : { text: `${length}`, detail: "held", tone: "amber" };
  },
  strip: (lane, snapshot) =>
    deliveredAt(snapshot, lane).map((text) => ({ text, tone: messageTone(snapshot.events, text) })),
});

const writes = (at: string, says: string): Deed => ({ kind: "request", at, says });
const slowToCarol: Deed = { kind: "hold", to: "Carol" };

const replyOvertakes: readonly Deed[] = [
  writes("Alice", "Alice asks a question, and her copy for Carol is slow."),
  slowToCarol,
  { kind: "wait", until: "deliver A1" },
  writes("Bob", "Bob has read the question, and replies."),
];

const disagree = (snapshot: Snapshot): boolean => {
  const lists = people.map((_, node) => deliveredAt(snapshot, node));
  const shared = (one: readonly string[], other: readonly string[]): string =>
    one.filter((text) => other.includes(text)).join();
  return lists.some((one) => lists.some((other) => shared(one, other) !== shared(other, one)));
};

const goals: readonly Goal[] = [
  {
    id: "overtake",
    title: "Overtake",
    text: "Without FIFO broadcast, the phones show each message as soon as it arrives. Make one of them show two messages of the same sender in the wrong order.",
    hint: "Let Bob write, touch his message to Carol, and hold it back. Then let him write again.",
    moral: "The network does not keep messages in order. FIFO broadcast repairs that with sequence numbers.",
    settings: { order: "none" },
    breaks: "FRB5",
    solution: {
      deeds: [
        writes("Bob", "Bob's first message to Carol is slow."),
        slowToCarol,
        writes("Bob", "His second overtakes it."),
      ],
    },
  },
  {
    id: "reply-first",
    title: "The reply comes first",
    text: "The phones use FIFO broadcast. Make one of them show a message before another message that its sender had already read.",
    hint: "Let Alice write, and hold back her copy for Carol. Bob must deliver the message before he writes.",
    moral: "The two messages have different senders, so their sequence numbers say nothing about each other.",
    settings: { order: "FIFO" },
    breaks: "CRB5",
    solution: { deeds: replyOvertakes },
  },
  {
    id: "causal",
    title: "Again, with causal order",
    text: "The phones use causal broadcast. Make one of them show a message before another that its sender had already read.",
    hint: "Repeat what worked before, and watch Carol's hold-back queue.",
    moral:
      "The reply carries the counts of all that its sender had delivered. You can decide when it is received, but it is delivered only after its causes.",
    settings: { order: "causal" },
    breaks: "CRB5",
    isImpossible: true,
    solution: {
      deeds: [
        ...replyOvertakes,
        { kind: "wait", until: "hold back" },
        { kind: "release", to: "Carol", says: "The reply waits in Carol's queue until the question arrives." },
        { kind: "wait", until: "deliver A1" },
      ],
    },
  },
  {
    id: "disagree",
    title: "Two different chats",
    text: "With causal broadcast, make two phones show the same two messages in opposite orders.",
    hint: "Causal order says nothing about two messages whose senders had not seen each other's message.",
    moral:
      "The two messages are concurrent, so both orders are allowed. One order for all needs total order broadcast.",
    settings: { order: "causal" },
    reached: disagree,
    solution: {
      deeds: [
        writes("Alice", "Alice and Carol write at the same time. Each sees her own message first."),
        { kind: "request", at: "Carol" },
      ],
    },
  },
  {
    id: "chain",
    title: "One blocks three",
    text: "With causal broadcast, make Carol's hold-back queue contain three messages at once, from both Alice and Bob.",
    hint: "Hold back one early message to Carol, and let Alice and Bob go on chatting.",
    moral:
      "One slow message holds up everything that may depend on it, from any sender. Causal order is paid for with waiting.",
    settings: { order: "causal" },
    reached: (snapshot) => {
      const held = heldAt(snapshot, carol);
      return held.length >= 3 && new Set(held.map(({ origin }) => origin)).size === 2;
    },
    solution: {
      deeds: [
        ...replyOvertakes,
        { kind: "wait", until: "hold back" },
        writes("Alice", "Each further message depends on the question too."),
        { kind: "wait", until: "hold back A2" },
        { kind: "request", at: "Bob" },
      ],
    },
  },
];

export const causalPlayground: Playground = {
  caption:
    "You are the network of a group chat. Let the three write, hold messages back, and see which order each kind of broadcast keeps.",
  view: "diagram",
  settings: [{ kind: "choice", name: "order", text: "Delivery order", options: ["causal", "FIFO", "none"] }],
  run: ({ order }) => runOf(`${order}`),
  goals,
};
