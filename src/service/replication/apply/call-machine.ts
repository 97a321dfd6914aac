import { clone } from "../../../model/index.ts";
import { isError } from "../../../model/plain/realm.ts";
import type { Remembered } from "../sessions/client-sessions.ts";
import { answerFault, MachineStateError } from "../state-machine.ts";
import type { HostIO, Settings } from "./host-options.ts";

/**
 * The outcome of a call that threw. It omits the error's message, which may differ between JavaScript engines and would
 * make the replicas diverge.
 */
export const machineFailed = { kind: "machine failed" } as const;

export const thrownMessage = (error: unknown): string =>
  isError(error) ? String(error.message) : typeof error === "string" ? error : "it threw a value that is not an Error";

/** A path or an error may quote a long text from a client. */
const causeLengthMax = 500;

export const shortened = (cause: string): string =>
  cause.length > causeLengthMax ? `${cause.slice(0, causeLengthMax)}…` : cause;

/** The text of an alarm, or nothing if there is no cause. */
export const sentences = (cause: string | undefined, effect: string): readonly string[] =>
  cause === undefined ? [] : [`${shortened(cause)}. ${effect}`];

/**
 * Rethrows a storage error, because other replicas, whose disks work, would get a different result. Also rethrows a
 * nondeterministic call that the simulator caught, which would otherwise stay hidden.
 */
export const rethrowFatal = (name: string, error: unknown): void => {
  if (!isError(error)) return;
  const { code } = error as { readonly code?: unknown };
  if (code === "STORAGE_FAILED" || code === "LOG_CORRUPT") throw error;
  if (code === "FORBIDDEN_GLOBAL")
    throw new Error(`the machine "${name}" is not deterministic: ${error.message}`, { cause: error });
};

/**
 * Calls a handler of the state machine and returns its answer, or "machine failed" if it throws. An answer that is not
 * plain data fails too: it could be neither sent nor stored, so each retry would crash the next leader.
 */
export const callMachine = <T>(
  { name, answersArePlain }: Settings["machine"],
  io: Pick<HostIO, "note">,
  run: () => T,
): Remembered<T> => {
  let why: string | undefined;
  try {
    const answer = run();
    why = answersArePlain === true ? undefined : answerFault(answer);
    // Copy the answer, since it may refer to parts of the state that later commands change.
    if (why === undefined) return { kind: "answer", answer: answersArePlain === true ? answer : clone(answer) };
  } catch (error) {
    // The simulator checks the state after each command, and a "machine failed" answer would hide its finding.
    if (error instanceof MachineStateError) throw error;
    rethrowFatal(name, error);
    why = thrownMessage(error);
  }
  io.note("the machine failed", why);
  return machineFailed;
};

type Attempt<T> =
  | { readonly kind: "value"; readonly value: T }
  | { readonly kind: "fault"; readonly error: unknown; readonly why: string };

/** Calls a part of the state machine that the replica can do without: a timer, a hash or a snapshot. */
export const attempt = <T>({ machine, stopsOnFault }: Settings, run: () => T): Attempt<T> => {
  try {
    return { kind: "value", value: run() };
  } catch (error) {
    if (stopsOnFault) throw error;
    rethrowFatal(machine.name, error);
    return { kind: "fault", error, why: thrownMessage(error) };
  }
};
