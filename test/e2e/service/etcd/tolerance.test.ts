// What etcd serves although a specification forbids it, and what the operator sees of a client that goes too far.
import { once } from "node:events";
import { connect as connectHttp2 } from "node:http2";
import { connect } from "node:net";
import { afterAll, beforeAll, expect, it } from "vitest";
import { eventText } from "../../../../src/service/server/index.ts";
import { greeting, postWith, request } from "../../../http2/raw-frames.ts";
import { EtcdClient, etcdUrlIn } from "../../../support/etcd-client.ts";
import { LocalReplicas } from "../local-replicas.ts";

const key = Buffer.from("a");
const log: string[] = [];
let local: LocalReplicas;
let url: string;

beforeAll(async () => {
  local = await LocalReplicas.start({
    replicas: 1,
    etcd: "plain",
    onEvent: (event) => log.push(eventText(event) ?? ""),
  });
  url = etcdUrlIn(local.cluster);
});
afterAll(() => local[Symbol.asyncDispose]());

it.each([
  { origin: "https://example.com" },
  { "sec-fetch-site": "cross-site" },
  { "grpc-encoding": "" },
  { authorization: "Bearer " },
])("serves a gRPC call with the metadata %o", async (metadata) => {
  using client = new EtcdClient(url);
  expect(await client.call("Put", { key }, metadata)).toHaveProperty("header");
});

it("refuses the preflight request that a web page needs before it can call gRPC", async () => {
  const headers = { origin: "https://example.com", "access-control-request-headers": "content-type" };
  const response = await fetch(`${url}/etcdserverpb.KV/Put`, { method: "OPTIONS", headers });
  expect([response.status, response.headers.get("access-control-allow-origin")]).toEqual([403, null]);
});

it("runs a unary call once, without waiting for the end of its request", async () => {
  using client = new EtcdClient(url);
  const own = Buffer.from("once");
  await client.open("Put").send({ key: own }).send({ key: own }).next();
  expect((await client.call("Range", { key: own })).kvs[0]!.version.toNumber()).toBe(1);
});

it("tells a JSON client that waits for status 100 over HTTP/2 to go on", async () => {
  const session = connectHttp2(url);
  const stream = session.request({ ":method": "POST", ":path": "/v3/kv/put", expect: "100-continue" });
  await once(stream, "continue");
  const [headers] = await once(stream.end('{"key":"YQ=="}'), "response");
  session.destroy();
  expect(headers[":status"]).toBe(200);
});

it("serves 60 kB of header fields over HTTP/1.1", async () =>
  expect((await fetch(`${url}/version`, { headers: { "x-token": "a".repeat(60_000) } })).status).toBe(200));

const withFields = (name: string, value: string): Buffer =>
  Buffer.concat([greeting, request(1, postWith([name, value]))]);

it.each([
  [
    "the connection was closed: the header fields (metadata) of a request exceed 65536 bytes",
    withFields("a", "b".repeat(70_000)),
  ],
  ['a request was refused: its header field "connection" is not valid in HTTP/2', withFields("connection", "close")],
  ["the connection was closed for invalid HTTP/2: the preface is not HTTP/2's", "HELO\r\n"],
  ["the connection was closed: its request is not valid HTTP/1.1: Parse Error", "GET / HTTP/1.1\r\n\0\r\n\r\n"],
  [
    "the connection was closed: the client pipelined more than 32 requests",
    "GET /readyz HTTP/1.1\r\nHost: a\r\n\r\n".repeat(40),
  ],
])("reports with the client's address that %s", async (why, bytes) => {
  const socket = connect(Number(new URL(url).port), "127.0.0.1").on("error", () => undefined);
  await once(socket, "connect");
  const suffix = `(from 127.0.0.1:${socket.localPort})`;
  socket.resume().write(bytes);
  await expect.poll(() => log.find((line) => line.includes(suffix)) ?? "").toContain(`on the etcd address: ${why}`);
  socket.destroy();
});

it("does not report a client that leaves", async () => {
  const before = log.length;
  for (const bytes of ["", "GET /ver", greeting])
    for (const leave of ["end", "resetAndDestroy"] as const) {
      const socket = connect(Number(new URL(url).port), "127.0.0.1").resume();
      await new Promise((resolve) => socket.write(bytes, resolve));
      await once(socket[leave](), "close");
    }
  await fetch(`${url}/readyz`);
  expect(log.slice(before).filter((line) => line.includes("etcd address"))).toEqual([]);
});
