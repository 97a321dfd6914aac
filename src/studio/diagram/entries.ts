// The drawn events as sentences: for the outline, the keyboard, the search, and the comparison of runs.
import type { EventId, NodeId } from "../../model/index.ts";
import { symbols } from "../../tools/trace/scene/local-events.ts";
import { eventOfMessage, outcomes, type Scene, traitText } from "../../tools/trace/scene/scene.ts";

/** A drawn event. */
export interface Entry {
  readonly event: EventId;
  readonly node: NodeId;
  readonly at: number;
  /** The event's own virtual time. Events that share a column of the diagram may have different times. */
  readonly timeMs: number;
  readonly text: string;
  /** The row of its message, if it has one. */
  readonly message: number | null;
  /** Whether it is a message that has neither arrived nor been lost. */
  readonly isPending: boolean;
}

const pending = "not delivered";

type Verbs = { readonly [symbol: string]: string };
const verbs: Verbs = { call: " is asked to", answer: " indicates", deliver: " receives its own" };
const programVerbs: Verbs = { ...verbs, call: " calls", answer: ":" };

/** A local event. */
export const pointEntry = ({ points, processes, labels, isOfPrograms }: Scene, row: number): Entry => {
  const node = points.node[row]!;
  const symbol = symbols[points.symbol[row]!];
  const verb = (isOfPrograms ? programVerbs : verbs)[symbol!] ?? ":";
  const label = labels[points.label[row]!];
  const text = `${processes[node]}${symbol === "send" ? ` sends ${label} to itself: ${pending}` : `${verb} ${label}`}`;
  return {
    event: points.event[row]!,
    node,
    at: points.at[row]!,
    timeMs: points.timeMs[row]!,
    text,
    message: null,
    isPending: symbol === "send",
  };
};

/** A message at its receiver, or at its sender if it does not arrive. */
export const messageEntry = ({ messages, processes, labels }: Scene, row: number): Entry => {
  const from = messages.from[row]!;
  const to = messages.to[row]!;
  const outcome = messages.outcome[row];
  const trait = traitText(messages.traits[row]!);
  const what = `${trait === "lie" ? "the lie" : trait} ${labels[messages.label[row]!]}`.trimStart();
  const entry = {
    event: eventOfMessage(messages, row),
    at: messages.endsAt[row]!,
    timeMs: messages.timeMs[row]!,
    message: row,
    isPending: outcome !== outcomes.delivered && outcome !== outcomes.dropped,
  };
  if (outcome === outcomes.delivered)
    return { ...entry, node: to, text: `${processes[to]} receives ${what} from ${processes[from]}` };
  const fate = entry.isPending ? pending : "dropped";
  return { ...entry, node: from, text: `${processes[from]} sends ${what} to ${processes[to]}: ${fate}` };
};

/** All drawn events in the order of the run. */
export const entriesOf = (scene: Scene): readonly Entry[] =>
  [
    ...Array.from({ length: scene.points.count }, (_, row) => pointEntry(scene, row)),
    ...Array.from({ length: scene.messages.count }, (_, row) => messageEntry(scene, row)),
  ].sort((a, b) => a.event - b.event);

/**
 * For each of two runs, the position at which it first differs from the other. A message that is merely late counts as
 * a difference where it arrives, not where it is sent.
 */
export const divergenceOf = (one: Scene, other: Scene): readonly [number, number] => {
  const happened = (scene: Scene): readonly Entry[] => entriesOf(scene).filter(({ isPending }) => !isPending);
  const mine = happened(one);
  const theirs = happened(other);
  const found = mine.findIndex(({ text }, at) => text !== theirs[at]?.text);
  const first = found < 0 ? mine.length : found;
  return [mine[first]?.at ?? one.end, theirs[first]?.at ?? other.end];
};
