import { requireRight } from "../backend/access.ts";
import type { Backend } from "../backend/backend.ts";
import type { Call } from "../call.ts";
import type { Decoded } from "../schema/message-types.ts";
import type { MethodName, methods } from "../schema/methods.ts";
import type { Service } from "../service.ts";

type ClusterMethod = {
  [Name in MethodName]: (typeof methods)[Name][0] extends `etcdserverpb.${"Cluster" | "Maintenance"}` ? Name : never;
}[MethodName];

/**
 * For each method of Cluster and Maintenance, whether a request needs an operator's right. These methods need their own
 * check, because they may answer from the replica's status without any request that the store would check.
 */
const operates: { readonly [Name in ClusterMethod]: (request: never) => boolean } = {
  MemberList: () => false,
  Status: () => false,
  Alarm: ({ action }: Decoded<"AlarmRequest">) => action !== 0,
  MemberAdd: () => true,
  MemberRemove: () => true,
  MemberUpdate: () => true,
  MemberPromote: () => true,
  Defragment: () => true,
  Hash: () => true,
  HashKV: () => true,
  Snapshot: () => true,
  MoveLeader: () => true,
  Downgrade: () => true,
};

type AnyMethod = (request: never, ...rest: unknown[]) => Promise<unknown>;

/** Wraps the methods of Cluster and Maintenance with a check of rights. All need a user, and most need an operator. */
export const guarded = (backend: Backend, service: Service): Service => {
  const guards = Object.entries(operates).flatMap(([name, isOperation]) => {
    const method = service[name as MethodName] as AnyMethod | undefined;
    if (method === undefined) return [];
    const guard: AnyMethod = async (request, ...rest) => {
      // A streaming method takes its output before its call, so the call is one argument later.
      const { caller } = rest[name === "Snapshot" ? 1 : 0] as Call;
      await requireRight(backend, isOperation(request) ? "operate" : "connect", caller);
      return method(request, ...rest);
    };
    return [[name, guard]];
  });
  return { ...service, ...Object.fromEntries(guards) };
};
