import { describe, expect, it } from "vitest";
import { findCounterexample } from "../../../../test/support/campaigns.ts";
import { type ObservedRemoveState, observedRemoveSet } from "./observed-remove-set.ts";

describe("B6: replica A has x, and replica B does not", () => {
  const set = observedRemoveSet<string>();
  const add = { kind: "add", value: "x" } as const;
  const remove = { kind: "remove", value: "x" } as const;
  const atA = { node: 0, number: 1 };
  const atB = { node: 1, number: 1 };
  const withX = set.update(set.initial, add, atA);
  const removed = set.update(withX, remove, atB);

  it("a merge of plain sets cannot distinguish a lost add from a lost remove", () => {
    const elements = (state: ObservedRemoveState<string>): unknown => state.entries;
    expect([elements(withX), elements(set.initial)]).toEqual([elements(withX), elements(removed)]);
  });

  it("a merge with tags and tombstones distinguishes a lost add from a lost remove", () => {
    expect(set.value(set.merge(withX, set.initial))).toEqual(["x"]);
    expect(set.value(set.merge(withX, removed))).toEqual([]);
    expect(set.value(set.merge(removed, withX))).toEqual([]);
  });

  it("a retried add keeps its tag, so the tombstone suppresses it", () => {
    expect(set.value(set.merge(removed, set.update(set.initial, add, atA)))).toEqual([]);
    expect(set.value(set.merge(removed, set.update(set.initial, add, { node: 0, number: 2 })))).toEqual(["x"]);
  });

  it("a tombstone collected before every replica saw the remove breaks convergence: the element comes back", () => {
    const found = findCounterexample("convergence/observed-remove-set", "CRDT1", { rules: { mayForget: () => true } });
    expect(found.violation.clause).toMatch(/every addition of "[xy]" was seen by a remove/);
  });
});

describe("replicas that converge", () => {
  it("a last-writer-wins register loses one of two concurrent writes", () => {
    const found = findCounterexample("convergence/last-writer-wins", "CRDT1", {
      parameters: { claim: "no write is lost" },
    });
    const calls = found.result.trace!.events.filter(({ id, kind }) => found.slice.has(id) && kind === "call");
    expect(calls).toHaveLength(2);
    expect(new Set(calls.map(({ node }) => node)).size).toBe(2);
  });
});
