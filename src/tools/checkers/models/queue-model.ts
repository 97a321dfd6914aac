import { isLinearization, type Monitor, undecided } from "../linearizability/monitors/monitor.ts";
import { queueMonitor } from "../linearizability/monitors/queue-monitor.ts";
import type { QueueInput } from "../specifications/collection-operations.ts";
import { queue } from "../specifications/queue.ts";
import { illegal, type Specification } from "../specifications/specification.ts";
import { type HistoryModel, type Translated, update } from "./history-model.ts";
import { withPendingDrains } from "./pending-drains.ts";
import type { RecordedCall } from "./recorded-call.ts";
import { initialList } from "./register-models.ts";

type Element = string | number;

/** One dequeue of a drain, which is a single call that dequeues until the queue is empty. */
interface Drained {
  readonly kind: "dequeue";
  /** Identifies the drain. */
  readonly drain: number;
  /** The position of this dequeue within the drain, from 0. */
  readonly at: number;
  readonly isLast: boolean;
}

type Input = QueueInput<Element> | Drained;

/** The queue's items, and the number of dequeues that each unfinished drain has done. */
interface Draining {
  readonly items: readonly Element[];
  readonly done: ReadonlyMap<number, number>;
}

type State = readonly Element[] | Draining;

const isDraining = (state: State): state is Draining => !Array.isArray(state);

/** A queue in which the dequeues of a drain happen in order, but may interleave with other operations. */
const drainable = (initial: readonly Element[]): Specification<State, Input, Element | null> => {
  const plain = queue<Element>(initial);
  return {
    ...(plain as unknown as Specification<State, Input, Element | null>),
    step: (state, input, output) => {
      const { items, done } = isDraining(state) ? state : { items: state, done: new Map<number, number>() };
      const after = plain.step(items, input, output);
      if (after === illegal) return illegal;
      if (!("drain" in input)) return isDraining(state) ? { items: after, done } : after;
      if ((done.get(input.drain) ?? 0) !== input.at) return illegal;
      const rest = new Map(done);
      if (input.isLast) rest.delete(input.drain);
      else rest.set(input.drain, input.at + 1);
      return rest.size === 0 ? after : { items: after, done: rest };
    },
    readOnly: (input, output) => !("drain" in input) && (plain.readOnly?.(input, output) ?? false),
    monitor: drainMonitor(initial),
  };
};

const drainOf = (input: Input): number | undefined => ("drain" in input ? input.drain : undefined);

/**
 * Adapts the queue monitor to drains. If the order it finds has a drain's dequeues out of sequence, the general search
 * decides instead.
 */
const drainMonitor = (initial: readonly Element[]): Monitor<Input, Element | null> => {
  const plain = queueMonitor(initial, drainOf);
  const replay: Monitor<Input, Element | null>["replay"] = () => {
    const object = plain.replay();
    const done = new Map<number, number>();
    return {
      next: (input, output) => {
        if ("drain" in input) {
          if ((done.get(input.drain) ?? 0) !== input.at) return false;
          done.set(input.drain, input.at + 1);
        }
        return object.next(input, output);
      },
    };
  };
  return {
    decide: (observed, deadline) => {
      const verdict = plain.decide(observed, deadline);
      return verdict.kind !== "holds" || isLinearization(observed, verdict.order, replay()) ? verdict : undecided;
    },
    replay,
  };
};

const drain = (call: RecordedCall): Translated<Input, Element | null> => {
  const elements = call.operation.outcome === "fail" ? [] : call.list();
  if (elements === undefined) return { input: { kind: "dequeue" }, output: undefined };
  const outputs = [...elements, null];
  const parts = outputs.map((output, at) => ({
    input: { kind: "dequeue", drain: call.operation.invokeOffset, at, isLast: at === elements.length } as const,
    output,
  }));
  return { ...parts[0]!, parts };
};

export const queueModel: HistoryModel<State, Input, Element | null> = {
  name: "queue",
  text: "a first-in-first-out queue: enqueue, dequeue, drain",
  functions: {
    enqueue: (call) => update(call, { kind: "enqueue", value: call.scalar() }),
    dequeue: (call) => ({ input: { kind: "dequeue" }, output: call.element() }),
    drain,
  },
  expanded: (history, initial) => withPendingDrains(history, initialList("queue", initial).length),
  specification: (initial) => drainable(initialList("queue", initial)),
};
