import { connect } from "node:net";
import { text } from "node:stream/consumers";
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from "vitest";
import { CommandError, KeyValueClient, QueryError } from "../../../src/service/client/index.ts";
import { CommandGate } from "../../../src/service/server/frontends/admission/command-gate.ts";
import { RequestOrder } from "../../../src/service/server/frontends/http/request-order.ts";
import { configureReplicas } from "../../../src/service/server/local-cluster/local-cluster.ts";
import { addressText } from "../../../src/service/wire/index.ts";
import { LocalReplicas } from "./local-replicas.ts";
import { expectTranscript } from "./transcript.ts";

let local: LocalReplicas;
const address = () => local.servers.get(0)!.clientAddress;

const message = (line: string, header = "", body = ""): string =>
  `${line} HTTP/1.1\r\nHost: localhost\r\n${header && `${header}\r\n`}${body && `Content-Length: ${body.length}\r\n`}\r\n${body}`;

/** Sends everything at once, and closes the sending side. */
const statuses = async (...messages: string[]): Promise<number[]> => {
  const responses = await text(connect(address()).end(messages.join("")));
  return [...responses.matchAll(/HTTP\/1\.1 (\d+)/g)].map(([, status]) => Number(status));
};

const page = async (search: string) =>
  (await (await fetch(`http://${addressText(address())}/kv/${search}`)).json()) as {
    entries: { key: string }[];
    next: string;
  };

beforeAll(async () => {
  local = await LocalReplicas.start({ replicas: 1 });
  expect(await statuses(message("PUT /kv/a", "", "revision 2"))).toEqual([200]);
});
afterAll(() => local[Symbol.asyncDispose]());

it("pipelined requests take effect in their order", async () => {
  const get = message("GET /kv/p");
  expect(await statuses(get, message("PUT /kv/p", "", "1"), get, message("DELETE /kv/p"), get)).toEqual([
    404, 200, 200, 200, 404,
  ]);
});

it("a write followed by invalid bytes still gets its response, and no request runs after Connection: close", async () => {
  expect((await statuses(message("PUT /kv/q", "", "1"), "not HTTP\r\n\r\n"))[0]).toBe(200);
  expect(await statuses(message("PUT /kv/q", "Connection: close"), message("DELETE /kv/q"))).toEqual([200]);
  expect(await statuses(message("GET /kv/q"))).toEqual([200]);
});

it("a request that expects 100 Continue gets it before its response", async () => {
  expect(await statuses(message("PUT /kv/r", "Expect: 100-continue", "1"))).toEqual([100, 200]);
});

it.each([
  ["GET /kv/a", 'If-None-Match: "1", W/"2"', 304],
  ["HEAD /kv/a?raw", "If-None-Match: *", 304],
  ["GET /kv/a", 'If-None-Match: "1,2"', 200],
  ["GET /kv/a", 'If-Match: "1", "2"', 200],
  ["GET /kv/a", 'If-Match: W/"2"', 412],
  ["GET /kv/a", "If-Match: two", 400],
  ["GET /kv/none", 'If-Match: "2"', 404],
  ["GET /kv/a?prefix", 'If-Match: "2"', 412],
  ["GET http://localhost/kv/a", "", 200],
  ["GET http://other.invalid/kv/a", "", 403],
  ["PUT /kv/a", 'If-Match: "1798196852000000"', 412],
  ["DELETE /kv/a", "If-Match: 9007199254740991", 412],
  ["PUT /kv/a", 'If-Match: "9007199254740993"', 400],
  ["PUT /kv/a", "Host: localhost", 400],
  ["PUT /kv/a", "Content-Range: bytes 6-10/11", 400],
  ["DELETE /kv/a", "Range: bytes=0-1", 400],
  ["PUT /kv/a", "Content-Encoding: gzip", 415],
  ["PUT /kv/a", "Transfer-Encoding: gzip, chunked\r\n\r\n0", 501],
  ["DELETE /kv/a", "If-Unmodified-Since: Thu, 01 Jan 1970 00:00:00 GMT", 400],
  ["PUT /kv/a", "X-HTTP-Method-Override: PATCH", 400],
  ["PUT /kv/a", "Expect: more", 417],
  ["PUT /kv/a", "Expect: 100-continue\r\nContent-Length: 100000000", 413],
])("%s with %j gets %i, and changes nothing", async (line, header, status) => {
  expect(await statuses(message(line, header))).toEqual([status]);
  expect(await statuses(message("GET /kv/a", 'If-Match: "2"'))).toEqual([200]);
});

it("a precondition header is honoured after 3,000 other headers", async () => {
  expect(await statuses(message("PUT /kv/a", `${"x: y\r\n".repeat(3_000)}If-Match: "1"`))).toEqual([412]);
});

it("a page cursor is accepted as returned, URL-encoded again, and as a URL-encoded key", async () => {
  await statuses(message("PUT /kv/c/%C3%A4%201"), message("PUT /kv/c/%C3%A4%202"));
  const { next } = await page("c/?prefix&limit=1");
  for (const after of [next, encodeURIComponent(next), "c/%c3%a4%201"])
    expect(await page(`c/?prefix&after=${after}`)).toMatchObject({ entries: [{ key: "c/ä 2" }], next: null });
});

it("answers as in the transcript of HTTP", async () => {
  await using own = await LocalReplicas.start({ replicas: 1 });
  await expectTranscript("http", async (request) => {
    const [line = "", header, body] = request.split(/ ?\| ?/);
    const response = await text(connect(own.servers.get(0)!.clientAddress).end(message(line, header, body)));
    const [head = "", content = ""] = response.split("\r\n\r\n");
    expect(head).toContain("x-content-type-options: nosniff\r\ncache-control: no-store");
    const shown = head.split("\r\n").filter((field) => /^(HTTP|etag|allow|content-type)/.test(field));
    return `${[shown.join(" | "), content].join("\n").trim()}\n`;
  });
});

it.each([
  ["PUT", new CommandError("disk full", "no"), [503, "keep-alive", "disk full", "no"]],
  ["PUT", new CommandError("timeout", "maybe"), [504, "close", "timeout", "maybe"]],
  ["PUT", new CommandError("answer forgotten", "yes"), [504, "close", "answer forgotten", "yes"]],
  ["DELETE", new Error("unexpected"), [504, "close", "unavailable", "maybe"]],
  ["GET", new QueryError("timeout"), [503, "keep-alive", "timeout", "no"]],
])("a failed %s gets 503 only if it had no effect: %s", async (method, error, [status, connection, why, happened]) => {
  onTestFinished(() => void vi.restoreAllMocks());
  vi.spyOn(CommandGate.prototype, "run").mockRejectedValue(error);
  vi.spyOn(KeyValueClient.prototype, "get").mockRejectedValue(error);
  const response = await fetch(`http://${addressText(address())}/kv/a`, { method });
  expect([response.status, response.headers.get("connection")]).toEqual([status, connection]);
  expect(await response.json()).toEqual({ why, message: error.message, happened });
});

it("a write beyond the quota gets 507, and the request after 256 pending ones gets 503", async () => {
  await using own = await LocalReplicas.start({ replicas: 1, only: [] });
  await configureReplicas(own.cluster, { quotaBytes: 1_000 });
  const { clientAddress } = await own.startOne(0);
  onTestFinished(() => void vi.restoreAllMocks());
  const arrivals = vi.spyOn(RequestOrder.prototype, "add");
  vi.spyOn(KeyValueClient.prototype, "get").mockResolvedValue(null);
  vi.spyOn(CommandGate.prototype, "run").mockImplementationOnce(async function (this: CommandGate, command, send) {
    await expect.poll(() => arrivals.mock.calls.length).toBe(257);
    return this.run(command, send);
  });
  const requests = message("PUT /kv/a", "", "x".repeat(1_000)) + message("GET /kv/a").repeat(256);
  expect((await text(connect(clientAddress).end(requests))).match(/(?<=HTTP\/1\.1 )\d+/g)!.map(Number)).toEqual([
    507,
    ...Array(255).fill(404),
    503,
  ]);
});
