import { rmSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";
import { ServiceConnection } from "../../src/service/client/index.ts";
import { readReplicaConfiguration } from "../../src/service/server/index.ts";
import type { ReplicaReport } from "../../src/service/wire/index.ts";
import { until } from "../support/until.ts";
import { MixedCluster } from "./mixed-cluster.ts";
import { changeFile } from "./release.ts";

const machine = fileURLToPath(new URL("../e2e/service/faulty-machine.mjs", import.meta.url));

it("faults of a state machine stop only a replica of 0.5.0, which replays them once it is upgraded", async () => {
  await using cluster = await MixedCluster.of("0.5.0", "key-value");
  for (const file of cluster.cluster.replicaFiles.values()) {
    rmSync(readReplicaConfiguration(file).directory, { recursive: true });
    changeFile(file, { machine, snapshotEvery: 30, etcd: undefined, retention: undefined });
  }
  await Promise.all([cluster.start(0, "released"), cluster.start(1, "current"), cluster.start(2, "current")]);
  await using client = await ServiceConnection.open({ cluster: cluster.cluster.clusterFile, timeoutMs: 120_000 });
  const agreed = (isAwaited: (report: ReplicaReport) => unknown = () => true) =>
    until(async () => {
      const reports = [...(await client.status()).values()].filter((report) => report !== null);
      const hashes = new Set(reports.map((report) => `${report.hashedAt} ${report.stateHash}`));
      return reports.length === 3 && hashes.size === 1 && reports.every(isAwaited) && reports;
    });
  const upgradeAfter = async (cause: string) => {
    await until(() => cluster.outputOf(0).includes(cause));
    await cluster.stop(0);
    await cluster.start(0, "current");
    await agreed(({ stateFault }) => stateFault?.includes(cause));
    await client.execute("repair");
    return agreed(({ stateFault, snapshot }) => stateFault === null && snapshot > 0);
  };

  await client.execute("NaN");
  const [withNaN] = await agreed();
  expect(withNaN!.stateHash).not.toBeNull();
  for (let count = 0; count < 35; count++) await client.execute("count");
  await upgradeAfter("state.value: NaN");

  await cluster.stop(0);
  await cluster.start(0, "released");
  await agreed();
  await client.execute("deadline");
  const reports = await upgradeAfter("no such user");
  expect(reports.map(({ divergedAt }) => divergedAt)).toEqual([null, null, null]);
  cluster.assertRunning();
});
