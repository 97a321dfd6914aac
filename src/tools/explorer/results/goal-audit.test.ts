import { expect, it } from "vitest";
import { type Log, type Module, type Port, stack } from "../../../model/index.ts";
import { invariant } from "../../checkers/index.ts";
import { type Goal, prepare, scenario } from "../../simulator/index.ts";
import { type ReachResult, reach } from "../reach.ts";

const idle: Module<{
  provides: Port;
  uses: Record<never, never>;
  state: object;
  disk: { voted: boolean; votes: Log<string> };
}> = {
  name: "idle",
  source: "this test",
  disk: { voted: false, votes: "log" },
  init: () => ({}),
  upon: { request: {} },
};

const searchFor = (reached: Goal["reached"]): ReachResult => {
  const one = scenario({
    id: "test/idle",
    title: "Idle",
    model: { network: "reliable", nodes: "crash-stop", timing: "asynchronous" },
    parameters: {},
    setup: () => ({
      processes: [{ name: "a", stack: stack(idle, {}) }],
      workload: () => [],
      properties: [invariant("TRUE", "Always holds.", () => true)],
      goals: [{ id: "goal", text: "the goal", reached }],
    }),
  });
  return reach(prepare(one), { stages: ["goal"] });
};

it.each<[string, Goal["reached"], RegExp]>([
  ["returns nothing", () => undefined as never, /returned undefined in every state/],
  ["misspells a record", (look) => look.record(0, "", "vote") === true, /"vote".*: record "voted", log "votes"$/],
  ["reads a record as a log", (look) => look.log(0, "", "voted") !== undefined, /reads the log "voted"/],
  ["misspells a path", (look) => look.record(0, "top", "voted") === true, /no process has a module at the path "top"/],
])("a goal is undecided if it %s", (_, reached, why) => {
  expect(searchFor(reached)).toMatchObject({ outcome: "unknown", clause: expect.stringMatching(why) });
});

it("a goal is unreachable if it reads declared names that are never written", () => {
  const { outcome } = searchFor(
    (look) => look.record(0, "", "voted") === true || look.log(0, "", "votes")?.first === 1,
  );
  expect(outcome).toBe("no");
});
