import { describe, type EventId, type NodeId } from "../../../model/index.ts";
import { equalContent } from "../../../tools/checkers/content-equality.ts";
import { type AnyProperty, property } from "../../../tools/checkers/properties/property.ts";

/** The updates of one process that a replica has seen: the first `upTo`, and the numbers in `beyond`. */
interface SeenOf {
  readonly upTo: number;
  readonly beyond: readonly number[];
}

type Seen = readonly SeenOf[];

const includes = (seen: Seen, node: NodeId, number: number): boolean => {
  const own = seen[node];
  return own !== undefined && (number <= own.upTo || own.beyond.includes(number));
};

const nameOf = (node: NodeId, number: number): string => `update ${number} of process ${node}`;

/** The update numbers of one process in `seen`. */
const numbersOf = ({ upTo, beyond }: SeenOf): readonly number[] => [
  ...Array.from({ length: upTo }, (_, at) => at + 1),
  ...beyond,
];

/**
 * Strong convergence: replicas that have seen the same updates show the same value (SEC1), in whatever order they
 * received them. Reads `changed(value, seen)`. Shapiro, Preguiça, Baquero, Zawirski 2011, definition 2.2.
 */
export const strongConvergence = (id = "SEC1"): AnyProperty =>
  property<Map<string, { readonly node: NodeId; readonly value: unknown; readonly event: EventId }>>({
    id,
    kind: "safety",
    text: "Replicas that have seen the same updates show the same value.",
    init: () => new Map(),
    on(s, { kind, node, event, name, args }, report) {
      if (kind !== "indication" || name !== "changed") return;
      const seen = describe(args[1], 100_000);
      const first = s.get(seen);
      if (first === undefined) s.set(seen, { node, value: args[0], event });
      else {
        if (first.node !== node) report.premise();
        if (equalContent(first.value, args[0])) return;
        report.violated(
          `having seen the same updates, process ${first.node} shows ${describe(first.value)} and process ${node} shows ${describe(args[0])}`,
          first.event,
          event,
        );
      }
    },
  });

/**
 * Eventual delivery: an update seen by one correct replica is eventually seen by all correct replicas, and each replica
 * sees its own updates (SEC2). Reads `update` and `changed(value, seen)`. Shapiro, Preguiça, Baquero, Zawirski 2011,
 * definition 2.1.
 */
export const eventualDelivery = (id = "SEC2"): AnyProperty =>
  property<{ readonly seen: Map<NodeId, Seen>; readonly asked: Map<NodeId, EventId> }>({
    id,
    kind: "liveness",
    text: "An update that a correct replica has seen is eventually seen by every correct replica.",
    init: () => ({ seen: new Map(), asked: new Map() }),
    on(s, { kind, node, event, name, args }, report) {
      if (kind === "request" && name === "update") {
        report.premise();
        s.asked.set(node, event);
      } else if (kind === "indication" && name === "changed") {
        s.asked.delete(node);
        s.seen.set(node, args[1] as Seen);
      } else if (kind === "crash") s.asked.delete(node);
    },
    pending(s, { correct }) {
      for (const node of correct) {
        const asked = s.asked.get(node);
        if (asked !== undefined) return `process ${node} never shows the update of event ${asked}`;
        const missing = missingAt(
          s.seen.get(node) ?? [],
          correct.map((other) => s.seen.get(other) ?? []),
        );
        if (missing !== null) return `process ${node} never sees ${missing}, which a correct process has seen`;
      }
      return null;
    },
  });

const missingAt = (seen: Seen, others: readonly Seen[]): string | null => {
  for (const other of others) {
    for (const [maker, made] of other.entries()) {
      const number = numbersOf(made).find((one) => !includes(seen, maker, one));
      if (number !== undefined) return nameOf(maker, number);
    }
  }
  return null;
};

/** An update seen by a replica, with the updates that its author had seen at that time. */
export interface VisibleUpdate {
  readonly update: unknown;
  /** Whether its author had seen another update at that time. */
  readonly saw: (other: VisibleUpdate) => boolean;
}

/** The specification of a replicated data type: the allowed values, given the updates that a replica has seen. */
export interface ReplicatedSpecification {
  /** Describes the value: "the sum of all additions". */
  readonly text: string;
  /** Null if the value is allowed, otherwise a description of the correct one. */
  readonly fault: (visible: readonly VisibleUpdate[], value: unknown) => string | null;
}

interface Made {
  readonly update: unknown;
  readonly node: NodeId;
  readonly number: number;
  readonly sawBefore: Seen;
}

/**
 * Specification: a replica shows a value that its data type allows, given the updates that it has seen and those that
 * their authors had seen (CRDT1). Convergence alone would allow all replicas to forget everything. Only for processes
 * that don't recover.
 *
 * Burckhardt, Gotsman, Yang, Zawirski 2014, Replicated Data Types: Specification, Verification, Optimality.
 */
export const replicatedValue = (specification: ReplicatedSpecification, id = "CRDT1"): AnyProperty =>
  property<{ readonly asked: Map<NodeId, unknown[]>; readonly made: Made[]; readonly seen: Map<NodeId, Seen> }>({
    id,
    kind: "safety",
    text: `Based on the updates that it has seen, a replica shows ${specification.text}.`,
    init: () => ({ asked: new Map(), made: [], seen: new Map() }),
    on(s, { kind, node, event, name, args }, report) {
      if (kind === "request" && name === "update") s.asked.set(node, [...(s.asked.get(node) ?? []), args[0]]);
      if (kind !== "indication" || name !== "changed") return;
      const seen = args[1] as Seen;
      const before = s.seen.get(node) ?? [];
      s.seen.set(node, seen);
      const number = seen[node]?.upTo ?? 0;
      // When a replica first shows one of its own updates, its previous `seen` is what it had seen when it made that
      // update.
      if (number > (before[node]?.upTo ?? 0)) {
        const asked = s.asked.get(node) ?? [];
        // If the network forges messages, a replica may report updates that were never requested.
        if (number > asked.length)
          return report.violated(`process ${node} has seen ${nameOf(node, number)}, which was never requested`, event);
        s.made.push({ update: asked[number - 1], node, number, sawBefore: before });
      }
      const visible = s.made
        .filter((made) => includes(seen, made.node, made.number))
        .map((made) => ({
          made,
          update: made.update,
          saw: (other: VisibleUpdate): boolean => {
            const { made: its } = other as VisibleUpdate & { readonly made: Made };
            return includes(made.sawBefore, its.node, its.number);
          },
        }));
      if (visible.length > 1) report.premise();
      const fault = specification.fault(visible, args[0]);
      if (fault !== null) report.violated(`process ${node} shows ${describe(args[0])}, but ${fault}`, event);
    },
  });

/** A counter: the sum of all amounts. */
export const replicatedCounter: ReplicatedSpecification = {
  text: "the sum of the amounts",
  fault: (visible, value) => {
    const sum = visible.reduce((total, { update }) => total + (update as number), 0);
    return value === sum ? null : `the amounts that it has seen sum to ${sum}`;
  },
};

/** Whether the author of another visible write had seen this one. */
export const isOverwritten = (write: VisibleUpdate, visible: readonly VisibleUpdate[]): boolean =>
  visible.some((other) => other !== write && other.saw(write));

/** A register: one of the values that no later update has overwritten. */
export const replicatedRegister: ReplicatedSpecification = {
  text: "a value that no causally later write has overwritten",
  fault: (visible, value) => {
    const allowed = visible.filter((write) => !isOverwritten(write, visible)).map(({ update }) => update);
    return allowed.some((one) => equalContent(one, value))
      ? null
      : `the values that were not overwritten are ${describe(allowed)}`;
  },
};

/**
 * A multi-value register, which loses no write: it shows every value that no later update has overwritten. It may show
 * a single value without a list.
 */
export const replicatedMultiValueRegister: ReplicatedSpecification = {
  text: "every value that no causally later write has overwritten",
  fault: (visible, value) => {
    const due = visible.filter((write) => !isOverwritten(write, visible)).map(({ update }) => update);
    const shown: readonly unknown[] = Array.isArray(value) ? value : [value];
    const lost = due.find((one) => !shown.some((other) => equalContent(one, other)));
    return lost === undefined ? null : `no write overwrote ${describe(lost)}`;
  },
};

interface SetRequest {
  readonly kind: "add" | "remove";
  readonly value: unknown;
}

/** A set: it contains an element if some addition of that element was not seen by any remove of it. */
export const replicatedSet: ReplicatedSpecification = {
  text: "the elements with an addition that no remove has seen",
  fault: (visible, value) => {
    const shown = value as readonly unknown[];
    const requestOf = ({ update }: VisibleUpdate): SetRequest => update as SetRequest;
    const due = visible.filter(
      (addition) =>
        requestOf(addition).kind === "add" &&
        !visible.some(
          (other) =>
            requestOf(other).kind === "remove" &&
            equalContent(requestOf(other).value, requestOf(addition).value) &&
            other.saw(addition),
        ),
    );
    const elements = new Set(due.map((addition) => requestOf(addition).value));
    const lost = [...elements].find((element) => !shown.includes(element));
    if (lost !== undefined) return `no remove has seen the addition of ${describe(lost)}`;
    const back = shown.find((element) => !elements.has(element));
    return back === undefined ? null : `every addition of ${describe(back)} was seen by a remove`;
  },
};
