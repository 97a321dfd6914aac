import { expect, it } from "vitest";
import type { AnyProperty } from "../../../tools/checkers/index.ts";
import { initialStateOf } from "../../../tools/checkers/properties/own-property.ts";
import { prepare, runOnce, searchedSource } from "../../../tools/simulator/index.ts";
import { forwardedScenario } from "./forwarded.ts";
import { outcomesAreTrue } from "./properties.ts";

const violationsAfter = (events: readonly (readonly [kind: string, path: string, name: string, ...unknown[]])[]) => {
  const property = outcomesAreTrue();
  const state = initialStateOf(property, { nodes: [0, 1], model: forwardedScenario.model, parameters: {} });
  const clauses: string[] = [];
  const report = { premise: () => undefined, violated: (clause: string) => void clauses.push(clause) };
  for (const [event, [kind, path, name, ...args]] of events.entries())
    property.on!(state, { kind, path, name, args, event, node: 1 } as never, report);
  return clauses;
};

it("an answer is untrue only if no replica has applied the command, whether or not it has told so", () => {
  const request = ["request", "", "execute", 1, "add"] as const;
  const answer = ["indication", "", "outcome", 1, { kind: "answer" }] as const;
  expect(violationsAfter([request, ["indication", "", "applied", 4, 0, "add"], answer])).toEqual([]);
  expect(violationsAfter([request, ["indication", "replica", "applied", 4, 0, "add"], answer])).toEqual([]);
  expect(violationsAfter([request, ["indication", "replica", "applied", 4, 0, "other"], answer])).toEqual([
    expect.stringContaining("took effect once according to its outcomes, but is applied 0 times"),
  ]);
});

// A replica that crashes before its write is durable, and restarts from a snapshot, never tells of the command.
it("an outcome is true if a replica applied the command, although no server's top port tells of it", () => {
  const prepared = prepare(forwardedScenario);
  const violatedWith = (property: AnyProperty): readonly string[] => {
    const changed = { ...prepared, setup: { ...prepared.setup, properties: [property] } };
    return runOnce(changed, searchedSource(1)).violations.map((violation) => violation.property);
  };
  const whole = outcomesAreTrue();
  const untold: AnyProperty = {
    ...whole,
    on(state, event, report) {
      if (event.path !== "" || event.name !== "applied") whole.on!(state, event, report);
    },
  };
  expect(violatedWith(untold)).toEqual([]);
  // A copy by entries observes only the top port.
  expect(violatedWith(Object.fromEntries(Object.entries(untold)) as never)).toEqual(["OUT1"]);
});
