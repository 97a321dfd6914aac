import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { KeyValueClient } from "../../../src/service/client/index.ts";
import { readReplicaConfiguration } from "../../../src/service/server/index.ts";
import { addressText } from "../../../src/service/wire/index.ts";
import { eventually } from "../processes/replica-processes.ts";
import { LocalReplicas } from "./local-replicas.ts";

it("metrics count revisions, history, leases, files and watches, and each gauge of the manual exists", async () => {
  await using replicas = await LocalReplicas.start({ replicas: 1, etcd: "plain" });
  await using kv = await KeyValueClient.open({ cluster: replicas.cluster.clusterFile, timeoutMs: 120_000 });
  const { admin } = readReplicaConfiguration(replicas.cluster.replicaFiles.get(0)!);
  const metrics = async (): Promise<Record<string, number>> => {
    const text = await (await fetch(`http://${addressText(admin!)}/metrics`)).text();
    return Object.fromEntries(Array.from(text.matchAll(/^(\w+) (\S+)$/gm), ([, name, value]) => [name, Number(value)]));
  };
  const watching = (count: number) =>
    eventually(`${count} watches`, async () => (await metrics())["quorate_watches"] === count);
  await kv.leases.grant(600_000);
  for (let round = 0; round < 3; round++) await kv.put("k", "v".repeat(200_000));
  await kv.compact(3);
  const stop = new AbortController();
  await Promise.all([kv.watch("a").started, kv.watch({ prefix: "b" }, { signal: stop.signal }).started]);
  await watching(2);
  stop.abort();
  await watching(1);
  const values = await metrics();
  expect(values).toMatchObject({
    quorate_store_revision: 4,
    quorate_store_oldest_revision: 3,
    quorate_store_leases: 1,
  });
  expect(values["quorate_store_history_changes"]).toBeGreaterThan(0);
  expect(values["quorate_files_bytes"]).toBeGreaterThan(400_000);
  const manual = readFileSync(new URL("../../../docs/reference/monitoring.md", import.meta.url), "utf8");
  const named = Array.from(manual.matchAll(/`((?:quorate|nodejs|process)_\w+)`/g), ([, name]) => name);
  expect(Object.keys(values)).toEqual(expect.arrayContaining(named));
});
