import { expect, it } from "vitest";
import { ensureEqual, forSeeds } from "../../../../test/support/for-seeds.ts";
import { findIntervals, type Interval, type IntervalTree, withInterval, withoutInterval } from "./interval-tree.ts";

const found = (tree: IntervalTree, point: string): number[] => {
  const ids: number[] = [];
  findIntervals(tree, point, ids);
  return ids.sort((one, other) => one - other);
};

it("finds exactly the intervals that contain a point, after any additions and removals", () => {
  const points = ["", "a", "a\0", "aa", "b", "c", "d"];
  forSeeds(20, (draw) => {
    const model = new Map<number, Interval>();
    let tree: IntervalTree = null;
    for (let id = 1; id <= 80; id++) {
      model.set(id, { from: draw.pick("from", points), end: draw.pick("end", [null, ...points]) });
      tree = withInterval(tree, id, model.get(id)!);
      if (draw.chance("removes", 0.5)) {
        const [old, { from }] = draw.pick("old", [...model]);
        model.delete(old);
        tree = withoutInterval(tree, old, from);
      }
      for (const point of points) {
        const due = [...model].filter(([, { from, end }]) => from <= point && (end === null || point < end));
        ensureEqual(found(tree, point), [...new Map(due).keys()], "the intervals of a point");
      }
    }
  });
});

it("a search among 10,000 prefixes that were added in order visits fewer than 100 nodes", () => {
  let tree: IntervalTree = null;
  const name = (id: number) => `${id}`.padStart(5, "0");
  for (let id = 0; id < 10_000; id++) tree = withInterval(tree, id, { from: `${name(id)}/`, end: `${name(id)}0` });
  const visited = new Set<number>();
  const counted = (node: IntervalTree): IntervalTree => {
    if (node === null) return null;
    visited.add(node.id);
    return new Proxy(node, {
      get: (own, field) => (field === "left" || field === "right" ? counted(own[field]) : Reflect.get(own, field)),
    });
  };
  for (const id of [0, 5_000, 9_999]) {
    visited.clear();
    expect(found(counted(tree), `${name(id)}/key`)).toEqual([id]);
    expect(visited.size).toBeLessThan(100);
  }
});
