import { expect, it } from "vitest";
import { raftExercises, scenarios } from "../../course/lab/index.ts";
import { Engine } from "./engine.ts";
import { plainRequest } from "./run-request.ts";

it.each([...scenarios, ...raftExercises].map(({ id }) => id))("%s opens in each mode and from its link", async (id) => {
  const { answers } = new Engine("0123456789ab", () => 0);
  for (const story of (await answers.describe({ id })).stories.keys())
    expect((await answers.tell({ id, story })).scene.captions).not.toEqual([]);
  const { summary, scene } = await answers.run({ request: plainRequest(id), layout: {} });
  expect(scene.messages.count + scene.points.count).toBeGreaterThan(0);
  expect(`http://localhost:4400/#${summary.replay}`.length).toBeLessThan(300);
  const { request } = await answers.open({ replay: summary.replay });
  expect(structuredClone(await answers.run({ request, layout: { axis: "time" } })).summary.hash).toBe(summary.hash);
  const steps = { path: [], crashesMax: 1, lossesMax: 1 };
  expect((await answers.run({ request: { ...plainRequest(id), steps }, layout: {} })).summary.origin).toBe("steps");
});

it("the diagram of the FLP adversary's run marks the part that repeats forever", async () => {
  const { answers } = new Engine("test", () => 0);
  const request = await answers.adversary({ request: plainRequest("consensus/flp") });
  expect((await answers.run({ request, layout: {} })).scene.loopFrom).toBeGreaterThan(0);
});
