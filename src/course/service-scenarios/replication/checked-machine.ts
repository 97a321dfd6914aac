import { refusalOf } from "../../../model/index.ts";
import { copyInitial } from "../../../model/plain/copy-initial.ts";
import { thrownMessage } from "../../../service/replication/apply/call-machine.ts";
import { deadlineOf, never } from "../../../service/replication/apply/machine-timers.ts";
import {
  checkPlain,
  MachineStateError,
  type StateMachine,
  synchronous,
} from "../../../service/replication/state-machine.ts";
import { stoppingOnFault, stopsOnFault } from "../../../service/replication/stops-on-fault.ts";
import { runsInTransactions } from "../../../service/replication/transactions/decision.ts";
import { wrappedMachine } from "../../../service/replication/wrapped-machine.ts";
import { applyBesideView, checkingViewsOn } from "./checked-views.ts";

type Timers<State> = Pick<StateMachine<State, never, unknown>, "name" | "passTime" | "dueMs">;

/** After each command, this many deadlines are tried, and then a leap. */
const deadlinesAheadMax = 4;
/** The leap passes deadlines that `dueMs` doesn't name, that follow a periodic one, or that end only after their time. */
const leapMs = 3_600_000;

/**
 * Lets time pass on a copy of the state, as it would if no further command came. A run lasts a second or two, so most
 * deadlines would otherwise never pass.
 */
const checkDeadlines = <State>(machine: Timers<State>, state: State, nowMs: number): void => {
  if (machine.passTime === undefined) return;
  const copy = copyInitial(state);
  let timeMs = nowMs;
  const passUntil = (untilMs: number): void => {
    timeMs = Math.max(timeMs, untilMs);
    synchronous("passTime", machine.passTime!(copy, timeMs));
    checkPlain(machine.name, copy, "state");
  };
  try {
    for (let count = 0; count < deadlinesAheadMax; count++) {
      const dueMs = deadlineOf(machine.dueMs?.(copy));
      if (dueMs === never) break;
      passUntil(dueMs);
    }
    passUntil(timeMs + leapMs);
  } catch (error) {
    throw new MachineStateError(
      `without further commands, the timers of the machine "${machine.name}" fail at service time ${timeMs} ms: ` +
        thrownMessage(error),
      { cause: error },
    );
  }
};

/**
 * Wraps a state machine for the simulator, where a fault that raises the alarm on a real replica is a violation. A
 * counterexample should end at the command that caused it, so the state is checked after each one. That needs a state
 * without `slicing`: with `slicing`, only the chunks must be plain data.
 */
export const checkedMachine = <State, Command, Answer, Query, Result>(
  machine: StateMachine<State, Command, Answer, Query, Result>,
): StateMachine<State, Command, Answer, Query, Result> => {
  if (stopsOnFault(machine)) return machine;
  const { name, slicing, onVolume, passTime } = machine;
  if (slicing !== undefined)
    return wrappedMachine(machine, {
      ...stoppingOnFault,
      ...(onVolume && { onVolume: (volume) => checkingViewsOn(volume, onVolume.bind(machine)) }),
      apply: (state, command, turn) =>
        applyBesideView(name, "slicing", slicing, state, () => machine.apply(state, command, turn)),
    });
  // A transaction that leaves a bad value fails by itself.
  const failsByItself = runsInTransactions(machine);
  return wrappedMachine(machine, {
    ...stoppingOnFault,
    apply(state, command, turn) {
      const answer = machine.apply(state, command, turn);
      if (!failsByItself) checkPlain(name, state, "state");
      if (passTime && refusalOf(state, "state") === undefined) checkDeadlines(machine, state, turn.timeMs);
      return answer;
    },
    ...(passTime && {
      passTime(state, timeMs) {
        synchronous("passTime", machine.passTime!(state, timeMs));
        checkPlain(name, state, "state");
      },
    }),
  });
};
