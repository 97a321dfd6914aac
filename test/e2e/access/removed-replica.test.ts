import { expect, it } from "vitest";
import { EtcdClient } from "../../support/etcd-client.ts";
import { Connections } from "./protocols.ts";
import { password, SecuredCluster } from "./secured-cluster.ts";

const key = Buffer.from("app/a");

it("a removed replica ends its etcd streams, and serves no data on any protocol", async () => {
  await using cluster = await SecuredCluster.start();
  const member = await cluster.withRole("follower");
  await using root = await cluster.client("root");
  await root.put("app/a", "1");
  using etcd = EtcdClient.of(cluster.local.cluster, member, cluster.filesOf("root"));
  const watch = etcd.open("Watch").send({ create_request: { key } });
  await watch.next();
  const unavailable = { code: 14, message: expect.stringContaining("was removed") };
  const ended = expect(watch.next()).rejects.toMatchObject(unavailable);
  await etcd.call("Lock", { name: key, lease: (await etcd.call("LeaseGrant", { TTL: 600 })).ID });
  const waiting = etcd.call("Lock", { name: key, lease: (await etcd.call("LeaseGrant", { TTL: 600 })).ID });
  const unknown = expect(waiting).rejects.toMatchObject({ code: 2 });
  await root.connection.changeMembers({ removed: [member] });
  await root.connection.setAddress(member, null);
  await Promise.all([ended, unknown]);

  await expect(etcd.call("Put", { key })).rejects.toMatchObject(unavailable);
  await expect(etcd.call("Range", { key, serializable: true })).rejects.toMatchObject(unavailable);
  for (const path of ["/health?serializable=true", "/readyz"]) {
    const stream = etcd.session.request({ ":path": path }).resume();
    expect(await new Promise((resolve) => stream.on("response", resolve))).toMatchObject({ ":status": 503 });
  }
  using raw = await cluster.raw("root", member);
  expect(await raw.query({ kind: "range", key: "app/a" }, "serializable")).toMatchObject({ why: "not leader" });
  const save = { kind: "save snapshot", consistency: "serializable" };
  expect(await raw.ask(save)).toMatchObject({ why: "not ready" });
  expect(await raw.ask({ kind: "log in", user: "writer", password })).toMatchObject({ outcome: "unavailable" });
  using connections = new Connections(cluster, member, "root");
  const { content } = await connections.send({ http: ["GET", "/kv/app/a?serializable"] }, "http");
  expect(content).toMatch(/^503 .*was removed/);
  expect(await root.get("app/a", "serializable")).not.toBeNull();
});

it("a native watch leaves a removed leader", async () => {
  await using cluster = await SecuredCluster.start();
  const member = await cluster.withRole("leader");
  await using root = await cluster.client("root");
  const events = root.watch("app/a", { fromRevision: await root.put("app/a", "1") })[Symbol.asyncIterator]();
  await events.next();
  await root.connection.changeMembers({ removed: [member] });
  await root.connection.setAddress(member, null);
  await root.put("app/a", "2");
  expect(await events.next()).toMatchObject({ done: false });
  using etcd = EtcdClient.of(cluster.local.cluster, member, cluster.filesOf("root"));
  await expect.poll(() => etcd.call("Status", {}).catch(({ code }) => code)).toBe(14);
});
