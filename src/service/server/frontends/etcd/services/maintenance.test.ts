import { expect, it } from "vitest";
import { maintenanceService } from "./maintenance.ts";

const status = { leader: 2, term: 3, applied: 5, commit: 6, divergedAt: null, stateSize: { bytes: 70, bytesMax: 800 } };
const numbers = { raftTerm: 3, raftAppliedIndex: 5, raftIndex: 6, dbSize: 70, dbSizeInUse: 70, dbSizeQuota: 800 };

it.each([
  [{}, { leader: 102, isLearner: false, errors: [] }],
  [{ configuration: { learners: [4] } }, { isLearner: true }],
  [{ leader: null }, { leader: 0, errors: ["etcdserver: no leader"] }],
  [{ spaceLow: true, divergedAt: 1 }, { errors: ["memberID:104 alarm:NOSPACE", "memberID:104 alarm:CORRUPT"] }],
])("Status describes a replica with %j", async (changes, expected) => {
  const own = { ...status, configuration: { learners: [2] }, ...changes };
  const service = maintenanceService({
    replica: { header: Number, currentRevision: () => 9, memberIdOf: (id: number) => 100 + id, onLeaderless() {} },
    options: { status: () => own, configuration: { member: 4 } },
    readyFor: async () => undefined,
  } as never);
  const response = await service.Status!({}, { onEnd() {} } as never, null as never);
  expect(response).toMatchObject({ header: 9, ...numbers, ...expected });
});
