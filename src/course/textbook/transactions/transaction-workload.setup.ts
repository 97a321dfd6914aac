import type { NodeId } from "../../../model/index.ts";
import type { Call, Draw, Script } from "../../../tools/simulator/index.ts";
import { idsFrom } from "../roles.setup.ts";
import type { StoreOperation } from "./transactional-store.ts";

/** The call of a transaction. */
export const transact = (operations: readonly StoreOperation[], afterMs = 0): Call => ({
  request: "transact",
  args: [operations],
  afterMs,
  until: ["committed", "aborted"],
});

interface Load {
  readonly transactions: number;
  readonly operations: number;
  readonly keys: number;
}

/** Random reads and appends of distinct items. At the end each client reads all keys, which shows the last appends. */
export const randomTransactions =
  (clients: readonly NodeId[], { transactions, operations, keys }: Load, pauseMsMax: number) =>
  (draw: Draw): readonly Script[] =>
    clients.map((node, client) => {
      const operation = (number: number): StoreOperation => {
        const key = draw.below("key", keys);
        return draw.chance("append", 0.5)
          ? { kind: "append", key, value: `${(10 + client).toString(36)}${number}` }
          : { kind: "read", key };
      };
      const reads = idsFrom(0, keys).map((key): StoreOperation => ({ kind: "read", key }));
      const all = [
        ...idsFrom(0, transactions).map((at) => idsFrom(at * operations + 1, operations).map(operation)),
        ...(operations === 1 ? reads.map((read) => [read]) : [reads]),
      ];
      return { node, calls: all.map((one) => transact(one, draw.pause("pause", pauseMsMax))) };
    });
