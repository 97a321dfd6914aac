import type { Entry } from "../../../service/replication/entry.ts";
import type { CommandOutcome, QueryOutcome } from "../../../service/replication/outcome.ts";
import type { StateMachine } from "../../../service/replication/state-machine.ts";
import { idOffsetMin } from "../../../service/replication/timeline.ts";
import {
  type AnyProperty,
  linearizable,
  type Operations,
  property,
  TooHardError,
} from "../../../tools/checkers/index.ts";
import { alsoAt } from "../../../tools/checkers/properties/observed-ports.ts";
import {
  type MachineInput,
  type MachineSpecification,
  specificationAcrossEpochs,
  specificationInEpoch,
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
  /** The id offset of the latest epoch, and the offsets that commands got, in the order of the log. */
  idOffset: number;
  readonly idOffsets: number[];
  index: number;
}

/** Handles the first application of each entry. */
const noteEntry = (s: Observed, index: number, entry: Entry): void => {
  if (index <= s.index) return;
  s.index = index;
  if (entry.kind === "epoch") s.idOffset = entry.idOffset;
  if (entry.kind === "execute" && s.idOffsets.at(-1) !== s.idOffset) s.idOffsets.push(s.idOffset);
};

/** Checks a history against the state machine itself, which gets the id offsets that the run's leaders drew. */
const linearizableByItself = <State, Command, Answer, Query, Result>(
  id: string,
  machine: StateMachine<State, Command, Answer, Query, Result>,
): AnyProperty => {
  const inEpoch = (idOffset = idOffsetMin) => linearizable(id, specificationInEpoch(machine, idOffset), operationsOf());
  const recorder = inEpoch();
  const lin = property<Observed>({
    id,
    kind: "safety",
    text: recorder.text,
    init: (site) => ({ history: recorder.init(site) as never, idOffset: idOffsetMin, idOffsets: [], index: 0 }),
    canonical: (s) => ({ ...s, history: recorder.canonical!(s.history) as never }),
    on(s, event, report) {
      if (event.path !== machinePort) recorder.on!(s.history, event, report);
      else if (event.name === "applied") noteEntry(s, event.args[0] as number, event.args[1] as Entry);
    },
    end({ history, idOffsets }, prospect, report) {
      // Most state machines ignore the offset, so try the cheaper check first.
      const checkAcrossEpochs = (): void =>
        linearizable(id, specificationAcrossEpochs(machine, idOffsets), operationsOf()).end!(history, prospect, report);
      const first = idOffsets.length > 1 ? { ...report, violated: checkAcrossEpochs } : report;
      inEpoch(idOffsets[0]).end!(history, prospect, first);
    },
  });
  return alsoAt(machinePort, lin);
};

/** A state machine that is its own specification sees no time pass, so a deadline can look like a violation. */
const withoutBlame = (lin: AnyProperty): AnyProperty => ({
  ...lin,
  end: (state, prospect, report) =>
    lin.end!(state, prospect, {
      ...report,
      violated(clause) {
        throw new TooHardError(
          `${clause} But the answers may depend on the service time, which this check doesn't know. For a verdict, pass a \`specification\` that allows for deadlines`,
        );
      },
    }),
});

/**
 * LIN: the service is linearizable. Serializable queries promise less and are not checked. The property does not suit
 * state machines whose answers depend on `turn.index` or `turn.timeMs`. By default the state machine is its own specification, which hides
 * its own bugs. An independent `specification` finds those too.
 */
export const linearizableService = <State, Command, Answer, Query, Result>(
  machine: StateMachine<State, Command, Answer, Query, Result>,
  id = "LIN",
  specification?: MachineSpecification<Command, Answer, Query, Result>,
): AnyProperty => {
  if (specification !== undefined) return linearizable(id, specification, operationsOf());
  const lin = linearizableByItself(id, machine);
  return machine.passTime === undefined ? lin : withoutBlame(lin);
};

const outputOf = <Answer>(outcome: CommandOutcome<Answer>) => {
  if (outcome.kind === "answer") return { output: outcome.answer };
  if (outcome.happened === "no") return "without effect";
  return outcome.happened === "yes" ? { output: undefined } : "maybe";
};
