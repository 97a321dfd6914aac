import { expect, it } from "vitest";
import { eventLevel, logText } from "../replica/event-text.ts";
import { ReplicaLog } from "./replica-log.ts";
import { RequestLog } from "./request-log.ts";

const logging = () => {
  const lines: string[] = [];
  const log = new ReplicaLog((event) => lines.push(`${eventLevel(event)} ${logText(event)}`));
  return { lines, requests: new RequestLog(log) };
};

const from = (port: number, host = "10.0.0.7") => ({ principal: undefined, address: `${host}:${port}` });
const transfer = { kind: "transfer", to: 1 } as const;

it("an operator's request is logged with its outcome, unless its client repeats it by itself", () => {
  const { lines, requests } = logging();
  requests.onOperated({ kind: "change members", change: { voters: [3], removed: [1] } }, null, from(5));
  for (const refusal of ["outcome unknown", "not leader", "too early"]) requests.onOperated(transfer, refusal, from(5));
  requests.onEtcdChange("MemberRemove", "PermissionDenied", from(5));
  expect(lines).toEqual([
    "info an unidentified client asked to promote replica 3 to voter and remove replica 1: done (from 10.0.0.7:5)",
    "warn an unidentified client asked to make replica 1 the leader: the outcome is unknown (from 10.0.0.7:5)",
    "warn etcd call MemberRemove of an unidentified client ended with PermissionDenied (from 10.0.0.7:5)",
  ]);
});

it.each<[string, (requests: RequestLog, sender: ReturnType<typeof from>, count: number) => void]>([
  ["failed logins", (requests, { address }) => requests.onFailedLogin("root", "etcd", address)],
  ["slow requests", (requests, sender, count) => requests.onSlow("etcd Put", 500 + count, sender)],
  ["refused changes", (requests, sender) => requests.onOperated(transfer, "no majority", sender)],
])("%s are repeats if they differ only in the port or a duration, and the first 5 are written", (_kind, add) => {
  const { lines, requests } = logging();
  for (let count = 1; count <= 9; count++) add(requests, from(count), count);
  add(requests, from(1, "10.0.0.8"), 1);
  expect(lines.map((line) => /^warn .* \(from (.*)\)$/.exec(line)?.[1])).toEqual([
    ...[1, 2, 3, 4, 5].map((port) => `10.0.0.7:${port}`),
    "10.0.0.8:1",
  ]);
});

it("a flood of different failed logins hides no slow request, and no successful change", () => {
  const { lines, requests } = logging();
  for (let user = 0; user < 100; user++) requests.onFailedLogin(`user ${user}`, "etcd", undefined);
  expect(lines.splice(0)).toHaveLength(32 + 5);
  requests.onSlow("http PUT", 1_500, from(5));
  expect(lines.splice(0)).toEqual([
    "warn slow request: http PUT of an unidentified client took 1.5 s (from 10.0.0.7:5)",
  ]);
  for (let count = 0; count < 60; count++) requests.onOperated(transfer, null, from(5));
  expect(lines).toHaveLength(60);
});

it("a long name is cut in the middle to 100 characters", () => {
  const { lines, requests } = logging();
  requests.onFailedLogin(`a${"-".repeat(254)}z`, "native", undefined);
  expect(lines).toEqual([expect.stringMatching(/^warn login failed \(native\): wrong password for user "a.{98}z"$/)]);
});
