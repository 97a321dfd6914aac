import { setTimeout as sleep } from "node:timers/promises";
import { CommandError, OperatorError, QueryError } from "../service-errors.ts";

const transientCauses: ReadonlySet<string> = new Set([
  "timeout",
  "overloaded",
  "session expired",
  "answer forgotten",
  "too many sessions",
  "too many commands",
  "no leader",
  "unreachable",
  "transferring",
]);

/** The pause between attempts, since some calls fail at once. */
const retryMs = 100;

/** Whether a call failed for a reason that passes when the cluster is available again. */
export const isOutage = (error: unknown): error is Error =>
  (error instanceof CommandError || error instanceof QueryError || error instanceof OperatorError) &&
  transientCauses.has(error.why);

/**
 * Retries a call for as long as the cluster is unavailable. The call must be safe to repeat. There is no limit on the
 * attempts. So once the call's signal is aborted or its client is closed, the call must stop failing with outage
 * errors, or this would never return.
 */
export const retryDuringOutages = async <T>(call: () => Promise<T>, onOutage?: (error: Error) => void): Promise<T> => {
  for (;;) {
    try {
      return await call();
    } catch (error) {
      if (!isOutage(error)) throw error;
      onOutage?.(error);
      await sleep(retryMs);
    }
  }
};
