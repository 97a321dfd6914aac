import { PlainDataError, refusalOf } from "../../../model/index.ts";
import { LogCorruptError } from "../../host/errors.ts";
import { type StateMachine, wrappedMachine } from "../../replication/index.ts";

// biome-ignore lint/suspicious/noExplicitAny: a state machine of any types.
type AnyMachine = StateMachine<any, any, any, any, any>;

/** Minimum interval between two reported errors, since a client may trigger the same one repeatedly. */
const reportEveryMs = 1_000;

/**
 * Wraps a state machine to report its errors. The replicated answer is only "machine failed", since the text of an
 * error depends on the JavaScript engine. But the author of the state machine needs that text.
 */
export const watchedMachine = (
  machine: AnyMachine,
  report: (error: unknown, suppressedCount: number) => void,
): AnyMachine => {
  let reportedAtMs = Number.NEGATIVE_INFINITY;
  let suppressedCount = 0;
  const failed = (error: unknown): unknown => {
    // The host reports damage to its files, and may repair it.
    if (error instanceof LogCorruptError) return error;
    if (performance.now() - reportedAtMs < reportEveryMs) suppressedCount++;
    else {
      report(error, suppressedCount);
      reportedAtMs = performance.now();
      suppressedCount = 0;
    }
    return error;
  };
  const watched = <T>(answer: () => T): T => {
    try {
      const value = answer();
      const why = machine.answersArePlain ? undefined : refusalOf(value, "answer");
      if (why === undefined) return value;
      throw new PlainDataError(why);
    } catch (error) {
      throw failed(error);
    }
  };
  const { parts } = machine;
  return wrappedMachine(machine, {
    ...(machine.onVolume && {
      onVolume(volume) {
        const own = machine.onVolume!(volume);
        const { slicing, checkpointing } = own;
        const upkeep = {
          ...(own.maintain && { maintain: own.maintain.bind(own) }),
          ...(own.checkpointBytes && { checkpointBytes: own.checkpointBytes.bind(own) }),
          ...(own.proceed && { proceed: own.proceed.bind(own) }),
        };
        return { ...watchedMachine(own, report), hash: own.hash.bind(own), slicing, checkpointing, ...upkeep };
      },
    }),
    apply: (state, command, turn) => watched(() => machine.apply(state, command, turn)),
    query: (state, query) => watched(() => machine.query(state, query)),
    ...(parts === undefined
      ? {}
      : {
          parts: {
            part: (view, query, cursor) => watched(() => parts.part(view, query, cursor)),
            join: (all) => parts.join(all),
          },
        }),
  });
};
