import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { KeyValueClient } from "../../../src/service/client/index.ts";
import { readReplicaConfiguration } from "../../../src/service/server/index.ts";
import { addressText } from "../../../src/service/wire/index.ts";
import { eventually } from "../processes/replica-processes.ts";
import { LocalReplicas } from "./local-replicas.ts";

it("metrics count revisions, history, leases, files and watches, and each metric of the manual and of the alerts exists", async () => {
  await using replicas = await LocalReplicas.start({ replicas: 1, open: false, etcd: "plain" });
  await using kv = await KeyValueClient.open({ cluster: replicas.cluster.clusterFile, timeoutMs: 120_000 });
  const { admin } = readReplicaConfiguration(replicas.cluster.replicaFiles.get(0)!);
  const page = async (): Promise<string> => (await fetch(`http://${addressText(admin!)}/metrics`)).text();
  const metrics = async (): Promise<Record<string, number>> => {
    const text = await page();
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
  // These include counters with labels, and histograms.
  const text = await page();
  const declared: readonly string[] = text.match(/(?<=^# TYPE )\w+/gm)!;
  const [served] = readFileSync("docs/reference/metrics.md", "utf8").split("### Not served");
  const used = [
    ...served!.match(/(?<=^\| (?:`\w+`, )*`)\w+/gm)!,
    ...readFileSync("deploy/alerts.yml", "utf8").match(/\bquorate_\w+/g)!,
  ];
  const onlyOnLinux =
    process.platform === "linux" ? [] : ["process_virtual_memory_bytes", "process_open_fds", "process_max_fds"];
  expect(used.filter((name) => ![...declared, ...onlyOnLinux].includes(name.replace(/_bucket$/, "")))).toEqual([]);
  const bounds = text.match(/(?<=^quorate_sync_duration_seconds_bucket\{le=")[\d.]+/gm)!;
  expect([bounds[0], bounds.at(-1)]).toEqual(["0.00025", "10"]);
});
