import { expect, it } from "vitest";
import { Probes } from "../services/probes.ts";
import { removed } from "../statuses.ts";
import { probeAt } from "./health.ts";

const healthy = { divergedAt: null, hasLeader: true, isRemoved: false, isStopping: false, learners: [] };
const unhealthy = (reason: string): string => `503 {"health":"false","reason":"${reason}"}\n`;
const passed = '200 {"health":"true","reason":""}';

it.each([
  [{ spaceLow: true }, "/health", unhealthy("ALARM NOSPACE")],
  [{ stateSize: { bytes: 990, bytesMax: 1_000 } }, "/health", unhealthy("ALARM NOSPACE")],
  [{ stateSize: { bytes: 989, bytesMax: 1_000 } }, "/health?serializable=true", passed],
  [{ spaceLow: true, divergedAt: 1 }, "/health?exclude=NOSPACE", unhealthy("ALARM CORRUPT")],
  [{ hasLeader: false }, "/health?serializable=false", unhealthy("RAFT NO LEADER")],
  [{ hasLeader: false, isStopping: true }, "/health?serializable=true", passed],
  [{ isStopping: true }, "/health", unhealthy("this replica is stopping")],
  [{ isRemoved: true }, "/health?serializable=true", unhealthy(removed.message)],
  [{ divergedAt: 1 }, "/readyz/data_corruption", "503 [-]data_corruption failed: alarm activated: CORRUPT\n\n"],
  [{ spaceLow: true }, "/readyz/data_corruption?verbose", "200 [+]data_corruption ok\nok\n"],
  [{ learners: [4] }, "/readyz/non_learner", "503 [-]non_learner failed: not supported for learner\n\n"],
  [{ isStopping: true }, "/readyz/shutdown", "503 [-]shutdown failed: this replica is stopping\n\n"],
  [{ hasLeader: false }, "/readyz/linearizable_read", "503 [-]linearizable_read failed: etcdserver: no leader\n\n"],
  [{ hasLeader: false }, "/readyz?exclude=linearizable_read", "200 ok\n"],
  [{ isStopping: true, isRemoved: true }, "/livez", "200 ok\n"],
])("a replica with %j answers %s", async (changes, target, expected) => {
  const { hasLeader, isRemoved, isStopping, learners, ...status } = { ...healthy, ...changes };
  // In a standstill, serializable probes read through `query`, so they need no store here.
  const probes = new Probes({
    replica: { hasLeader, standsStill: true, status: { ...status, configuration: { learners } } },
    options: { configuration: { member: 4 }, isRemoved: () => isRemoved },
    hasCaughtUp: true,
    query: async () => null,
  } as never);
  if (isStopping) probes.announceStop();
  const [path = "", query] = target.split("?");
  const page = await probeAt(probes, path)!(new URLSearchParams(query));
  expect(`${page.status} ${page.text}`).toBe(expected);
});
