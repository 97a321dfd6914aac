// Classifies calls by their possible effects, as far as those are known before the method runs.
import type { Consistency } from "../../../replication/index.ts";
import type { Decoded } from "./schema/message-types.ts";
import type { MethodName } from "./schema/methods.ts";

/** Methods that a client may safely repeat. That includes `Authenticate`: a second token is as good as the first. */
const repeatable: readonly MethodName[] = [
  "Range",
  "LeaseTimeToLive",
  "LeaseLeases",
  "MemberList",
  "Alarm",
  "Status",
  "Hash",
  "HashKV",
  "AuthStatus",
  "Authenticate",
  "UserGet",
  "UserList",
  "RoleGet",
  "RoleList",
  "Leader",
  "HealthCheck",
  "HealthList",
];

/** Methods that send at most one command. `Backend` sets `Call.mayHaveWritten` when it sends that command. */
const tracked: readonly MethodName[] = [
  "Put",
  "DeleteRange",
  "Txn",
  "Compact",
  "LeaseRevoke",
  "Unlock",
  "Proclaim",
  "Resign",
];

const startUnwritten: ReadonlySet<MethodName> = new Set([...repeatable, ...tracked]);

/**
 * Whether a unary call must be assumed to have written as soon as it starts, because `Backend` does not track its
 * writes.
 */
export const writesUntracked = (method: MethodName): boolean => !startUnwritten.has(method);

const isSerializable = ({ success, failure }: Decoded<"TxnRequest">): boolean =>
  success.length + failure.length > 0 &&
  [...success, ...failure].every((operation) => operation.request_range?.serializable === true);

const isLocal = (method: MethodName, request: object): boolean => {
  if (method === "Range" || method === "RangeStream") return (request as Decoded<"RangeRequest">).serializable;
  if (method === "Txn") return isSerializable(request as Decoded<"TxnRequest">);
  if (method === "MemberList") return !(request as Decoded<"MemberListRequest">).linearizable;
  return method === "Status" || method === "Hash" || method === "HashKV";
};

/** `serializable` for a call that only reads this replica's own state, and so needs no majority. */
export const consistencyOfCall = (method: MethodName, request: object): Consistency =>
  isLocal(method, request) ? "serializable" : "linearizable";
