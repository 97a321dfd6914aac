import { PlainDataError } from "../../../model/index.ts";
import { LogCorruptError } from "../../host/errors.ts";
import {
  answerFault,
  type Principal,
  type StateMachine,
  type Turn,
  wrappedMachine,
  wrappedOnVolume,
} from "../../replication/index.ts";
import type { LeaseClock } from "./lease-clock.ts";

// biome-ignore lint/suspicious/noExplicitAny: a state machine of any types.
type AnyMachine = StateMachine<any, any, any, any, any>;

/** Sees the answers to commands. `index` is that of the command's log entry. */
export interface AnswerListener {
  onAnswer(answer: unknown, index: number): void;
  /** Access control has answered a command itself. */
  onAccessAnswer(command: unknown, answer: unknown, principal: Principal | undefined, index: number): void;
}

/** What a replica adds to the key-value store, outside the replicated state. */
export interface StoreWatchers {
  readonly answers: AnswerListener;
  readonly leases: LeaseClock;
}

type Access = NonNullable<AnyMachine["access"]>;

const watchedAccess = (access: Access, answers: AnswerListener): Access => ({
  ...access,
  command(state, command, principal, turn) {
    const answer = access.command(state, command, principal, turn);
    if (answer !== null) answers.onAccessAnswer(command, answer, principal, (turn as Turn).index);
    return answer;
  },
});

/** Wraps a state machine to report its errors. A client gets at most an error's message, but the author needs more. */
export const watchedMachine = (
  machine: AnyMachine,
  report: (error: unknown) => void,
  store?: StoreWatchers,
): AnyMachine => {
  const reported = <T>(call: () => T): T => {
    try {
      return call();
    } catch (error) {
      // The host reports damage to its files, and may repair it.
      if (!(error instanceof LogCorruptError)) report(error);
      throw error;
    }
  };
  const watched = <T>(answer: () => T): T => {
    const value = reported(answer);
    const why = machine.answersArePlain ? undefined : answerFault(value);
    if (why === undefined) return value;
    const error = new PlainDataError(why);
    report(error);
    throw error;
  };
  const { parts, access } = machine;
  return wrappedMachine(machine, {
    ...(machine.onVolume && {
      onVolume(volume) {
        const own = machine.onVolume!(volume);
        return wrappedOnVolume(own, watchedMachine(own, report, store));
      },
    }),
    ...(access && store && { access: watchedAccess(access, store.answers) }),
    ...(machine.dueMs && { dueMs: (state) => reported(() => machine.dueMs!(state)) }),
    ...(machine.passTime && { passTime: (state, timeMs) => reported(() => machine.passTime!(state, timeMs)) }),
    ...(store && {
      passTime(state, timeMs) {
        store.leases.onEntry();
        machine.passTime?.(state, timeMs);
      },
    }),
    apply(state, command, turn) {
      const answer = watched(() => machine.apply(state, command, turn));
      store?.answers.onAnswer(answer, turn.index);
      return answer;
    },
    query: (state, query) => watched(() => machine.query(state, query)),
    ...(parts === undefined
      ? {}
      : {
          parts: {
            part(view, query, cursor) {
              const part = watched(() => parts.part(view, query, cursor));
              const result = store?.leases.current(part.result) ?? part.result;
              return result === part.result ? part : { ...part, result };
            },
            join: (all) => parts.join(all),
          },
        }),
  });
};
