import { expect, it } from "vitest";
import { type Indicate, SteppedNode, stubPort } from "../../../../test/support/stepped-node.ts";
import { stack } from "../../../model/index.ts";
import type { ChangesRequest, StoreEvent } from "../index.ts";
import { coordinator } from "./coordinator.ts";

/** One watch after revision 1. `seen` has its indications, and `calls` the revision from which each call follows. */
const watching = () => {
  const seen: unknown[] = [];
  const calls: number[] = [];
  const store = stubPort<never>({
    follow: (_: Indicate, _call: number, { after }: ChangesRequest) => calls.push(after),
    cancel: () => seen.push("cancel"),
  });
  const upon = {
    changed: (_id: number, events: readonly StoreEvent[], until: number) =>
      seen.push(`${events.map(({ key }) => key).join("")} until ${until}`),
    progressed: (_ids: unknown, until: number) => seen.push(until),
    connected: (_id: number, isConnected: boolean) => seen.push(isConnected),
  };
  const node = new SteppedNode(stack(coordinator(), { store }), { upon });
  node.machine.boot();
  node.request("watch", 1, { kind: "changes", keys: { key: "a", end: "z" }, after: 1 });
  /** Events are written as a key and a revision: "a2". */
  const push = (texts: readonly string[], until: number) => {
    const events = texts.map(([key, revision]) => ({ key, revision: Number(revision), entry: null }));
    node.indicate("store", "result", calls.length, { kind: "answer", result: { kind: "changes", events, until } }, 0);
  };
  const fail = (why: string) => node.indicate("store", "result", calls.length, { kind: "failed", why });
  return { node, seen, calls, push, fail };
};

it("a split revision is delivered whole, also if the connection is lost within it", () => {
  const { seen, calls, push, fail } = watching();
  push(["a2", "a3"], 2);
  push(["b3"], 2);
  fail("timeout");
  push(["a3"], 2);
  push([], 2);
  push(["b3", "c3", "d4"], 3);
  push([], 4);
  expect(seen).toEqual([true, "a until 2", false, true, "abc until 3", "d until 4"]);
  expect(calls).toEqual([1, 2]);
});

it("a watch resumes after the last progress, and stays connected when it is paused or moved", () => {
  const { node, seen, calls, push, fail } = watching();
  push([], 1);
  node.indicate("store", "progressed", [1], 5);
  fail("cancelled");
  push([], 6);
  node.request("setPaused", 1, true);
  node.indicate("store", "progressed", [2], 9);
  node.request("setPaused", 1, false);
  expect(seen).toEqual([true, 5, " until 6", "cancel"]);
  expect(calls).toEqual([1, 5, 6]);
});
