import { refusalOf } from "../../../model/index.ts";
import { type StateMachine, slicingOf } from "../../../service/replication/state-machine.ts";
import { wrappedMachine } from "../../../service/replication/wrapped-machine.ts";

/**
 * Wraps a state machine to check after each command that its state is plain data. A replica notices a bad state only at
 * its next hash or snapshot, but a counterexample should end at the command that caused it.
 *
 * A state machine with `slicing` is not checked, because only its chunks must be plain data.
 */
export const checkedMachine = <State, Command, Answer, Query, Result>(
  machine: StateMachine<State, Command, Answer, Query, Result>,
): StateMachine<State, Command, Answer, Query, Result> => {
  if (machine.slicing !== undefined) return machine;
  const whole = slicingOf<State>({ name: machine.name });
  return wrappedMachine(machine, {
    apply(state, command, turn) {
      const answer = machine.apply(state, command, turn);
      // `view` throws the same error as on a real replica.
      if (refusalOf(state, "state") !== undefined) whole.view(state);
      return answer;
    },
  });
};
