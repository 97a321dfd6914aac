import { requireRight } from "../backend/access.ts";
import type { Backend } from "../backend/backend.ts";
import type { Call } from "../call.ts";
import type { Decoded } from "../schema/message-types.ts";
import type { MethodName, methods } from "../schema/methods.ts";
import type { Service } from "../service.ts";

type ClusterMethod = {
  [Name in MethodName]: (typeof methods)[Name][0] extends `etcdserverpb.${"Cluster" | "Maintenance"}` ? Name : never;
}[MethodName];

/** The methods that may answer from the replica's status, without a request that the store would see. */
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

/** Lets the methods of Cluster and Maintenance run only for a user, and those that change something only for an operator. */
export const guarded = (backend: Backend, service: Service): Service => {
  const guards = Object.entries(operates).flatMap(([name, isOperation]) => {
    const method = service[name as MethodName] as AnyMethod | undefined;
    if (method === undefined) return [];
    const guard: AnyMethod = async (request, ...rest) => {
      // A stream has its output before the call.
      const { caller } = rest[name === "Snapshot" ? 1 : 0] as Call;
      await requireRight(backend, isOperation(request) ? "operate" : "connect", caller);
      return method(request, ...rest);
    };
    return [[name, guard]];
  });
  return { ...service, ...Object.fromEntries(guards) };
};
