import type { Shape } from "../reply-shapes.ts";
import { ActiveKeys } from "./active-keys.ts";
import type { MakeWorkload } from "./workload.ts";

type Step = readonly [f: string, key: number, value: number | null];

const completed = (steps: readonly Step[], readsLists: boolean): Shape => ({
  text: `the operations of the request, with ${readsLists ? "a list or null" : "a value"} in each read`,
  fits: (value) =>
    Array.isArray(value) &&
    value.length === steps.length &&
    steps.every(([f, key, written], at) => {
      const step: unknown = value[at];
      if (!Array.isArray(step) || step.length !== 3 || step[0] !== f || step[1] !== key) return false;
      return f === "r" ? !readsLists || step[2] === null || Array.isArray(step[2]) : step[2] === written;
    }),
});

/** Transactions of reads and of one kind of write. */
export const transactions =
  (write: "append" | "w"): MakeWorkload =>
  (settings, draws) => {
    const keys = new ActiveKeys(settings, draws);
    const step = (): Step => (draws.chance(1 / 2) ? ["r", keys.read(), null] : [write, ...keys.write()]);
    return {
      next: () => {
        const txn = Array.from({ length: 1 + draws.below(settings.transactionLengthMax) }, step);
        const request = { body: { type: "txn", txn }, reply: { txn: completed(txn, write === "append") } };
        return { f: "txn", value: txn, perform: async (client) => (await client.request(request))["txn"] };
      },
    };
  };
