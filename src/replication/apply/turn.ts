import { clone, refusalOf } from "../../model/index.ts";
import { isError } from "../../model/plain/realm.ts";
import type { Remembered } from "../sessions/client-sessions.ts";
import { MachineStateError } from "../state-machine.ts";
import type { HostIO, Settings } from "./host-options.ts";

/** The text of an error differs between versions of the engine, so it is not part of the replicated state. */
export const machineFailed = { kind: "machine failed" } as const;

/**
 * What only the simulator throws through a state machine is no failure that replicas could agree on: the state machine is
 * at fault, and an answer in its place would hide that.
 */
const rethrowFault = (name: string, error: unknown): void => {
  if (error instanceof MachineStateError) throw error;
  if (isError(error) && (error as { readonly code?: unknown }).code === "FORBIDDEN_GLOBAL")
    throw new Error(`the machine "${name}" is not deterministic: ${error.message}`, { cause: error });
};

/**
 * What a handler of the state machine returns, or that it threw: the same at every replica, if the state machine is
 * deterministic. An answer that is not plain data could be neither sent nor kept in a snapshot: each replica that led would
 * end when the client retries.
 */
export const turnOf = <T>(
  { name, answersArePlain }: Settings["machine"],
  io: Pick<HostIO, "note">,
  run: () => T,
): Remembered<T> => {
  let why: string | undefined;
  try {
    const answer = run();
    why = answersArePlain === true ? undefined : refusalOf(answer, "answer");
    // The answer may be a part of the state, which goes on changing.
    if (why === undefined) return { kind: "answer", answer: answersArePlain === true ? answer : clone(answer) };
  } catch (error) {
    rethrowFault(name, error);
    why = isError(error) ? String(error.message) : "what it threw is no Error";
  }
  io.note("the machine failed", why);
  return machineFailed;
};
