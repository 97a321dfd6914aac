import { expect, it } from "vitest";
import type { RequestLog } from "../../log/request-log.ts";
import type { Call } from "./call.ts";
import { logCall } from "./call-log.ts";
import { type MethodName, methodNames } from "./schema/methods.ts";
import { codes } from "./statuses.ts";

/** The line that a successful call of this duration gets. */
const lineOf = (method: MethodName, ms: number): string => {
  let line = "none";
  const log: Pick<RequestLog, "onEtcdChange" | "onSlow"> = {
    onEtcdChange: () => {
      line = "change";
    },
    onSlow: () => {
      line = "slow";
    },
  };
  logCall(log as RequestLog, { connection: {} } as Call, method, ms, codes.ok);
  return line;
};

it("changes of the members, of the leader and of access control are logged with their client's address", () => {
  expect(methodNames.filter((method) => lineOf(method, 0) === "change").sort()).toEqual([
    "AuthDisable",
    "AuthEnable",
    "MemberAdd",
    "MemberPromote",
    "MemberRemove",
    "MemberUpdate",
    "MoveLeader",
  ]);
});

it("a call is slow from 500 ms on, unless it is a stream, waits for a lock, or hashes a password", () => {
  expect([lineOf("Put", 499), lineOf("Put", 500)]).toEqual(["none", "slow"]);
  for (const method of [
    "Watch",
    "LeaseKeepAlive",
    "Lock",
    "Campaign",
    "Authenticate",
    "UserAdd",
    "UserChangePassword",
  ] as const)
    expect(lineOf(method, 60_000), method).toBe("none");
});
