// The properties of a system. The run reports to them by indications of the test's host.
import { type AnyProperty, linearizable, type Property, property, type Report } from "../../tools/checkers/index.ts";
import type { System } from "../system.ts";

export type SystemProperty = "test" | "exceptions" | "calls";

/** What a run tells its properties, as the name of an indication and its arguments. */
export interface Findings {
  /** With the clause and further events to mark. */
  readonly violated: readonly [SystemProperty, string, ...number[]];
  /** The test has ended, and at least one of its calls has succeeded. */
  readonly passed: readonly [];
  /** These three have the number of the call, and then its input or output. */
  readonly invoked: readonly [number, unknown];
  readonly returned: readonly [number, unknown];
  readonly rejected: readonly [number];
}

const reported = (id: SystemProperty, name: string, text: string): AnyProperty =>
  property({
    id,
    name,
    kind: "safety",
    text,
    init: () => null,
    on(_, { kind, name, args, event }, report) {
      const [which, clause, ...events] = args as Findings["violated"];
      if (kind === "indication" && name === "passed") report.premise();
      if (kind === "indication" && name === "violated" && which === id) report.violated(clause, ...events, event);
    },
  });

/** Each call counts as a process of its own, since calls may overlap. */
const linearizableCalls = (specification: NonNullable<System["linearizable"]>): AnyProperty => {
  const inner = linearizable("LIN", specification, {
    input: (_, [, input]) => input as never,
    output: (name, [, output]) => (name === "returned" ? { output: output as never } : "maybe"),
  }) as unknown as Property;
  const on: Property["on"] = (state, event, report) => {
    const { name, args } = event;
    if (event.kind !== "indication" || !["invoked", "returned", "rejected"].includes(name)) return;
    // Writes alone are always linearizable.
    const told: Report =
      name === "returned" && args[1] !== undefined ? report : { ...report, premise: () => undefined };
    inner.on!(state, { ...event, kind: name === "invoked" ? "request" : "indication", node: args[0] as number }, told);
  };
  return { ...inner, on } as AnyProperty;
};

export const propertiesOf = (system: Pick<System, "linearizable">): readonly AnyProperty[] => [
  reported("test", "Test", "The test ends without an error."),
  reported(
    "exceptions",
    "Absence of uncaught exceptions",
    "No program has an uncaught exception or an unhandled rejection.",
  ),
  reported("calls", "Termination of calls", "Every call ends in time after the latest fault, and so does the test."),
  ...(system.linearizable === undefined ? [] : [linearizableCalls(system.linearizable)]),
];
