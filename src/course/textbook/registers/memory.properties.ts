import { checkCausalConsistency } from "../../../tools/checkers/consistency/causal-consistency.ts";
import { checkPramConsistency } from "../../../tools/checkers/consistency/pram-consistency.ts";
import { checkSequentialConsistency } from "../../../tools/checkers/consistency/sequential-consistency.ts";
import {
  historyProperty,
  linearizable,
  type Operations,
} from "../../../tools/checkers/properties/linearizability-properties.ts";
import type { AnyProperty } from "../../../tools/checkers/properties/property.ts";
import { type KeyValueInput, keyValue } from "../../../tools/checkers/specifications/key-value.ts";

type Input = Extract<KeyValueInput<string>, { readonly kind: "get" | "put" }>;

const operations: Operations<Input, string | null> = {
  input: (name, args) => {
    const [key, value] = args as readonly [string, string];
    return name === "read" ? { kind: "get", key } : { kind: "put", key, value };
  },
  output: (_name, [value]) => ({ output: value as string | null | undefined }),
};

/** The consistency models of a memory, each stronger than the next. */
export const memoryModels: readonly string[] = ["linearizable", "sequential", "causal", "pram"];

/** The property of a consistency model, and those of the weaker ones. Each value must be written once. */
export const memoryProperties = (model: string): readonly AnyProperty[] =>
  [
    linearizable("LIN", keyValue<string>(), operations),
    historyProperty(
      {
        id: "DSM2",
        name: "Sequential consistency",
        text: "One order of all operations explains all reads and keeps the order of each process.",
      },
      operations,
      (history) => checkSequentialConsistency(history, keyValue<string>()),
    ),
    historyProperty(
      {
        id: "DSM3",
        name: "Causal consistency",
        text: "Each process sees all writes in an order that respects causality.",
      },
      operations,
      (history) => checkCausalConsistency(history),
    ),
    historyProperty(
      { id: "DSM4", name: "PRAM consistency", text: "Each process sees the writes of each process in their order." },
      operations,
      (history) => checkPramConsistency(history),
    ),
  ].slice(memoryModels.indexOf(model));
