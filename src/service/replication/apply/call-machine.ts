import { clone, refusalOf } from "../../../model/index.ts";
import { isError } from "../../../model/plain/realm.ts";
import type { Remembered } from "../sessions/client-sessions.ts";
import { MachineStateError } from "../state-machine.ts";
import type { HostIO, Settings } from "./host-options.ts";

/**
 * The outcome of a call that threw. It omits the error's message, which may differ between JavaScript engines and would
 * make the replicas diverge.
 */
export const machineFailed = { kind: "machine failed" } as const;

/**
 * Rethrows errors that reveal a defect of the state machine: a state that is not plain data, or a nondeterministic call
 * that the simulator caught. A "machine failed" answer would hide them. A storage error is rethrown too, because other
 * replicas, whose disks work, would give a different answer.
 */
const rethrowFault = (name: string, error: unknown): void => {
  if (error instanceof MachineStateError) throw error;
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
    why = answersArePlain === true ? undefined : refusalOf(answer, "answer");
    // Copy the answer, since it may refer to parts of the state that later commands change.
    if (why === undefined) return { kind: "answer", answer: answersArePlain === true ? answer : clone(answer) };
  } catch (error) {
    rethrowFault(name, error);
    why = isError(error) ? String(error.message) : "it threw a value that is not an Error";
  }
  io.note("the machine failed", why);
  return machineFailed;
};
