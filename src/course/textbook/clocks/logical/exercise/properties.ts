import { describe, type EventId, type NodeId } from "../../../../../model/index.ts";
import { type AnyProperty, type PropertyEvent, property } from "../../../../../tools/checkers/index.ts";

type Vector = readonly number[];

const isVector = (value: unknown, n: number): value is Vector =>
  Array.isArray(value) && value.length === n && [...value].every((entry) => Number.isSafeInteger(entry) && entry >= 0);

const isAtMost = (one: Vector, other: Vector): boolean => one.every((entry, node) => entry <= other[node]!);

/** Names, for use in a sentence, the event that a request causes or that an indication stamps. */
const nameOf = ({ name, args }: PropertyEvent): string => {
  if (name === "deliver") return `the delivery of ${describe(args[1])}`;
  return describe(name === "send" ? args[1] : args[0]);
};

/** An event of the application. */
interface Known {
  /** How many events of each process are in its causal past, including itself. */
  readonly past: Vector;
  stamp: { readonly vector: Vector; readonly event: EventId } | null;
}

type Stamped = Pick<Known, "past"> & NonNullable<Known["stamp"]> & { readonly name: string };

interface Causality {
  /** The past of each process's latest event. */
  readonly latest: Vector[];
  readonly known: Map<string, Known>;
}

/** Follows happened-before from the interface alone. Returns the event that got its vector now, if any. */
const follow = ({ latest, known }: Causality, observed: PropertyEvent): Stamped | undefined => {
  const { kind, name, node, args, event } = observed;
  const eventName = nameOf(observed);
  if (kind === "request" || (kind === "indication" && name === "deliver")) {
    const sent = kind === "request" ? undefined : known.get(describe(args[1]))?.past;
    latest[node] = latest[node]!.map((own, at) => Math.max(own, sent?.[at] ?? 0) + (at === node ? 1 : 0));
    known.set(eventName, { past: latest[node], stamp: null });
  }
  const stamped = known.get(eventName);
  const vector = args.at(-1);
  if (kind !== "indication" || stamped === undefined || !isVector(vector, latest.length)) return undefined;
  stamped.stamp = { vector, event };
  return { name: eventName, past: stamped.past, vector, event };
};

/**
 * A property of every pair of stamped events. `wrong` describes a violation, and is called with both orders of each
 * pair.
 */
const ofPairs = (
  about: Pick<AnyProperty, "id" | "text"> & { readonly name: string },
  wrong: (one: Stamped, other: Stamped) => string | undefined,
): AnyProperty =>
  property<Causality>({
    ...about,
    kind: "safety",
    init: ({ nodes }) => ({ latest: nodes.map(() => nodes.map(() => 0)), known: new Map() }),
    on(s, observed, report) {
      const newest = follow(s, observed);
      if (newest === undefined) return;
      for (const [name, { past, stamp }] of s.known) {
        if (stamp === null || name === newest.name) continue;
        report.premise();
        const earlier = { name, past, ...stamp };
        const clause = wrong(earlier, newest) ?? wrong(newest, earlier);
        if (clause !== undefined) return report.violated(clause, earlier.event, newest.event);
      }
    },
  });

const shown = ({ vector }: Stamped): string => `[${vector.join(", ")}]`;

const clockCondition = ofPairs(
  { id: "V1", name: "Clock condition", text: "If a happened before b, then V(a) < V(b)." },
  (one, other) =>
    isAtMost(one.past, other.past) && (!isAtMost(one.vector, other.vector) || isAtMost(other.vector, one.vector))
      ? `${one.name} happened before ${other.name}, but ${shown(one)} is not less than ${shown(other)}`
      : undefined,
);

const concurrency = ofPairs(
  { id: "V2", name: "Concurrency", text: "If a and b are concurrent, then neither V(a) ≤ V(b) nor V(b) ≤ V(a)." },
  (one, other) =>
    !isAtMost(one.past, other.past) && !isAtMost(other.past, one.past) && isAtMost(one.vector, other.vector)
      ? `${one.name} and ${other.name} are concurrent, but ${shown(one)} is at most ${shown(other)}`
      : undefined,
);

/** An indication that is due. */
interface Obligation {
  readonly node: NodeId;
  /** What that process must do, such as `stamps "a"`. */
  readonly action: string;
  /** The processes that must be correct for it. */
  readonly needs: readonly NodeId[];
}

interface Due {
  readonly n: number;
  /** By the text of the indication. */
  readonly due: Map<string, Obligation>;
}

const stamping = (name: unknown): string => `stamps ${describe(name)}`;
const delivering = (from: unknown, name: unknown): string =>
  `delivers ${describe(name)} from process ${describe(from)}`;
const actionText = (node: NodeId, action: string): string => `process ${node} ${action}`;

const indicationText = ({ name, node, args }: PropertyEvent): string =>
  actionText(node, name === "deliver" ? delivering(args[0], args[1]) : stamping(args[0]));

const noteRequest = ({ due }: Due, { name, node, args }: PropertyEvent): void => {
  const add = (one: Obligation): void => void due.set(actionText(one.node, one.action), one);
  add({ node, action: stamping(args.at(-1)), needs: [node] });
  if (name !== "send") return;
  const to = args[0] as NodeId;
  add({ node: to, action: delivering(node, args[1]), needs: [node, to] });
};

const integrity = property<Due>({
  id: "V3",
  name: "Integrity",
  kind: "safety",
  text: "Only requested events are stamped, and only sent messages are delivered, each at most once. A vector has one integer, at least 0, for each process.",
  init: ({ nodes }) => ({ n: nodes.length, due: new Map() }),
  on(s, observed, report) {
    const { kind, args, event } = observed;
    if (kind === "request") noteRequest(s, observed);
    if (kind !== "indication") return;
    report.premise();
    const text = indicationText(observed);
    const wasDue = s.due.delete(text);
    if (!wasDue) report.violated(`${text} twice, or without a request`, event);
    else if (!isVector(args.at(-1), s.n))
      report.violated(`${text} with ${describe(args.at(-1))}, which is not a list of ${s.n} counters`, event);
  },
});

const progress = property<Due>({
  id: "V4",
  name: "Progress",
  kind: "liveness",
  text: "A correct process stamps each of its events, and delivers each message from a correct process.",
  init: ({ nodes }) => ({ n: nodes.length, due: new Map() }),
  on(s, observed, report) {
    if (observed.kind === "indication") s.due.delete(indicationText(observed));
    if (observed.kind !== "request") return;
    report.premise();
    noteRequest(s, observed);
  },
  pending({ due }, { correct }) {
    const missing = [...due.values()].find(({ needs }) => needs.every((node) => correct.includes(node)));
    return missing === undefined ? null : actionText(missing.node, `never ${missing.action}`);
  },
});

export const vectorClockProperties: readonly AnyProperty[] = [clockCondition, concurrency, integrity, progress];
