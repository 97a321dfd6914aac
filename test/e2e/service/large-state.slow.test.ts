import { expect, it } from "vitest";
import { testCluster } from "../../../src/entries/testing/start-cluster.ts";
import { type StateMachine, slicingOf } from "../../../src/service/replication/index.ts";
import { executedByAll } from "../../support/executed.ts";
import { eventually } from "../processes/replica-processes.ts";

const mebibyte = 2 ** 20;

const blobs: StateMachine<Uint8Array[], number, number, null, number> = {
  name: "blobs",
  version: 1,
  init: () => [],
  hash: (state) => state.length,
  apply: (state, bytes) => state.push(new Uint8Array(bytes).fill(state.length)),
  query: (state) => state.length,
};

it.each([
  ["in one chunk", executedByAll(blobs)],
  ["in the slices of transactions", blobs],
])("a replica catches up from a state that is larger than a message, %s", async (_, machine) => {
  await using cluster = await testCluster(machine, { snapshotEvery: 20, electionTimeoutMs: 2_000 });
  const leader = await cluster.leader();
  const behind = (leader + 1) % 3;
  await cluster.stop(behind);
  const client = cluster.client;
  for (let count = 0; count < 7; count++) await client.execute(10 * mebibyte);
  for (let count = 0; count < 40; count++) await client.execute(1);
  const { applied } = cluster.status(await cluster.leader())!;
  await cluster.restart(behind);
  await eventually("it has caught up", () => cluster.status(behind)!.applied >= applied);
  expect(cluster.status(behind)!.snapshot).toBeGreaterThan(0);
});

it("a state that is too large for one chunk asks for slicing", () => {
  const state = new Array<Uint8Array>(17).fill(new Uint8Array(64 * mebibyte));
  expect(() => slicingOf(blobs).view(state)).toThrow(/takes more than 1 GiB.*`slicing`/);
});
