import { expect, it } from "vitest";
import { testCluster } from "../../../src/entries/testing/start-cluster.ts";
import { type StateMachine, slicingOf } from "../../../src/service/replication/index.ts";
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

it("a replica catches up from a state without slicing that is larger than a message", async () => {
  await using cluster = await testCluster(blobs, { snapshotEvery: 20, electionTimeoutMs: 2_000 });
  const leader = await cluster.leader();
  const behind = (leader + 1) % 3;
  await cluster.stop(behind);
  const client = cluster.client;
  await client.execute(70 * mebibyte);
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
