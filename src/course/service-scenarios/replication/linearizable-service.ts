import type { CommandOutcome, QueryOutcome } from "../../../service/replication/outcome.ts";
import type { StateMachine } from "../../../service/replication/state-machine.ts";
import { type AnyProperty, linearizable, type Operations, property } from "../../../tools/checkers/index.ts";
import { alsoAt } from "../../../tools/checkers/properties/observed-ports.ts";
import type { Applied, UnknownMachine } from "./log-steps.ts";
import {
  emptyRunLog,
  type MachineInput,
  type MachineSpecification,
  type RunLog,
  recordEntry,
  specificationInAnyOrder,
  specificationInLogOrder,
} from "./machine-specification.ts";

const operationsOf = <Command, Answer, Query, Result>(): Operations<MachineInput<Command, Query>, Answer | Result> => ({
  input: (name, [, asked, consistency]) => {
    if (name === "execute") return { kind: "execute", command: asked as Command };
    return name === "query" && consistency === "linearizable" ? { kind: "query", query: asked as Query } : undefined;
  },
  output: (name, [, outcome]) => {
    if (name === "outcome") return outputOf(outcome as CommandOutcome<Answer>);
    if (name !== "result") return undefined;
    const result = outcome as QueryOutcome<Result>;
    return result.kind === "answer" ? { output: result.result } : "without effect";
  },
});

const machinePort = "replica.machine";

interface Observed {
  /** The state of the property that records the clients' history. Only that property knows its type. */
  readonly history: never;
  readonly log: RunLog;
}

/** Checks a history against the state machine itself, in the circumstances that the run's log records. */
const linearizableByItself = (id: string, machine: UnknownMachine): AnyProperty => {
  const inAnyOrder = (log: RunLog) => linearizable(id, specificationInAnyOrder(machine, log), operationsOf());
  const inLogOrder = (log: RunLog) => linearizable(id, specificationInLogOrder(machine, log), operationsOf());
  const recorder = inAnyOrder(emptyRunLog());
  const lin = property<Observed>({
    id,
    kind: "safety",
    text: recorder.text,
    init: (site) => ({ history: recorder.init(site) as never, log: emptyRunLog() }),
    canonical: (s) => ({ ...s, history: recorder.canonical!(s.history) as never }),
    on(s, event, report) {
      if (event.path !== machinePort) recorder.on!(s.history, event, report);
      else if (event.name === "applied") recordEntry(machine, s.log, event.args as Applied);
    },
    end({ history, log }, prospect, report) {
      // The log of a correct service is a linearization. Other orders, of which there may be exponentially many, need
      // to be searched only to confirm a violation.
      const violated = (): void => inAnyOrder(log).end!(history, prospect, report);
      inLogOrder(log).end!(history, prospect, { ...report, violated });
    },
  });
  return alsoAt(machinePort, lin);
};

/**
 * LIN: the service is linearizable. Serializable queries promise less and are not checked. By default the state machine
 * is its own specification, which hides its own bugs. An independent `specification` finds those too.
 */
export const linearizableService = <State, Command, Answer, Query, Result>(
  machine: StateMachine<State, Command, Answer, Query, Result>,
  id = "LIN",
  specification?: MachineSpecification<Command, Answer, Query, Result>,
): AnyProperty =>
  specification === undefined
    ? linearizableByItself(id, machine as UnknownMachine)
    : linearizable(id, specification, operationsOf());

const outputOf = <Answer>(outcome: CommandOutcome<Answer>) => {
  if (outcome.kind === "answer") return { output: outcome.answer };
  if (outcome.happened === "no") return "without effect";
  return outcome.happened === "yes" ? { output: undefined } : "maybe";
};
