import type { TraceEvent } from "../../../model/index.ts";
import { type Picture, withSketch } from "../../../tools/lesson-engine/index.ts";
import { hueOf, type Snapshot, type StateView } from "../../../tools/simulator/index.ts";
import { type Counts, growOnlyCounter } from "./counters.ts";
import type { LastWrite } from "./last-writer-wins-register.ts";
import type { ObservedRemoveState, SetUpdate, Tagged } from "./observed-remove-set.ts";
import { cartSketch, cities, counterSketch, tagText, totalSketch } from "./replicas.picture.ts";
import type { Gossip } from "./state-based-replication.ts";

const counter = growOnlyCounter();

const countsText = ([first = 0, second = 0]: Counts): string => `${first} | ${second}`;

/** A number of likes, or the items of a cart. */
export const showsText = (value: unknown): string => `shows ${String(value) || "no milk"}`;

const pictureOf = <State, Update = number>(
  legend: string,
  updateText: (update: Update) => string,
  stateText: (state: State) => string,
): Picture => ({
  lanes: cities,
  place: () => ({ as: "server" }),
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
  views: () => [],
});

/** The counts of a replica before an event: its own updates, merged with the states that it has received. */
const countsBefore = (node: number, events: readonly TraceEvent[]): Counts =>
  events
    .filter((one) => one.node === node)
    .reduce((counts: Counts, { kind, data }) => {
      if (kind === "call") return counter.update(counts, (data as [number])[0], { node, number: 0 });
      return kind === "deliver" ? counter.merge(counts, (data as Gossip<Counts>).state) : counts;
    }, counter.initial);

const lastMerge = ({ events }: Snapshot): readonly StateView[] => {
  const at = events.findLastIndex(({ kind }) => kind === "deliver");
  if (at < 0) return [];
  const { node = 0, data } = events[at]!;
  const own = countsBefore(node, events.slice(0, at));
  const received = (data as Gossip<Counts>).state;
  const lines = cities.map((city, of) => {
    const counts = [own[of] ?? 0, received[of] ?? 0];
    return { text: `likes in ${city}: max(${counts.join(", ")}) = ${Math.max(...counts)}`, tone: hueOf(of + 1) };
  });
  return [{ kind: "lines", title: `${cities[node]}'s last merge: max(own, received)`, lines }];
};

export const counterPicture: Picture = withSketch(
  {
    ...pictureOf<Counts>(
      "Each message is the sender's whole state: its count for Oslo | its count for Lima.",
      (amount) => `adds ${amount}`,
      (counts) => `counts ${countsText(counts)}`,
    ),
    views: lastMerge,
  },
  counterSketch,
);

export const registerPicture: Picture = withSketch(
  pictureOf<LastWrite<number>>(
    "Each message is the sender's whole state. A write's timestamp is one more than that of the value it replaces.",
    (total) => `writes total ${total}`,
    ({ value, time }) => `total ${value ?? 0}, timestamp ${time}`,
  ),
  totalSketch,
);

type Cart = ObservedRemoveState<string>;

const tagsText = (word: string, all: readonly Tagged<string>[]): readonly string[] =>
  all.length === 0 ? [] : [`${word} ${all.length > 3 ? "… " : ""}${all.slice(-3).map(tagText).join(" ")}`];

/** A cart whose merge ignores the tombstones is drawn without them, and without its tags. */
export const cartPicture = (hasTombstones: boolean): Picture => {
  const itemsOf = ({ entries, tombstones }: Cart): readonly string[] =>
    hasTombstones
      ? [...tagsText("milk", entries), ...tagsText("removed", tombstones)]
      : entries.slice(0, 1).map(({ value }) => value);
  const picture = pictureOf<Cart, SetUpdate<string>>(
    `Each message is the sender's whole cart.${hasTombstones ? " The tag O1 names Oslo's first update, and “removed O1” is its tombstone." : ""}`,
    ({ kind, value }) => `${kind}s ${value}`,
    (cart) => itemsOf(cart).join(", ") || "empty",
  );
  return withSketch(picture, cartSketch(hasTombstones));
};
