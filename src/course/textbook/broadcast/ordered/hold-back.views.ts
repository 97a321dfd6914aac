import type { NodeId, TraceEvent } from "../../../../model/index.ts";
import { type Cell, hueOf, type Snapshot, type StateView, type Tone } from "../../../../tools/simulator/index.ts";
import type { Sequenced } from "./fifo-broadcast.ts";
import type { Stamped } from "./waiting-causal-broadcast.ts";

const itemsMax = 6;

/** The colour of a message, chosen by its position among all broadcasts. */
export const messageTone = (events: readonly TraceEvent[], message: unknown): Tone =>
  hueOf(events.filter(({ kind }) => kind === "call").findIndex(({ data }) => (data as unknown[])[0] === message) + 1);

/** The latest items of a list that grows with the run. */
export const latest = (items: readonly Cell[]): readonly Cell[] =>
  items.length > itemsMax ? [{ text: "…" }, ...items.slice(-itemsMax)] : items;

const deliveredView = ({ names, events, atFault }: Snapshot): StateView => ({
  kind: "lists",
  title: "Delivered, from left to right",
  rows: names.map((name, node) => ({
    name,
    items: latest(
      events
        .filter((event) => event.kind === "answer" && event.node === node)
        .map(({ id, data }) => {
          const [, text] = data as [NodeId, string];
          return { text, tone: atFault.has(id) ? "bad" : messageTone(events, text) };
        }),
    ),
  })),
});

/**
 * A message in a hold-back queue. `origin` and `number` identify the first message that it waits for; numbers count
 * from 1.
 */
interface Held {
  readonly message: string;
  readonly origin: NodeId;
  readonly number: number;
}

const queuesView = ({ names, events }: Snapshot, heldAt: (node: NodeId) => readonly Held[]): StateView => ({
  kind: "lists",
  title: "Hold-back queues",
  rows: names.map((name, node) => ({
    name,
    items: latest(
      heldAt(node).map(({ message, origin, number }) => ({
        text: `${message} waits for ${names[origin]}'s #${number}`,
        tone: messageTone(events, message),
      })),
    ),
  })),
});

interface FifoState {
  readonly next: readonly number[];
  readonly pending: readonly { readonly origin: NodeId; readonly sequenced: Sequenced<string> }[];
}

/** What each process of a FIFO broadcast has delivered, and what it holds back. */
export const fifoViews = (snapshot: Snapshot): readonly StateView[] => [
  deliveredView(snapshot),
  queuesView(snapshot, (node) => {
    const { next = [], pending = [] } = snapshot.state<FifoState | undefined>(node, "") ?? {};
    return pending.map(({ origin, sequenced }) => ({ message: sequenced.message, origin, number: next[origin]! + 1 }));
  }),
];

interface CausalState {
  readonly delivered: readonly number[];
  readonly pending: readonly { readonly stamped: Stamped<string> }[];
}

/** What each process of a causal broadcast has delivered and holds back, and its vector. */
export const causalViews = (snapshot: Snapshot): readonly StateView[] => {
  const { names } = snapshot;
  const stateOf = (node: NodeId): CausalState =>
    snapshot.state<CausalState | undefined>(node, "") ?? { delivered: names.map(() => 0), pending: [] };
  const vectors = names.map((_, node) => ({ text: `[${stateOf(node).delivered.join(",")}]` }));
  return [
    deliveredView(snapshot),
    queuesView(snapshot, (node) => {
      const { delivered, pending } = stateOf(node);
      return pending.map(({ stamped: { past, body } }) => {
        const origin = Math.max(
          0,
          past.findIndex((count, other) => count > delivered[other]!),
        );
        return { message: body, origin, number: delivered[origin]! + 1 };
      });
    }),
    {
      kind: "table",
      title: `Delivered from [${names.join(", ")}]`,
      columns: names.map((name) => `at ${name}`),
      rows: [{ name: "counts", cells: vectors }],
    },
  ];
};
