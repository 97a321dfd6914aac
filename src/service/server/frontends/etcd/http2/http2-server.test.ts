import { once } from "node:events";
import { setImmediate as nextIteration } from "node:timers/promises";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { memorySockets } from "../../../../../../test/http2/memory-sockets.ts";
import {
  data,
  framesIn,
  greeting,
  headers,
  literals,
  ping,
  post,
  repeated,
  request,
  reset,
  textOf,
} from "../../../../../../test/http2/raw-frames.ts";
import { answer, ok } from "../../../../../../test/http2/stepped-connection.ts";
import { Http2Server } from "./http2-server.ts";
import { outputBytesMax, stalledTicksMax, tickMs } from "./limits.ts";
import type { Http2Stream } from "./stream.ts";
import type { StreamHandler } from "./stream-table.ts";

const realTimers = { setTimeout, setInterval };

/**
 * Test files share a process, so code that an earlier file has started may set a timer during a test. This is no spy,
 * because `restoreAllMocks` in a later file would put the fake timer back.
 */
const fakeOnlyForServer = (name: keyof typeof realTimers) => {
  const fake = globalThis[name];
  globalThis[name] = ((...args: Parameters<typeof setTimeout>) => {
    const set = new Error("caller").stack!.includes("http2-server.ts") ? fake : realTimers[name];
    return (set as typeof setTimeout)(...args);
  }) as never;
  return { [Symbol.dispose]: () => void Object.assign(globalThis, { [name]: fake }) };
};

beforeEach(() => void vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "setInterval", "clearInterval"] }));
afterEach(() => void vi.useRealTimers());

const iterations = async (count = 8): Promise<void> => {
  for (let at = 0; at < count; at++) await nextIteration();
};

const serving = () => {
  const errors: unknown[] = [];
  const refusals: string[] = [];
  const server = new Http2Server({
    helloMsMax: 5_000,
    onError: (error) => errors.push(error),
    onRefusal: (_, why, count) => refusals.push(`${count}: ${why}`),
  });
  const connect = (onStream: StreamHandler, ...bytes: readonly Buffer[]) => {
    const [client, socket] = memorySockets();
    const chunks: Buffer[] = [];
    server.accept(socket, onStream);
    client.on("data", (chunk: Buffer) => chunks.push(chunk)).write(Buffer.concat(bytes));
    return { client, socket, output: () => framesIn(Buffer.concat(chunks)).map(textOf) };
  };
  return { server, errors, refusals, connect };
};

const bug = new Error("a bug in a handler");
const fail = (): never => {
  throw bug;
};
const ignore = (): void => undefined;

it.each([
  ["a new stream", fail],
  ["data", (stream: Http2Stream) => stream.read(fail, ignore)],
  ["the request's end", (stream: Http2Stream) => stream.read(ignore, fail)],
  ["sent data", (stream: Http2Stream) => [stream.respond(ok), stream.write(ok, fail)]],
  ["the stream's end", (stream: Http2Stream) => stream.onOver(fail)],
])("an exception in the handler of %s ends only its connection, and all of its streams", async (_, misbehave) => {
  const { errors, connect } = serving();
  const pending = new Set<number>();
  const other = connect((stream) => answer(stream, 1), greeting);
  const onStream = (stream: Http2Stream): void => {
    pending.add(stream.id);
    stream.onOver(() => pending.delete(stream.id));
    misbehave(stream);
  };
  const broken = connect(onStream, greeting, repeated(4, headers), data(1, 1, 1), reset(3));
  await once(broken.client, "close");
  other.client.write(request(1));
  await iterations();
  expect([new Set(errors), pending, other.output().at(-1)]).toEqual([new Set([bug]), new Set(), "HEADERS 1 end"]);
});

it("closes a connection whose client sends no settings, but not an idle one", async () => {
  const { connect, refusals } = serving();
  const clients = [connect(ignore, greeting.subarray(0, -1)), connect(ignore, greeting)];
  await iterations();
  for (const ms of [5_000, 3_600_000]) {
    vi.advanceTimersByTime(ms);
    await iterations();
  }
  expect(clients.map(({ socket }) => socket.destroyed)).toEqual([true, false]);
  expect(refusals).toEqual(["1: the connection was closed: the client sent no HTTP/2 settings within 5000 ms"]);
});

it("reports the refused streams of one iteration together, and neither a client that leaves nor a planned stop", async () => {
  const { server, connect, refusals } = serving();
  const malformed = repeated(500, (id) => request(id, Buffer.concat([post, literals([["A", "b"]])])));
  const { client } = connect(ignore, greeting, malformed);
  connect(ignore, greeting, request(1));
  await iterations();
  client.destroy();
  server.goAway();
  server.close();
  await iterations();
  expect(refusals).toEqual(['500: a request was refused: its header field "A" is not valid in HTTP/2']);
});

it("handles a burst over several iterations of the event loop, and serves another connection in between", async () => {
  const { connect } = serving();
  const order: string[] = [];
  connect(() => order.push("burst"), greeting, repeated(2_000, request));
  connect(() => order.push("other"), greeting, request(1));
  await iterations();
  expect(order).toHaveLength(2_001);
  expect(order.indexOf("other")).toBeLessThanOrEqual(1_024);
});

it("sends the reply to a PING frame with the next response, or alone after 50 ms", async () => {
  const { client, output } = serving().connect((stream) => answer(stream, 1), greeting);
  const repliesTo = async (bytes: Buffer, waitMs = 0): Promise<readonly string[]> => {
    const before = output().length;
    client.write(bytes);
    await iterations();
    vi.advanceTimersByTime(waitMs);
    await iterations();
    return output().slice(before);
  };
  await iterations();
  expect(await repliesTo(ping("12345678"), 49)).toEqual([]);
  expect(await repliesTo(request(1))).toEqual(["PING 12345678 ack", "HEADERS 1", "DATA 1 1", "HEADERS 1 end"]);
  expect(await repliesTo(ping("87654321"), 50)).toEqual(["PING 87654321 ack"]);
});

it("tells a client that connects during a planned stop to move", async () => {
  const { server, connect } = serving();
  server.goAway();
  const { output } = connect(ignore, greeting);
  await iterations();
  expect(output()).toContain("GOAWAY 2147483647 none");
});

it("closes the connections with heavy streams at the limit of all, and spares one with more light streams", async () => {
  const { connect } = serving();
  const entry = Buffer.concat([post, literals([["a", "b".repeat(4_000)]], 0x40)]);
  const heavy = Buffer.concat([post, Buffer.alloc(16, 0xbe)]);
  const idle = repeated(300, (id) => headers(id, id === 1 ? entry : heavy));
  const clients = [repeated(9_900, headers), ...Array.from({ length: 10 }, () => idle)].map((bytes) =>
    connect(ignore, greeting, bytes),
  );
  await iterations(40);
  const endings = clients.map(({ output }) => output().filter((text) => /^GOAWAY|^RST/.test(text)));
  expect(endings[0]).toEqual([]);
  expect(endings.flat()).toEqual([expect.stringMatching(/enhanceYourCalm/), expect.stringMatching(/enhanceYourCalm/)]);
});

it("stops reading from a client that does not read, and closes its socket", async () => {
  const { client, socket } = serving().connect(ignore, greeting, Buffer.alloc(17 * 20_000, ping()));
  client.pause();
  await iterations(25);
  expect(socket.isPaused()).toBe(true);
  expect(socket.writableLength).toBeLessThan(2 * outputBytesMax);
  vi.advanceTimersByTime((stalledTicksMax + 1) * tickMs);
  await iterations();
  vi.advanceTimersByTime(3_000);
  expect(socket.destroyed).toBe(true);
});

it("ends a connection after its last response in a planned stop, and leaves no timer", async () => {
  using _timeouts = fakeOnlyForServer("setTimeout");
  using _intervals = fakeOnlyForServer("setInterval");
  const { server, connect } = serving();
  const streams: Http2Stream[] = [];
  const { client, socket, output } = connect((stream) => streams.push(stream), greeting, request(1));
  await iterations();
  expect(vi.getTimerCount()).toBe(2);
  server.goAway();
  client.write(ping("stopping", 1));
  await iterations();
  answer(streams[0]!, 1);
  await once(socket, "close");
  expect(output().slice(-4)).toEqual(["GOAWAY 1 none", "HEADERS 1", "DATA 1 1", "HEADERS 1 end"]);
  expect(vi.getTimerCount()).toBe(0);
});
