import { assertHolds } from "quorate/testing";
import { it } from "vitest";

it("the store keeps its promises in a few brief runs under all faults", () =>
  assertHolds(new URL("store.system.ts#brief", import.meta.url), { runs: 3 }));
