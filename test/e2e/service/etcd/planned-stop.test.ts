import { once } from "node:events";
import { type IncomingMessage, request } from "node:http";
import { connect } from "node:net";
import { text } from "node:stream/consumers";
import { expect, it } from "vitest";
import { frameOf } from "../../../../src/service/server/frontends/etcd/grpc/framing.ts";
import { codecOf } from "../../../../src/service/server/frontends/etcd/schema/codec.ts";
import { EtcdClient, etcdUrlIn } from "../../../support/etcd-client.ts";
import { LocalReplicas } from "../local-replicas.ts";

const key = Buffer.from("a");

it("a leader that stops finishes its calls, ends its watches, and hands over", async () => {
  await using local = await LocalReplicas.start({ etcd: "plain" });
  using first = EtcdClient.of(local.cluster);
  await first.call("Put", { key });
  const leader = local.servers.get(0)!.status().leader!;
  using client = EtcdClient.of(local.cluster, leader);
  const watch = client.open("Watch").send({ create_request: { key: Buffer.from("quiet") } });
  const slow = client.open("Put");
  const renewal = client.open("LeaseKeepAlive");
  await watch.next();
  let [isOpen, written] = [true, 1];
  const warned = once(client.session, "goaway").then(() => (isOpen = false));
  const write = async (): Promise<void> => {
    // Node itself refuses the calls that it had not sent before the GOAWAY frame.
    const unsent = (error: Error) => expect(error.message).toMatch(/REFUSED_STREAM|GOAWAY/);
    while (isOpen) await client.call("Put", { key }).then(() => written++, unsent);
  };
  const writers = Promise.all(Array.from({ length: 20 }, write));
  await expect.poll(() => written, { interval: 1 }).toBeGreaterThan(40);
  const server = local.servers.get(leader)!;
  const stopped = local.stopOne(leader);
  await warned;
  await expect(watch.next()).rejects.toMatchObject({ code: 14, message: "etcdserver: server stopped" });
  expect(await renewal.send({ ID: 1 }).next()).toHaveProperty("TTL");
  await expect(renewal.next()).rejects.toMatchObject({ code: 14 });
  slow.stream.end(frameOf(codecOf("PutRequest"), { key }));
  await Promise.all([slow.next(), writers, stopped]);
  expect(server.status().role).toBe("follower");
  using other = EtcdClient.of(local.cluster, (leader + 1) % 3);
  expect((await other.call("Range", { key })).kvs[0]!.version.toNumber()).toBe(written + 1);
});

it("a replica that stops finishes long uploads in JSON and HTTP, and refuses further HTTP requests", async () => {
  await using local = await LocalReplicas.start({ replicas: 1, etcd: "plain" });
  const keyUrl = `http://127.0.0.1:${local.servers.get(0)!.clientAddress.port}/kv/a`;
  const value = "x".repeat(400_000);
  /** Sends the headers, and waits until the replica has read them. */
  const begin = async (method: string, url: string, body: string) => {
    const sent = request(url, { method, headers: { expect: "100-continue", "content-length": body.length } });
    await once(sent, "continue");
    return async () => ((await once(sent.end(body), "response"))[0] as IncomingMessage).resume();
  };
  const json = JSON.stringify({ key: btoa("b"), value: btoa(value) });
  const endJson = await begin("POST", `${etcdUrlIn(local.cluster)}/v3/kv/put`, json);
  const endHttp = await begin("PUT", keyUrl, value);
  const stopped = local.stopOne(0);
  expect((await fetch(keyUrl)).status).toBe(503);
  expect(await endJson()).toMatchObject({ statusCode: 200, headers: { connection: "close" } });
  expect((await endHttp()).statusCode).toBeLessThan(300);
  await stopped;
});

it("a replica that stops closes idle JSON connections first, and ends a lagging watch after its events", async () => {
  await using local = await LocalReplicas.start({ replicas: 1, etcd: "plain" });
  using client = EtcdClient.of(local.cluster);
  const watch = client.open("Watch").send({ create_request: { key } });
  await watch.next();
  await client.call("Put", { key, value: Buffer.alloc(1_000_000) });
  const idle = connect(Number(new URL(etcdUrlIn(local.cluster)).port), "127.0.0.1");
  idle.write("GET /version HTTP/1.1\r\nHost: localhost\r\n\r\n");
  await once(idle, "data");
  const stopped = local.stopOne(0);
  await once(idle, "close");
  expect((await watch.next())!.events).toHaveLength(1);
  await expect(watch.next()).rejects.toMatchObject({ code: 14 });
  await stopped;
});

it("a replica that stops serves the connections that it had not accepted yet", async () => {
  await using local = await LocalReplicas.start({ replicas: 1, etcd: "plain" });
  const port = Number(new URL(etcdUrlIn(local.cluster)).port);
  const sockets = Array.from({ length: 20 }, () => connect(port, "127.0.0.1"));
  for (const socket of sockets) socket.write("GET /version HTTP/1.1\r\nHost: localhost\r\n\r\n");
  await new Promise(process.nextTick);
  const [responses] = await Promise.all([Promise.all(sockets.map(text)), local.stopOne(0)]);
  expect(responses).toEqual(sockets.map(() => expect.stringContaining("200 OK")));
});
