import { once } from "node:events";
import { connect } from "node:net";
import { expect, it } from "vitest";
import { AdminListener } from "../../../../src/service/server/admin/admin-listener.ts";
import { readReplicaConfiguration } from "../../../../src/service/server/index.ts";
import { addressText } from "../../../../src/service/wire/index.ts";
import { EtcdClient, etcdUrlIn } from "../../../support/etcd-client.ts";
import { LocalReplicas } from "../local-replicas.ts";

const [serving, notServing, serviceUnknown] = [1, 2, 3];

const adminUrlIn = ({ cluster }: LocalReplicas): string =>
  `http://${addressText(readReplicaConfiguration(cluster.replicaFiles.get(0)!).admin!)}`;

/** The response of the etcd address of replica 0, which its admin address must give too. */
const probe = async (local: LocalReplicas, path: string, method = "GET") => {
  const [atEtcd, atAdmin] = await Promise.all(
    [etcdUrlIn(local.cluster), adminUrlIn(local)].map(async (url) => {
      const response = await fetch(url + path, { method, headers: { connection: "close" } });
      return [response.status, await response.text()] as const;
    }),
  );
  expect(atAdmin).toEqual(atEtcd);
  return atEtcd!;
};

it("serves etcd's probes on both addresses, and gRPC's health service without a login", async () => {
  await using local = await LocalReplicas.start({ replicas: 1, etcd: "plain" });
  using client = EtcdClient.of(local.cluster);
  await client.call("Range", { key: Buffer.from("a") });
  expect(await probe(local, "/health")).toEqual([200, '{"health":"true","reason":""}']);
  for (const path of ["/livez", "/livez/serializable_read", "/readyz", "/readyz/non_learner"])
    expect(await probe(local, path)).toEqual([200, "ok\n"]);
  for (const method of ["OPTIONS", "HEAD"]) expect((await probe(local, "/health", method))[0]).toBe(200);
  expect((await fetch(etcdUrlIn(local.cluster), { method: "OPTIONS" })).status).toBe(200);
  expect((await fetch(`${adminUrlIn(local)}/health`, { method: "POST" })).status).toBe(405);

  expect(await client.call("HealthCheck", {}, { token: "expired" })).toMatchObject({ status: serving });
  expect(await client.call("HealthList", {})).toMatchObject({ statuses: [{ key: "", value: { status: serving } }] });
  await expect(client.call("HealthCheck", { service: "etcdserverpb.KV" })).rejects.toMatchObject({ code: 5 });
  expect(await client.open("HealthWatch").send({ service: "x" }).end().next()).toMatchObject({
    status: serviceUnknown,
  });

  const watch = client.open("HealthWatch").send({}).end();
  expect(await watch.next()).toMatchObject({ status: serving });
  const [last] = await Promise.all([watch.next(), local.stopOne(0)]);
  expect(last).toMatchObject({ status: notServing });
});

it("is live, but not ready even for serializable reads, until it has caught up", async () => {
  await using local = await LocalReplicas.start({ replicas: 2, only: [0], etcd: "plain" });
  using client = EtcdClient.of(local.cluster);
  const watch = client.open("HealthWatch").send({}).end();
  expect(await watch.next()).toMatchObject({ status: notServing });
  expect(await probe(local, "/readyz/serializable_read")).toEqual([503, expect.stringContaining("not caught up")]);
  expect((await probe(local, "/health", "OPTIONS"))[0]).toBe(503);
  expect((await probe(local, "/livez"))[0]).toBe(200);
  await local.startOne(1);
  expect(await watch.next()).toMatchObject({ status: serving });
});

it("closes an admin connection that pipelines many pending probes", async () => {
  let started = 0;
  const never = () => new Promise<never>(() => started++);
  const listener = await AdminListener.open({ host: "127.0.0.1", port: 0 }, { probeAt: () => never } as never);
  const socket = connect(listener.address.port, "127.0.0.1").resume();
  socket.write("GET /readyz HTTP/1.1\r\nHost: a\r\n\r\n".repeat(100));
  await once(socket, "close");
  await listener.close();
  expect(started).toBe(8);
});
