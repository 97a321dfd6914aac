import { describe } from "../../../model/plain/plain.ts";
import type { DeliveryInput } from "../specifications/collection-operations.ts";
import type { Specification } from "../specifications/specification.ts";
import { type HistoryModel, update } from "./history-model.ts";
import { initialList } from "./register-models.ts";

type Elements = readonly (string | number)[];

const specification = (initial: Elements): Specification<Elements, DeliveryInput, Elements> => ({
  name: "queue",
  init: () => initial,
  step: (state) => state,
  describe: (input, output) => {
    if (input.kind === "enqueue") return `enqueue(${describe(input.value)})`;
    if (output === undefined) return input.kind;
    return `${input.kind} → ${output.length === 0 ? "empty" : describe(input.kind === "drain" ? output : output[0])}`;
  },
});

/** A queue that delivers each element once. The specification only formats operations; queue-delivery.ts checks them. */
export const unorderedQueueModel: HistoryModel<Elements, DeliveryInput, Elements> = {
  name: "unordered-queue",
  text: "a queue that delivers each element once, in any order: enqueue, dequeue, drain",
  usual: "delivery",
  functions: {
    enqueue: (call) => update(call, { kind: "enqueue", value: call.scalar() }),
    dequeue: (call) => {
      const element = call.element();
      return {
        input: { kind: "dequeue" },
        output: element === undefined ? undefined : element === null ? [] : [element],
      };
    },
    drain: (call) => ({ input: { kind: "drain" }, output: call.list() }),
  },
  specification: (initial) => specification(initialList("queue", initial)),
};

/** A queue that may also deliver an element again, as in Jepsen's total-queue checker. */
export const totalQueueModel: HistoryModel<Elements, DeliveryInput, Elements> = {
  ...unorderedQueueModel,
  name: "total-queue",
  text: "a queue that delivers each element at least once, in any order: enqueue, dequeue, drain",
};
