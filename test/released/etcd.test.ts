import { expect, it } from "vitest";
import { configureEtcd } from "../../src/service/server/local-cluster/local-etcd.ts";
import { EtcdClient, etcdUrlIn } from "../support/etcd-client.ts";
import { MixedCluster } from "./mixed-cluster.ts";

it("the etcd listener refuses calls while a member runs 0.2.0, and serves them once it is upgraded", async () => {
  await using mixed = await MixedCluster.of("0.2.0", "key-value");
  const { cluster } = mixed;
  const upgraded = new Map([...cluster.replicaFiles].filter(([id]) => id !== 2));
  await configureEtcd({ ...cluster, replicaFiles: upgraded }, "plain");
  await Promise.all([mixed.start(0, "current"), mixed.start(1, "current"), mixed.start(2, "released")]);
  await using native = await mixed.client("released");
  await native.put("etcd/shared", "before");

  using client = new EtcdClient(etcdUrlIn(cluster));
  const key = Buffer.from("etcd/shared");
  const refusal = { code: 9, message: expect.stringContaining("needs release 0.3.0 or later on every member") };
  await expect(client.call("Put", { key })).rejects.toMatchObject(refusal);
  await expect(client.call("Range", { key })).rejects.toMatchObject(refusal);
  await expect(client.open("Watch").send({ create_request: { key } }).next()).rejects.toMatchObject(refusal);
  expect((await client.call("Status", {})).errors).toContainEqual(refusal.message);
  expect((await fetch(`${etcdUrlIn(cluster)}/readyz`)).status).toBe(503);

  await mixed.stop(2);
  await mixed.start(2, "current");
  const valueOfKey = async () => Buffer.from((await client.call("Range", { key })).kvs[0]!.value).toString();
  await expect.poll(valueOfKey).toBe("before");
  await client.call("Put", { key, value: Buffer.from("after") });
  expect(await native.get("etcd/shared")).toMatchObject({ version: 2 });
  mixed.assertRunning();
});
