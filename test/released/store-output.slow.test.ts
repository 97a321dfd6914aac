import { expect, it } from "vitest";
import { configureEtcd } from "../../src/service/server/local-cluster/local-etcd.ts";
import { fieldsIn, missingFields } from "./json-fields.ts";
import { MixedCluster } from "./mixed-cluster.ts";
import { previousRelease, releasedLines } from "./release.ts";

it("every metric of the previous release is served, with its type", async () => {
  await using cluster = await MixedCluster.of(previousRelease, "key-value");
  await cluster.addTls();
  await configureEtcd(cluster.cluster, "plain");
  await cluster.startAll("current");
  const missing = async (): Promise<readonly string[]> => {
    const served = await cluster.metricsOf(0);
    return releasedLines(previousRelease, "metrics.txt").filter((line) => !served.includes(`# TYPE ${line}\n`));
  };
  await expect.poll(missing).toEqual([]);
});

it("the store's commands print every JSON field that those of the previous release print", async () => {
  await using cluster = await MixedCluster.of(previousRelease, "key-value");
  await cluster.addTls();
  await cluster.startAll("current");
  await using kv = await cluster.client("current");
  const [lease] = await kv.leases.list();
  for (const command of [
    "kv get leased",
    "kv get c --prefix",
    "kv put a b",
    "kv watch colour --from 4 --previous --limit 1",
    "lease grant 60",
    `lease renew ${lease}`,
    `lease show ${lease}`,
    "lease list",
    "member list",
    "status",
    "auth status",
    "auth user get alice",
    "auth role get reader",
  ]) {
    const fields = fieldsIn(await cluster.json("previous", ...command.split(" ")));
    expect(fields.length).toBeGreaterThan(0);
    expect(missingFields(fields, await cluster.json("current", ...command.split(" "))), command).toEqual([]);
  }
});
