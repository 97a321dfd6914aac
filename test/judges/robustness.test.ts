import { setTimeout as sleep } from "node:timers/promises";
import { expect, it } from "vitest";
import { readReplicaConfiguration } from "../../src/service/server/index.ts";
import { reportsAtOneIndex } from "../e2e/processes/replica-processes.ts";
import { EtcdCluster } from "./cluster.ts";
import { disturbLeaders, faultSeconds } from "./faults.ts";
import { persistedRequests } from "./persisted-requests.ts";
import { robustnessDriver } from "./programs.ts";
import { Running } from "./run.ts";

// etcd's traffic generators and its validator, in go/robustness. Their client has no TLS.

/** The validator's work grows faster than the history, so a long run consists of rounds on new clusters. */
const roundSeconds = 20;
const workloads = ["EtcdPutDeleteLease", "Kubernetes", "KubernetesCreateDelete"];
const rounds = Array.from({ length: Math.ceil(faultSeconds / roundSeconds) }, (_, at) => ({
  round: at + 1,
  workload: workloads[at % workloads.length]!,
}));

const validate = async (flags: readonly string[], meanwhile: (cluster: EtcdCluster) => Promise<unknown>) => {
  const program = await robustnessDriver();
  // Without snapshots, the log keeps every request.
  await using cluster = await EtcdCluster.start("plain", { fields: { snapshotEvery: 1_000_000_000 } });
  await using driver = new Running(program, [...flags, ...cluster.endpoints]);
  await driver.prints("started");
  const faults = await meanwhile(cluster);
  driver.child.stdin.write("\n");
  await driver.prints("finished");

  await using client = await cluster.processes.client();
  expect(new Set((await reportsAtOneIndex(client)).map(({ stateHash }) => stateHash)).size).toBe(1);
  const { directory } = readReplicaConfiguration(cluster.processes.fileOf(0));
  await cluster.processes.end(0);
  driver.child.stdin.end(JSON.stringify(await persistedRequests(directory)));
  const { code, stdout, output } = await driver.ended;
  expect(code, output).toBe(0);
  return { verdict: JSON.parse(stdout.trim().split("\n").at(-1)!), faults, output: output.slice(-10_000) };
};

it.each(rounds)("round $round: $workload is valid while leaders are killed and paused", async ({ workload }) => {
  const { verdict, faults, output } = await validate([`-workload=${workload}`], (cluster) =>
    disturbLeaders(cluster, roundSeconds),
  );
  console.log(workload, JSON.stringify(faults), JSON.stringify(verdict));
  const valid = { assumptions: "Success", linearization: "Success", watch: "Success", serializable: "Success" };
  expect(verdict, output).toMatchObject(valid);
  expect(verdict.succeeded).toBeGreaterThan(500);
  expect(verdict.events).toBeGreaterThan(500);
});

it("the validator notices one dropped event", async () => {
  const { verdict } = await validate([`-workload=${workloads[0]}`, "-drop-event"], () => sleep(3_000));
  expect(verdict).toMatchObject({ linearization: "Success", watch: expect.stringMatching(/^Failure/) });
});
