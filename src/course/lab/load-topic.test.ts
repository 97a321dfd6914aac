import { expect, it } from "vitest";
import { bugsOf } from "./catalog/bugs.ts";
import { loadBug } from "./catalog/load-bug.ts";
import { raftExercises, scenarios, topics } from "./index.ts";
import { loadLabScenario, loadTopic, topicLoaders } from "./load-topic.ts";

it("every scenario of the lab is found through its topic, and the topics have no others", async () => {
  const all = [...scenarios, ...raftExercises];
  for (const scenario of all) expect(await loadLabScenario(scenario.id)).toBe(scenario);
  const loaded = await Promise.all([...topicLoaders.values()].map((load) => load()));
  expect(loaded.flatMap((topic) => topic.scenarios).length).toBe(all.length);
});

it("a topic has known bugs and examples only for its own scenarios", async () => {
  for (const topic of topics) {
    const { mutants = [], examples = {} } = topic;
    for (const id of [...mutants.map(({ scenario }) => scenario), ...Object.keys(examples)])
      expect((await loadTopic(id)) === topic, `${id} is listed in a topic that its id does not name`).toBe(true);
  }
});

it("a misspelt topic gets a suggestion from the whole lab", () =>
  expect(loadLabScenario("register/abd")).rejects.toThrow('Did you mean "registers/abd"?'));

it("a known bug is loaded by its name, and a bug of another topic is refused with its command", async () => {
  const abd = await loadLabScenario("registers/abd");
  const [first] = bugsOf(abd);
  expect(await loadBug(abd, first!.name)).toEqual(first);
  await expect(loadBug(abd, "paxos/P1")).rejects.toThrow("is a bug of another scenario");
});
