import { expect, it } from "vitest";
import type { AccessControl } from "../../../../service/replication/access-control.ts";
import { wrappedMachine } from "../../../../service/replication/wrapped-machine.ts";
import { prepare, runOnce, searchedSource } from "../../../../tools/simulator/index.ts";
import type { CoordinationRules } from "../coordination/cluster.ts";
import { accessScenario } from "./test-support/access.scenario.ts";

type Guard = AccessControl<unknown, Request, unknown, Request, unknown>;
type Request = { readonly kind?: string };

const withGuard = (change: (correct: Guard) => Partial<Guard>): Partial<CoordinationRules> => ({
  machine: (machine) =>
    wrappedMachine(machine, { access: { ...machine.access, ...change(machine.access as Guard) } as never }),
});

/** The guard sees another command than the store. */
const overlooking = (kind: string, fields: object) =>
  withGuard(({ command }) => ({
    command: (state, real, by) => command(state, real.kind === kind ? { ...real, ...fields } : real, by),
  }));

const unchecked = (kind: string) =>
  withGuard(({ query }) => ({ query: (state, real, by) => (real.kind === kind ? null : query(state, real, by)) }));

it.each<[string, Partial<CoordinationRules>, string]>([
  ["the branch that is taken on failure", overlooking("transaction", { failure: [] }), "ACC1"],
  ["conditions", overlooking("transaction", { compare: [] }), "ACC1"],
  ["previous values", overlooking("put", { previous: false }), "ACC1"],
  ["the list of leases", unchecked("leases"), "ACC2"],
  ["watches", unchecked("changes"), "ACC3"],
  ["a quiet watch when the rules change", withGuard(() => ({ version: () => 0 })), "ACC4"],
])("finds a guard that does not check %s", (_what, rules, property) => {
  const prepared = prepare(accessScenario, { replicas: 1 }, {}, { rules });
  const isFound = Array.from({ length: 300 }, (_, seed) => seed).some((seed) =>
    runOnce(prepared, searchedSource(seed), { cover: "outside", stopAtViolation: property }).violations.some(
      (violation) => violation.property === property,
    ),
  );
  expect(isFound).toBe(true);
});
