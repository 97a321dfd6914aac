import { ClientClosedError, CommandError } from "../../../client/service-errors.ts";
import type { ManagementRefusal } from "../../../store/auth/access-types.ts";
import type { EtcdRefusal, EtcdRefused } from "../../../store/etcd/etcd-types.ts";
import { keyValueLimits } from "../../../store/index.ts";
import { depthMax } from "../../../store/kv/command-shape.ts";

/** The status codes of gRPC. */
export const codes = {
  ok: 0,
  canceled: 1,
  unknown: 2,
  invalidArgument: 3,
  deadlineExceeded: 4,
  notFound: 5,
  permissionDenied: 7,
  resourceExhausted: 8,
  failedPrecondition: 9,
  outOfRange: 11,
  unimplemented: 12,
  internal: 13,
  unavailable: 14,
  unauthenticated: 16,
} as const;

/** The error with which a call fails, thrown by its method. Clients recognize etcd's errors by their exact messages. */
export class Status {
  readonly code: number;
  readonly message: string;

  constructor(code: number, message: string) {
    this.code = code;
    this.message = message;
  }
}

/** One of etcd's own errors. */
export const etcdStatus = (code: keyof typeof codes, text: string): Status =>
  new Status(codes[code], `etcdserver: ${text}`);

/** An error that etcd does not have. */
export const ownStatus = (code: keyof typeof codes, text: string): Status =>
  new Status(codes[code], `quorate: ${text}`);

export const canceled: Status = etcdStatus("canceled", "request canceled");
export const noLeader: Status = etcdStatus("unavailable", "no leader");
export const stopped: Status = etcdStatus("unavailable", "server stopped");
export const sourceChanged: Status = ownStatus(
  "unavailable",
  "this replica repairs its disk, or has no space to follow the leader: try again, or use another one",
);
export const removed: Status = ownStatus("unavailable", "this replica was removed from the cluster: use another one");
export const timedOut: Status = etcdStatus("unavailable", "request timed out");
export const tooManyRequests: Status = etcdStatus("resourceExhausted", "too many requests");
export const requestTooLarge: Status = etcdStatus("invalidArgument", "request is too large");
export const tooDeep: Status = ownStatus("invalidArgument", `transactions may be nested at most ${depthMax} deep`);

/**
 * The status of a write that may still take effect. The text is etcd's, but the code is `Unknown`, because some clients
 * retry after etcd's code `Unavailable`.
 */
export const outcomeUnknown: Status = etcdStatus("unknown", "request timed out");

/**
 * Changes the code to `Unknown`, for a write that may take effect. etcd's Go client repeats any call after `Canceled`
 * or `DeadlineExceeded`.
 */
export const withoutRetry = ({ message }: Status): Status => new Status(codes.unknown, message);

const noSpace = etcdStatus("resourceExhausted", "mvcc: database space exceeded");
const permissionDenied = etcdStatus("permissionDenied", "permission denied");
const emptyUser = etcdStatus("invalidArgument", "user name is empty");
const invalidManagement = etcdStatus("invalidArgument", "invalid auth management");

const statusByRefusal: Readonly<Record<EtcdRefusal | ManagementRefusal, Status>> = {
  malformed: ownStatus("invalidArgument", "the request has a value that is not valid"),
  "empty key": etcdStatus("invalidArgument", "key is not provided"),
  "key too large": ownStatus("invalidArgument", `a key has at most ${keyValueLimits.keyBytesMax} bytes`),
  "value too large": requestTooLarge,
  "too many operations": etcdStatus("invalidArgument", "too many operations in txn request"),
  "too large": ownStatus("invalidArgument", "the request reads too much at once: split it, or use Range"),
  "duplicate key": etcdStatus("invalidArgument", "duplicate key given in txn request"),
  "lease ended": etcdStatus("notFound", "requested lease not found"),
  "too many leases": ownStatus("resourceExhausted", "there are too many leases: let keys share them"),
  compacted: etcdStatus("outOfRange", "mvcc: required revision has been compacted"),
  "future revision": etcdStatus("outOfRange", "mvcc: required revision is a future revision"),
  "no space": noSpace,
  "key not found": etcdStatus("invalidArgument", "key not found"),
  "value provided": etcdStatus("invalidArgument", "value is provided"),
  "lease provided": etcdStatus("invalidArgument", "lease is provided"),
  "lease exists": etcdStatus("failedPrecondition", "lease already exists"),
  "ttl too large": etcdStatus("outOfRange", "too large lease TTL"),
  "too deep": tooDeep,
  // The first epoch of a leader ends this refusal.
  "not upgraded": noLeader,
  "permission denied": permissionDenied,
  "certificate revoked": permissionDenied,
  "no user": emptyUser,
  "authentication failed": etcdStatus("unauthenticated", "invalid auth token"),
  "empty user name": emptyUser,
  "empty role name": etcdStatus("invalidArgument", "role name is empty"),
  "user exists": etcdStatus("failedPrecondition", "user name already exists"),
  "role exists": etcdStatus("failedPrecondition", "role name already exists"),
  "no such user": etcdStatus("failedPrecondition", "user name not found"),
  "no such role": etcdStatus("failedPrecondition", "role name not found"),
  "role not granted": etcdStatus("failedPrecondition", "role is not granted to the user"),
  "permission not granted": etcdStatus("failedPrecondition", "permission is not granted to the role"),
  "certificate not revoked": invalidManagement,
  "invalid range": invalidManagement,
  "root is needed": invalidManagement,
  "no root user": etcdStatus("failedPrecondition", "root user does not exist"),
  "no root role": etcdStatus("failedPrecondition", "root user does not have root role"),
  "not enabled": etcdStatus("failedPrecondition", "authentication is not enabled"),
  "needs tls": ownStatus("failedPrecondition", "authentication needs TLS between the replicas: give them certificates"),
  "too many rules": ownStatus("resourceExhausted", "users and roles may take at most 4 MiB: delete some"),
};

export const statusOfRefusal = ({ why }: { readonly why: keyof typeof statusByRefusal }): Status =>
  statusByRefusal[why];

/** Returns an answer of the store, which must be of this kind. @throws Status if it is a refusal. */
export const accepted = <Reply extends { readonly kind: string }, Kind extends Reply["kind"]>(
  kind: Kind,
  reply: Reply,
): Reply & { readonly kind: Kind } => {
  if (reply.kind === kind) return reply as Reply & { readonly kind: Kind };
  if (reply.kind === "refused") throw statusOfRefusal(reply as unknown as EtcdRefused);
  throw new Error(`the store answered "${reply.kind}" instead of "${kind}"`);
};

const statusOfCommand = ({ why, happened }: CommandError): Status => {
  if (happened !== "no") return outcomeUnknown;
  if (why === "too large") return requestTooLarge;
  if (why === "disk full") return noSpace;
  return why === "timeout" || why === "session expired" ? timedOut : tooManyRequests;
};

/** The status for whatever a method throws. */
export const statusOf = (error: unknown): Status => {
  if (error instanceof Status) return error;
  if (error instanceof CommandError) return statusOfCommand(error);
  if (error instanceof ClientClosedError) return error.happened === "no" ? stopped : outcomeUnknown;
  return ownStatus("unknown", `internal error: ${(error as Error)?.message}`);
};
