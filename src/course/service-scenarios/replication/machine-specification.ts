import { clone, equal } from "../../../model/index.ts";
import { machineFailed } from "../../../service/replication/apply/call-machine.ts";
import { commandWorkMax, newMeter } from "../../../service/replication/apply/work.ts";
import type { StateMachine } from "../../../service/replication/state-machine.ts";
import { illegal, type Specification, specificationOf } from "../../../tools/checkers/index.ts";
import { spelledOut } from "../../../tools/checkers/output-difference.ts";

/** A command or a query, as the input of a specification. */
export type MachineInput<Command, Query> =
  { readonly kind: "execute"; readonly command: Command } | { readonly kind: "query"; readonly query: Query };

/**
 * A sequential specification of a state machine's observable behaviour. Its state may differ from the state machine's.
 */
export type MachineSpecification<Command, Answer, Query, Result> = Specification<
  unknown,
  MachineInput<Command, Query>,
  Answer | Result
>;

/** Formats a call and its output for reports. */
export const describeMachineCall = (input: MachineInput<unknown, unknown>, output: unknown): string => {
  const call = input.kind === "query" ? `query(${spelledOut(input.query)})` : `execute(${spelledOut(input.command)})`;
  return output === undefined ? call : `${call} → ${spelledOut(output)}`;
};

/** A call that throws keeps its changes, as on a replica. OUT2 reports such calls. */
const outputOrFailure = <Output>(call: () => Output): Output => {
  try {
    return call();
  } catch {
    return machineFailed as Output;
  }
};

/** The state that a log's first command meets: the first epoch has already brought the leader's policy. */
const stateInFirstEpoch = <State>(machine: Pick<StateMachine<State, never, unknown>, "init" | "policy">): State => {
  const state = machine.init();
  machine.policy?.adopt(state, machine.policy.propose({ hasFiles: false, memoryBytes: undefined }), 0);
  return state;
};

/** Uses a state machine as its own sequential specification, for the commands of one epoch. */
export const specificationInEpoch = <State, Command, Answer, Query, Result>(
  machine: StateMachine<State, Command, Answer, Query, Result>,
  idOffset: number,
): MachineSpecification<Command, Answer, Query, Result> =>
  specificationOf<State, MachineInput<Command, Query>, Answer | Result>({
    name: machine.name,
    init: () => stateInFirstEpoch(machine),
    apply: (state, input) => {
      if (input.kind === "query") return { state, output: outputOrFailure(() => machine.query(state, input.query)) };
      const after = clone(state);
      const meter = newMeter(commandWorkMax);
      const turn = { index: 0, place: 0, timeMs: 0, setting: machine.setting, idOffset, meter };
      return { state: after, output: outputOrFailure(() => machine.apply(after, input.command, turn)) };
    },
    readOnly: (input) => input.kind === "query",
    describe: describeMachineCall,
  });

/** A state that the state machine may have, and the number of the earliest epoch in which it can have that state. */
interface Possibility {
  readonly state: unknown;
  readonly epoch: number;
}

/**
 * Uses a state machine as its own specification, for a log with several epochs. A history doesn't say in which epoch a
 * command was applied. So each command may get the id offset of the command before it, or any later one.
 */
export const specificationAcrossEpochs = <State, Command, Answer, Query, Result>(
  machine: StateMachine<State, Command, Answer, Query, Result>,
  idOffsets: readonly number[],
): MachineSpecification<Command, Answer, Query, Result> => {
  const epochs = idOffsets.map((idOffset) => specificationInEpoch(machine, idOffset));
  return {
    name: machine.name,
    init: (): readonly Possibility[] => [{ state: stateInFirstEpoch(machine), epoch: 0 }],
    step(possibilities, input, output) {
      const next: Possibility[] = [];
      for (const [epoch, specification] of epochs.entries()) {
        for (const before of possibilities as readonly Possibility[]) {
          if (before.epoch > epoch) continue;
          const state = specification.step(before.state, input, output);
          if (state !== illegal && !next.some((known) => equal(known.state, state))) next.push({ state, epoch });
        }
      }
      return next.length === 0 ? illegal : next;
    },
    describe: describeMachineCall,
  };
};
