import type { NodeId } from "../../../model/index.ts";
import { type AnyProperty, linearizable, specifications } from "../../../tools/checkers/index.ts";
import type { Call, Draw, Script } from "../../../tools/simulator/index.ts";
import { operationTermination } from "../registers/properties.ts";
import { idsFrom } from "../roles.setup.ts";

/** Clients read, and append distinct items: the first client `a1`, `a2`, the second `b1`. */
export const appendsAndReads =
  (clients: readonly NodeId[], operations: number, readPercent: number, pauseMsMax: number) =>
  (draw: Draw): readonly Script[] =>
    clients.map((node, client) => ({
      node,
      calls: idsFrom(1, operations).map((number): Call => {
        const afterMs = draw.pause("pause", pauseMsMax);
        if (draw.chance("read", readPercent / 100))
          return { request: "read", args: [], afterMs, until: ["readReturn"] };
        return {
          request: "append",
          args: [`${(10 + client).toString(36)}${number}`],
          afterMs,
          until: ["appendReturn"],
        };
      }),
    }));

/** Linearizability of a `ReplicatedList`. */
export const linearizableList: AnyProperty = linearizable("LIN", specifications.listAppend<string>(), {
  input: (name, [item]) =>
    name === "read"
      ? { kind: "read" as const, key: "list" }
      : { kind: "append" as const, key: "list", value: item as string },
  output: (_name, [items]) => ({ output: items as readonly string[] | undefined }),
});

/** Every operation on a `ReplicatedList` completes. */
export const listTermination: AnyProperty = {
  ...operationTermination("LIST1", { append: "appendReturn", read: "readReturn" }),
  name: "Termination",
};
