import type Long from "long";
import type { NodeId } from "../../../../../model/index.ts";
import { OperatorError } from "../../../../client/service-errors.ts";
import type { Configuration } from "../../../../consensus/raft/index.ts";
import { isAccessRefusal } from "../../../../replication/access-control.ts";
import { membersIn } from "../../../replica/member-registry.ts";
import { type Backend, probe, type StoreConnection } from "../backend/backend.ts";
import type { Call } from "../call.ts";
import { etcdStatus, noLeader, outcomeUnknown, ownStatus, type Status, statusOfRefusal } from "../statuses.ts";

const tooFewStarted: Status = etcdStatus(
  "failedPrecondition",
  "re-configuration failed due to not enough started members",
);

const statusOfOperation = ({ why, happened, message }: OperatorError, lags: Status | undefined): Status => {
  if (happened !== "no") return outcomeUnknown;
  if (isAccessRefusal(why)) return statusOfRefusal({ why });
  if (why === "no leader") return noLeader;
  if (why === "no majority") return tooFewStarted;
  if (why === "lags" && lags !== undefined) return lags;
  return ownStatus("failedPrecondition", message);
};

/** Sends requests of an operator to the leader. `lags` is etcd's status for a member that is behind. @throws Status. */
export const operate = <T>(
  backend: Backend,
  call: Call,
  work: (client: StoreConnection) => Promise<T>,
  lags?: Status,
): Promise<T> =>
  backend.withClient(call.caller, work).catch((error: unknown) => {
    throw error instanceof OperatorError ? statusOfOperation(error, lags) : error;
  });

/** The members, with every change that was committed before the call. */
export const currentMembers = async (backend: Backend, call: Call): Promise<Configuration> => {
  const result = await backend.query(probe, "linearizable", call);
  if (result.kind === "refused" && result.why !== "lease ended") throw statusOfRefusal(result);
  return backend.configuration();
};

/** The member that has this id in etcd's API, or undefined if there is none. */
export const memberWithId = (backend: Backend, configuration: Configuration, id: Long): NodeId | undefined =>
  [...membersIn(configuration)].find((member) => backend.replica.memberIdOf(member).equals(id));
