// The real heap is shared by all processes and differs from run to run, so programs see a constant one.
import { builtin } from "./node-internals.ts";
import { memoryBytes, usedMemoryBytes } from "./os.ts";
import { patchWhole } from "./patch.ts";

export const simulateV8 = (): void => {
  const v8 = builtin<typeof import("node:v8")>("v8");
  const heap = Object.fromEntries(Object.keys(v8.getHeapStatistics()).map((name) => [name, usedMemoryBytes]));
  const getHeapStatistics = () => ({ ...heap, heap_size_limit: memoryBytes, total_available_size: memoryBytes });
  patchWhole("v8", v8, { getHeapStatistics, getHeapSpaceStatistics: () => [] }, ["serialize", "deserialize"]);
};
