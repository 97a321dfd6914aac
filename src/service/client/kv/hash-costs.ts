import { isAccessRefusal } from "../../replication/access-control.ts";
import { hashCostsFeature } from "../../replication/entry.ts";
import type { AccessQuery, AccessResult } from "../../store/auth/access-types.ts";
import { type CheckedCalls, checkedCalls } from "../connection/checked-calls.ts";
import { OperatorError } from "../service-errors.ts";

type Status = { readonly kind: "status" };

/**
 * Lets the store accept password hashes that record their cost. Returns false if the leader does not know that every
 * member supports them, or if the user may not change passwords anyway. @throws OperatorError, QueryError.
 */
export const enableHashCosts = async (connection: object): Promise<boolean> => {
  const {
    query,
    lead,
  }: CheckedCalls<unknown, unknown, AccessQuery, AccessResult<Status>> = checkedCalls.get(connection)!;
  // Ask the replicated state before the leader: after a restart, the leader has forgotten the features of members that
  // are down.
  const status = await query({ kind: "access", question: { kind: "status" } }, "linearizable", undefined);
  if (status.kind !== "access" || lead === null) return false;
  if (status.hasHashCosts === true) return true;
  try {
    await lead({ kind: "enable", feature: hashCostsFeature });
    return true;
  } catch (error) {
    if (error instanceof OperatorError && (error.why === "unsupported" || isAccessRefusal(error.why))) return false;
    throw error;
  }
};
