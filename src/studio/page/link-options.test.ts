import { expect, it } from "vitest";
import { plainRequest } from "../engine/run-request.ts";

// The module's types need those of the DOM, which tests lack. The compiler doesn't follow a computed path.
const { applyOptions, exampleIn, optionsOf, withTaken } = await import(String("./link-options.ts"));

/** A page with three examples, whose run has two parts. It records what it is asked to show. */
const pageWith = ({ story = 0, part = -1, labels = "messages", taken = 0 } = {}) => {
  const shown: unknown[] = [];
  const store = {
    branches: { value: [{ run: { kind: "example", story } }] },
    branch: { value: 0 },
    request: { value: { steps: { taken } } },
    summary: { value: {} },
    card: { value: { stories: ["a", "b", "c"] } },
    view: { part: { value: part }, scene: { value: { layout: { labels }, captions: [{}, {}] } } },
    layOut: (layout: object) => shown.push(layout),
    showPart: (index: number) => shown.push(index),
  };
  return { store, shown };
};

it.each([
  [{}, ""],
  [{ part: 0 }, "?part=1"],
  [{ story: 1, taken: 1 }, "?taken=1&example=2"],
  [{ story: 2, part: 1, labels: "vector" }, "?example=3&part=2&labels=vector"],
])("the link of a page with %j ends in %j", (page, query) => expect(optionsOf(pageWith(page).store)).toBe(query));

it.each([
  ["", 0, []],
  ["example=3&part=2&labels=vector", 2, [{ labels: "vector" }, 1]],
  ["example=1&part=1", 0, [0]],
])("the options %j select example %i, and show %j", async (query, example, expected) => {
  const { store, shown } = pageWith();
  const options = new URLSearchParams(query);
  await applyOptions(store, options);
  expect([exampleIn(store, options), shown]).toEqual([example, expected]);
});

it.each([
  ["example=4", "Choose one from 1 to 3."],
  ["part=0", "Choose one from 1 to 2."],
  ["labels=x", "Choose one of: messages, lamport, vector, physical, none."],
])("refuses %s", (query, remedy) =>
  expect(applyOptions(pageWith().store, new URLSearchParams(query))).rejects.toThrow(remedy),
);

it("reads how many events of a manual run were taken", () => {
  const request = { ...plainRequest("a"), steps: { path: [1], crashesMax: 2, lossesMax: 3 } };
  expect(withTaken(request, new URLSearchParams("taken=12")).steps).toEqual({ ...request.steps, taken: 12 });
  expect(() => withTaken(request, new URLSearchParams("taken=-1"))).toThrow("not a number of events");
});
