import { describe } from "../../../model/plain/plain.ts";
import { queueMonitor } from "../linearizability/monitors/queue-monitor.ts";
import type { QueueInput } from "./collection-operations.ts";
import { type Applied, type Specification, specificationOf } from "./specification.ts";

const apply = <V>(state: readonly V[], input: QueueInput<V>): Applied<readonly V[], V | null> => {
  if (input.kind === "enqueue") return { state: [...state, input.value], output: undefined };
  const head = state[0];
  return head === undefined ? { state, output: null } : { state: state.slice(1), output: head };
};

/**
 * An unbounded FIFO queue (Herlihy and Wing 1990, section 2.1). A dequeue returns the oldest value, or null if the
 * queue is empty. An enqueue returns nothing.
 */
export const queue = <V extends string | number | boolean>(
  initial: readonly V[] = [],
): Specification<readonly V[], QueueInput<V>, V | null> =>
  specificationOf<readonly V[], QueueInput<V>, V | null>({
    name: "queue",
    init: () => initial,
    apply,
    readOnly: (input, output) => input.kind === "dequeue" && output === null,
    monitor: queueMonitor(initial),
    describe: (input, output) => {
      if (input.kind === "enqueue") return `enqueue(${describe(input.value)})`;
      return output === undefined ? "dequeue" : `dequeue → ${output === null ? "empty" : describe(output)}`;
    },
  });
