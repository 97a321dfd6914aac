import { expect, it } from "vitest";
import { Engine } from "./engine.ts";
import { cutStepMs, latestCutMs, startMs, storyRequest } from "./story-request.ts";

const cuts = Array.from({ length: (latestCutMs - startMs) / cutStepMs + 1 }, (_, at) => startMs + at * cutStepMs);

it.each(cuts)("a partition at %i ms causes a stale read, unless reads are confirmed", async (atMs) => {
  const { answers } = new Engine("test", () => 0);
  const { operations, marks } = (await answers.run({ request: storyRequest(atMs, false), layout: {} })).scene;
  const [write, read] = operations.filter(({ call }) => marks.some(({ event }) => event === call)).slice(-2);
  expect([write?.node, read?.node]).toEqual([4, 0]);
  expect(write!.answer).toBeLessThan(read!.call);
  const { verdicts } = (await answers.run({ request: storyRequest(atMs, true), layout: {} })).summary;
  expect(verdicts.map(({ verdict }) => verdict)).toEqual(["holds", "holds"]);
});
