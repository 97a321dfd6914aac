// Requests about users and roles travel like other commands and queries, but have their own types.
import type {
  AccessAnswer,
  AccessChange,
  AccessCommand,
  AccessQuery,
  AccessQuestion,
  AccessResult,
} from "../../../../store/auth/access-types.ts";
import { type Caller, principalOf } from "../../../requests/caller.ts";
import { accepted, noLeader, statusOfRefusal } from "../statuses.ts";
import type { Backend } from "./backend.ts";

/** How long a check of rights waits for this replica's own answer before it asks the leader. */
const localMsMax = 250;

/** Changes users, roles or tokens, and returns the store's revision. @throws Status. */
export const changeAccess = async (backend: Backend, change: AccessChange, caller: Caller): Promise<number> => {
  const command: AccessCommand = { kind: "access", change };
  return accepted("access", (await backend.execute(command as never, { caller })) as AccessAnswer).revision;
};

/** @throws Status. */
export const askAccess = async <Question extends AccessQuestion>(
  backend: Backend,
  question: Question,
  caller: Caller,
): Promise<AccessResult<Question> & { readonly kind: "access" }> => {
  const query: AccessQuery = { kind: "access", question };
  const result = (await backend.query(query as never, "linearizable", { caller })) as AccessResult<Question>;
  if (result.kind === "refused") throw statusOfRefusal(result);
  return result;
};

/**
 * Checks that the caller has a right, before a method runs. A serializable answer is enough to grant the right, because
 * every request that reads keys or changes the cluster is checked again. So listing the members and reading the status
 * work without a leader.
 *
 * @throws Status.
 */
export const requireRight = async (
  backend: Backend,
  act: (AccessQuestion & { readonly kind: "may" })["act"],
  caller: Caller,
): Promise<void> => {
  const { questions } = backend.options.handler;
  const local = await questions.askLocally(act, principalOf(caller), localMsMax);
  if (local?.kind === "access") return;
  const result = (await questions.ask({ kind: "may", act }, principalOf(caller), "linearizable")) ?? local;
  if (result === null) throw noLeader;
  accepted("access", result);
};
