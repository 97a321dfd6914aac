import type { TraceEvent } from "../../../model/index.ts";
import type { Picture } from "../../../tools/lesson-engine/index.ts";
import { hueOf, type Snapshot, type StateView } from "../../../tools/simulator/index.ts";
import { type Counts, growOnlyCounter } from "./counters.ts";
import type { LastWrite } from "./last-writer-wins-register.ts";
import type { ObservedRemoveState, SetUpdate, Tagged } from "./observed-remove-set.ts";
import { counterViews, registerViews } from "./state-based.views.ts";
import type { Gossip } from "./state-based-replication.ts";

export const cities: readonly string[] = ["Oslo", "Lima"];

const counter = growOnlyCounter();

const countsText = ([first = 0, second = 0]: Counts): string => `${first} | ${second}`;

/** A number of likes, or the items of a cart. */
export const showsText = (value: unknown): string => `shows ${String(value) || "no milk"}`;

const pictureOf = <State, Update = number>(
  legend: string,
  updateText: (update: Update) => string,
  stateText: (state: State) => string,
  views: (snapshot: Snapshot) => readonly StateView[],
): Picture => ({
  lanes: cities,
  legend,
  message: ({ data, node }) => ({ text: stateText((data as Gossip<State>).state), tone: hueOf(node! + 1) }),
  event: ({ kind, name, data, node, cause, id }, before, after) => {
    if (kind === "deliver" && !after.some((one) => one.kind === "answer" && one.cause === id))
      return { text: "nothing new", tone: "plain" };
    if (name !== "update" && name !== "changed") return null;
    const [value] = data as [Update];
    if (kind === "call") return { text: updateText(value), tone: hueOf(node! + 1) };
    const isMerge = before.some((one) => one.id === cause && one.kind === "deliver");
    return isMerge ? { text: showsText(value), tone: hueOf(node! + 1) } : null;
  },
  views: (snapshot) => views({ ...snapshot, names: cities }),
});

/** The counts of a replica before an event: its own updates, merged with the states that it has received. */
const countsBefore = (node: number, events: readonly TraceEvent[]): Counts =>
  events
    .filter((one) => one.node === node)
    .reduce((counts: Counts, { kind, data }) => {
      if (kind === "call") return counter.update(counts, (data as [number])[0], { node, number: 0 });
      return kind === "deliver" ? counter.merge(counts, (data as Gossip<Counts>).state) : counts;
    }, counter.initial);

const lastMerge = ({ events, state }: Snapshot): readonly StateView[] => {
  const at = events.findLastIndex(({ kind }) => kind === "deliver");
  if (at < 0) return [];
  const { node = 0, data } = events[at]!;
  const lines = [
    { text: `its own: ${countsText(countsBefore(node, events.slice(0, at)))}` },
    { text: `received: ${countsText((data as Gossip<Counts>).state)}` },
    { text: `maximum of each: ${countsText(state<{ readonly data: Counts }>(node, "").data)}`, tone: hueOf(node + 1) },
  ];
  return [{ kind: "lines", title: `The last merge, in ${cities[node]}`, lines }];
};

/** Each write is the total that its replica knew, plus one like. */
const lostLikes = ({ events, atFault }: Snapshot): readonly StateView[] => {
  const wrong = events.findLast(({ kind, id }) => kind === "answer" && atFault.has(id));
  if (wrong === undefined) return [];
  const given = events.filter(({ kind }) => kind === "call").length;
  const text = `${given} were given, and both replicas show ${(wrong.data as [number])[0]}.`;
  return [{ kind: "lines", title: "The likes", lines: [{ text, tone: "bad" }] }];
};

export const counterPicture: Picture = pictureOf<Counts>(
  "Each message is the sender's whole state: its count for Oslo | its count for Lima.",
  (amount) => `adds ${amount}`,
  (counts) => `counts ${countsText(counts)}`,
  (snapshot) => [...counterViews(snapshot), ...lastMerge(snapshot)],
);
export const registerPicture: Picture = pictureOf<LastWrite<number>>(
  "Each message is the sender's whole state. A write's timestamp is one more than that of the value it replaces.",
  (total) => `writes total ${total}`,
  ({ value, time }) => `total ${value ?? 0}, timestamp ${time}`,
  (snapshot) => [...registerViews(snapshot), ...lostLikes(snapshot)],
);

type Cart = ObservedRemoveState<string>;

const tagText = ({ tag }: Tagged<string>): string => `${cities[tag.node]![0]}${tag.number}`;
const tagsText = (word: string, all: readonly Tagged<string>[]): readonly string[] =>
  all.length === 0 ? [] : [`${word} ${all.length > 3 ? "… " : ""}${all.slice(-3).map(tagText).join(" ")}`];

/** A cart whose merge ignores the tombstones is drawn without them, and without its tags. */
export const cartPicture = (hasTombstones: boolean): Picture => {
  const itemsOf = ({ entries, tombstones }: Cart): readonly string[] =>
    hasTombstones
      ? [...tagsText("milk", entries), ...tagsText("removed", tombstones)]
      : entries.slice(0, 1).map(({ value }) => value);
  return pictureOf<Cart, SetUpdate<string>>(
    `Each message is the sender's whole cart.${hasTombstones ? " The tag O1 names Oslo's first update, and “removed O1” is its tombstone." : ""}`,
    ({ kind, value }) => `${kind}s ${value}`,
    (cart) => itemsOf(cart).join(", ") || "empty",
    ({ names, state }) => {
      const cellsOf = (node: number) =>
        itemsOf(state<{ readonly data: Cart }>(node, "").data).map((text) => ({ text, tone: hueOf(node + 1) }));
      return [{ kind: "lists", title: "The carts", rows: names.map((name, node) => ({ name, items: cellsOf(node) })) }];
    },
  );
};
