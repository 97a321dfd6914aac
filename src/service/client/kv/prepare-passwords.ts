import { isAccessRefusal } from "../../replication/access-control.ts";
import { hashCostsFeature } from "../../replication/entry.ts";
import type { AccessQuery, AccessResult } from "../../store/auth/access-types.ts";
import { type CheckedCalls, checkedCalls } from "../connection/checked-calls.ts";
import { OperatorError } from "../service-errors.ts";

type Calls = CheckedCalls<unknown, unknown, AccessQuery, AccessResult<{ readonly kind: "status" }>>;

/**
 * Lets the store accept the hashes of `hashPassword`, which record their cost. It refuses them until an entry in its
 * log enables them.
 *
 * @throws OperatorError, QueryError.
 */
export const preparePasswords = async (connection: object): Promise<void> => {
  const { query, lead }: Calls = checkedCalls.get(connection)!;
  const status = await query({ kind: "access", question: { kind: "status" } }, "linearizable", undefined);
  if (status.kind !== "access" || status.hasHashCosts === true) return;
  await lead?.({ kind: "enable", feature: hashCostsFeature }).catch((error: unknown) => {
    // This user may not set passwords either. The store refuses that change, and logs the attempt.
    if (!(error instanceof OperatorError && isAccessRefusal(error.why))) throw error;
  });
};
