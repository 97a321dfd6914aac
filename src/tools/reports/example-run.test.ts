import { expect, it } from "vitest";
import { findScenario } from "../../course/lab/index.ts";
import { prepare } from "../simulator/index.ts";
import { exampleRun } from "./example-run.ts";

it("finds a short run with one request and three decisions, for a scenario without an example", () => {
  const { trace, slice } = exampleRun(prepare(findScenario("consensus/paxos")!), () => false)!;
  const count = (kind: string, name: string): number =>
    trace.events.filter((event) => slice.has(event.id) && event.kind === kind && event.name === name).length;
  expect([count("call", "propose"), count("answer", "decide")]).toEqual([1, 3]);
});
