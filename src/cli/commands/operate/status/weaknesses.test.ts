import { expect, it } from "vitest";
import { configurationOf } from "../../../../service/consensus/raft/configuration.ts";
import type { ReplicaReport } from "../../../../service/wire/index.ts";
import { weaknessesOf } from "./weaknesses.ts";

/** Replica 0 leads. It had committed entry 100 when the command began, and has committed many more since. */
const weaknessesWith = (changes: Record<number, object>, voters = [0, 1, 2]) => {
  const healthy = {
    leader: 0,
    term: 3,
    commit: 90_000,
    applied: 100,
    unreached: [] as ReplicaReport["unreached"],
    configuration: configurationOf(voters),
  };
  const answers = [0, 1, 2].map((member) => ({ member, ...healthy, ...changes[member] }) as ReplicaReport);
  const reports = new Map(answers.map((report) => [report.member, report]));
  return weaknessesOf({ reports, answers, leading: answers[0]!, targetIndex: 100, failures: new Map() });
};
const unreached = (id: number, why: string) => ({ unreached: [{ id, why }] });

it.each([
  [{}, []],
  [{ 2: { leader: null } }, ["Replica 2 does not follow the leader."]],
  [{ 2: { term: 2 } }, ["Replica 2 does not follow the leader."]],
  [{ 2: { applied: 99 } }, ["Replica 2 lags: it has applied entry 99 of 90000."]],
  [{ 2: { catchesUp: true } }, ["Replica 2 is catching up."]],
  [{ 0: { syncPendingMs: 2_000 } }, ["Replica 0 has waited for its disk for 2.0 s."]],
  [{ 1: unreached(2, "CAUSE"), 2: unreached(1, "see its log") }, ["Replica 1 cannot reach replica 2: CAUSE."]],
  // Replica 1 has not noticed yet that the connection has ended.
  [{ 2: unreached(1, "see its log") }, ["Replica 2 cannot reach replica 1: see its log."]],
])("the weaknesses of a cluster with %j are %j", (changes, expected) => {
  expect(weaknessesWith(changes)).toEqual(expected);
});

it("a member without a client address counts as unreachable", () => {
  expect(weaknessesWith({}, [0, 1, 2, 3])).toEqual([
    "1 of 4 replicas unreachable: 3.",
    "Replica 3: its client address is unknown.",
  ]);
});
