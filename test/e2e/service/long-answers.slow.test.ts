import { setTimeout as sleep } from "node:timers/promises";
import { expect, it } from "vitest";
import { testCluster } from "../../../src/entries/testing/start-cluster.ts";
import { KeyValueClient } from "../../../src/service/client/index.ts";
import { streamRange } from "../../../src/service/client/kv/range-stream.ts";
import { LocalReplicas } from "./local-replicas.ts";

const values = 200;
const valueBytes = 1_000_000;

it("a replica produces the parts of a long response only as fast as they are read", async () => {
  let made = 0;
  await using local = await LocalReplicas.start({
    replicas: 1,
    onMark: (_module, name) => {
      if (name === "an answer in parts") made++;
    },
  });
  const { clusterFile } = local.cluster;
  await using client = await KeyValueClient.open({ cluster: clusterFile, timeoutMs: 60_000 });
  for (let at = 0; at < values; at++) await client.put(`${1_000 + at}`, new Uint8Array(valueBytes).fill(at));
  await using reader = await KeyValueClient.open({ cluster: clusterFile, timeoutMs: 60_000 });
  let read = 0;
  for await (const { entries, revision } of streamRange(reader, { key: "1", end: "\0" }, "linearizable")) {
    if (read === 0) {
      // Wait until back-pressure stops the replica. The parts produced so far are in the buffers.
      for (let before = -1; before !== made; await sleep(1_000)) before = made;
      expect(made).toBeLessThan(values / 2);
      await client.put("1000", "later");
    }
    expect(revision).toBe(values + 1);
    for (const { value } of entries) expect([value.length, value[0]]).toEqual([valueBytes, read++ % 256]);
  }
  expect(read).toBe(values);
});

it("another replica continues a long answer at its revision if the first one freezes", async () => {
  await using cluster = await testCluster({ electionTimeoutMs: 2_000 });
  const writer = await cluster.connect({ timeoutMs: 60_000 });
  for (let at = 0; at < values; at++) await writer.put(`${1_000 + at}`, new Uint8Array(valueBytes / 2));
  const reader = await cluster.connect({ timeoutMs: 60_000 });
  cluster.cut(reader, [1, 2]);
  let read = 0;
  for await (const { entries, revision } of streamRange(reader, { key: "1", end: "\0" }, "linearizable")) {
    if (read === 0) {
      await cluster.heal();
      cluster.pause(0);
      await writer.delete(`${999 + values}`);
    }
    expect(revision).toBe(values + 1);
    for (const { key } of entries) expect(Buffer.from(key).toString()).toBe(`${1_000 + read++}`);
  }
  expect(read).toBe(values);
});
