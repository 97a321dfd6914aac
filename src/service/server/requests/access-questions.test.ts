import { expect, it } from "vitest";
import type { ReplicaStatus } from "../../replication/index.ts";
import { AccessQuestions } from "./access-questions.ts";
import { Logins } from "./logins.ts";
import { RightsGate } from "./rights-gate.ts";

it.each([
  { hasTls: true, accessControl: 1, act: "connect", isPermitted: false },
  { hasTls: true, accessControl: 0, act: "connect", isPermitted: false },
  { hasTls: false, accessControl: 1, act: "connect", isPermitted: false },
  { hasTls: false, accessControl: 0, act: "operate", isPermitted: false },
  { hasTls: false, accessControl: 0, act: "connect", isPermitted: true },
] as const)("decides about a right if the replica does not answer: %o", async (row) => {
  const { hasTls, accessControl, act, isPermitted } = row;
  const report = () => ({ stateSize: { counts: { accessControl } } }) as unknown as ReplicaStatus;
  const replica = { requests: { receive: () => undefined }, hasAccessControl: true, hasTls, report, status: report };
  const result = await new AccessQuestions(replica, new RightsGate(report), null as never).askLocally(
    act,
    "open///",
    1,
  );
  expect(result?.kind === "access").toBe(isPermitted);
});

/** A replica without TLS that stands still. Its leader takes it for a client. */
const loginsAtStandstill = (isEnabled: boolean): Logins => {
  const status = () => ({ behindForSpace: true, leader: 1 }) as never;
  const receive = (_client: unknown, { ids }: { ids: number[] }) =>
    questions.onReply({ kind: "queries refused", ids, why: "not leader" } as never);
  const replica = { requests: { receive }, hasAccessControl: true, hasTls: false, report: status, status };
  const query = async (_leader: unknown, asked: unknown) =>
    JSON.stringify(asked).includes("status")
      ? { kind: "access", revision: 1, isEnabled }
      : { kind: "refused", revision: 1, why: "permission denied" };
  const questions: AccessQuestions = new AccessQuestions(replica as never, new RightsGate(status), { query });
  return new Logins(questions, () => false, { onFailedLogin: () => undefined });
};

it("a replica that can't learn a password's hash from the leader doesn't call the password wrong", async () => {
  expect(await loginsAtStandstill(true).check("ann", "right", { frontEnd: "native" })).toEqual({
    kind: "unavailable",
    why: "no leader",
  });
});

it("it still serves a client that sends a needless password", async () => {
  expect(await loginsAtStandstill(false).check("ann", "right", { frontEnd: "native" })).toMatchObject({
    isEnabled: false,
  });
});
