import { describe, equal } from "../../../model/index.ts";
import { machineFailed } from "../../../service/replication/apply/call-machine.ts";
import { turnAt } from "../../../service/replication/apply/machine-steps.ts";
import { initialStateOf } from "../../../service/replication/state-machine.ts";
import { illegal, type Specification, specificationOf } from "../../../tools/checkers/index.ts";
import { spelledOut } from "../../../tools/checkers/output-difference.ts";
import {
  type Applied,
  type CommandStep,
  copyOfState,
  type EntryStep,
  type LogCursor,
  mayChangeState,
  readEntry,
  resultOfQuery,
  startOfLog,
  takeCommandStep,
  takeEntryStep,
  type UnknownMachine,
} from "./log-steps.ts";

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

/** A call that throws keeps its changes. A transaction doesn't, but then the history lacks it. OUT2 reports both. */
const outputOrFailure = <Output>(call: () => Output): Output => {
  try {
    return call();
  } catch {
    return machineFailed as Output;
  }
};

/** What the log of a run has done to the state machine. */
export interface RunLog {
  readonly cursor: LogCursor;
  readonly commands: CommandStep[];
  /** Element n has the other steps that came after exactly n commands. */
  readonly between: EntryStep[][];
}

export const emptyRunLog = (): RunLog => ({ cursor: startOfLog(), commands: [], between: [[]] });

export const recordEntry = (machine: UnknownMachine, { cursor, commands, between }: RunLog, applied: Applied): void => {
  for (const step of readEntry(cursor, applied)) {
    if (step.kind === "command") {
      commands.push(step);
      between.push([]);
    } else if (mayChangeState(machine, step)) between.at(-1)!.push(step);
  }
};

/** The state of the state machine right after a number of commands. */
interface Progress {
  readonly state: unknown;
  readonly commandCount: number;
}

type Input = MachineInput<unknown, unknown>;
type LogSpecification = Specification<Progress, Input, unknown>;

/** The context of a command for which the log has no place, because the command is lost or still pending. */
const afterLog = ({ setting }: UnknownMachine, { index, context }: LogCursor): Omit<CommandStep, "command"> => ({
  kind: "command",
  principal: undefined,
  turn: turnAt(context, index + 1, 0, setting),
});

/**
 * Uses a state machine as its own specification. Its answers also depend on what no client sees: id offsets, policies,
 * principals and the service time. So the nth command of an order meets what the nth command of the log has met. A
 * query may see any of the states that the state machine has between two commands.
 */
export const specificationInAnyOrder = (machine: UnknownMachine, log: RunLog): LogSpecification => {
  const stepsAfter = ({ commandCount }: Progress): readonly EntryStep[] => log.between[commandCount] ?? [];
  const execute = (before: Progress, command: unknown) => {
    const state = copyOfState(machine, before.state);
    for (const step of stepsAfter(before)) outputOrFailure(() => takeEntryStep(machine, state, step));
    const met = log.commands[before.commandCount] ?? afterLog(machine, log.cursor);
    const output = outputOrFailure(() => takeCommandStep(machine, state, { ...met, command }));
    return { state: { state, commandCount: before.commandCount + 1 }, output };
  };
  const withoutWaiting = specificationOf<Progress, Input, unknown>({
    name: machine.name,
    init: () => ({ state: initialStateOf(machine), commandCount: 0 }),
    apply: (before, input) =>
      input.kind === "execute"
        ? execute(before, input.command)
        : { state: before, output: outputOrFailure(() => resultOfQuery(machine, before.state, input.query)) },
    readOnly: (input) => input.kind === "query",
    describe: describeMachineCall,
  });
  const isPossibleLater = (before: Progress, query: Input, result: unknown): boolean => {
    const later = { ...before, state: copyOfState(machine, before.state) };
    return stepsAfter(before).some((step) => {
      outputOrFailure(() => takeEntryStep(machine, later.state, step));
      return withoutWaiting.step(later, query, result) !== illegal;
    });
  };
  return {
    ...withoutWaiting,
    step(before, input, output) {
      const after = withoutWaiting.step(before, input, output);
      return after === illegal && input.kind === "query" && isPossibleLater(before, input, output) ? before : after;
    },
    describeState: ({ state }) => describe(state),
  };
};

/** Like `specificationInAnyOrder`, but allows only the log's order of commands. So there is one state for each command. */
export const specificationInLogOrder = (machine: UnknownMachine, log: RunLog): LogSpecification => {
  const inAnyOrder = specificationInAnyOrder(machine, log);
  const isNext = ({ commandCount }: Progress, command: unknown): boolean =>
    commandCount < log.commands.length && equal(log.commands[commandCount]!.command, command);
  return {
    ...inAnyOrder,
    step: (before, input, output) =>
      input.kind === "query" || isNext(before, input.command) ? inAnyOrder.step(before, input, output) : illegal,
  };
};
