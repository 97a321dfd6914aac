import type { Socket } from "node:net";
import { remoteAddressOf } from "../../../host/transport/remote-address.ts";
import { type RequestLog, type Sender, slowMsMin } from "../../log/request-log.ts";
import { principalOf } from "../../requests/caller.ts";
import type { Call } from "./call.ts";
import { codeNames } from "./call-metrics.ts";
import { type MethodName, methodNames, methods } from "./schema/methods.ts";
import { codes } from "./statuses.ts";

/** Streams, locks and elections wait for other clients, and hashing a password is slow on purpose. */
const waitingMethods: readonly MethodName[] = ["Lock", "Campaign", "Authenticate", "UserAdd", "UserChangePassword"];
const timedMethods: ReadonlySet<MethodName> = new Set(
  methodNames.filter((method) => methods[method][1] === "unary" && !waitingMethods.includes(method)),
);

const changingMethods: ReadonlySet<MethodName> = new Set([
  "MemberAdd",
  "MemberRemove",
  "MemberUpdate",
  "MemberPromote",
  "MoveLeader",
  "AuthEnable",
  "AuthDisable",
]);

/** By the object that identifies a connection to its calls. */
const addresses = new WeakMap<object, string | undefined>();

export const rememberAddress = (connection: object, socket: Socket): void =>
  void addresses.set(connection, remoteAddressOf(socket));

export const addressOfCall = ({ connection }: Call): string | undefined => addresses.get(connection);

/** A call that ended before it was identified has no caller. */
const senderOf = (call: Call): Sender => ({
  principal: call.caller === undefined ? undefined : principalOf(call.caller),
  address: addressOfCall(call),
});

/** Logs a call that has ended, if it was slow or changes the cluster. */
export const logCall = (log: RequestLog, call: Call, method: MethodName, ms: number, code: number): void => {
  if (changingMethods.has(method)) log.onEtcdChange(method, codeNames[code]!, senderOf(call));
  else if (ms >= slowMsMin && timedMethods.has(method))
    log.onSlow(`etcd ${method}`, ms, senderOf(call), code === codes.ok ? "" : codeNames[code]);
};
