import { runInNewContext } from "node:vm";

/** Less than the shortest time after which a step counts as endless. */
const timeoutMs = 800;

/** Runs users' code on input for which it need not end. Returns undefined if it had to be stopped. */
export const withinTime = <Result>(work: () => Result): Result | undefined => {
  try {
    return runInNewContext("work()", { work }, { timeout: timeoutMs });
  } catch (thrown) {
    if (Object(thrown).code === "ERR_SCRIPT_EXECUTION_TIMEOUT") return undefined;
    throw thrown;
  }
};
