import { describe, expect, it } from "vitest";
import {
  credit,
  data,
  frame,
  headers,
  hex,
  literals,
  ping,
  post,
  postWith,
  priority,
  repeated,
  request,
  reset,
  setting,
} from "../../../../../../test/http2/raw-frames.ts";
import { answer, ok, SteppedConnection } from "../../../../../../test/http2/stepped-connection.ts";
import { uint31Max } from "./frames.ts";
import {
  allowanceMax,
  allowancePerTick,
  fieldBytesMax,
  fragmentsMax,
  outputBytesMax,
  resetsRememberedMax,
  stalledTicksMax,
  streamsMax,
} from "./limits.ts";

const calmed = expect.stringMatching(/^GOAWAY \d+ enhanceYourCalm$/);
const times = (count: number, bytes: Buffer): Buffer => Buffer.alloc(count * bytes.length, bytes);

/** Spends the allowance down to `units`, quickly: each setting costs one unit, and so does its frame. */
const withAllowance = (units: number, server = new SteppedConnection()): SteppedConnection => {
  const settings = (cost: number): Buffer => frame(4, 0, 0, Buffer.alloc(6 * (cost - 1)));
  server.tick();
  server.send(times(allowanceMax / 1_000 - 1, settings(1_000)), settings(1_000 - units));
  return server;
};

/** A block whose fields have `bytes` in all, as RFC 7541 counts them. Those of `post` have 124. */
const blockOf = (bytes: number): Buffer => postWith(["a", "b".repeat(bytes - 124 - 33)]);

describe("the allowance", () => {
  it.each<[string, (id: number) => Buffer | Buffer[]]>([
    ["resets by the client", (id) => [request(id), reset(id)]],
    ["resets for malformed requests", (id) => request(id, hex("83"))],
    ["resets for data after the request's end", (id) => [request(id), data(id, 1)]],
    ["resets for idle streams", (id) => reset(id)],
    ["PING frames", () => ping()],
    ["acknowledgments of PING frames", () => ping("12345678", 1)],
    ["SETTINGS frames", () => frame(4, 0, 0)],
    ["PRIORITY frames", (id) => priority(id, 0)],
    ["frames of an unknown type", () => frame(99, 0, 0)],
    ["empty DATA frames", () => data(1, 0)],
    ["DATA frames with only padding", () => frame(0, 8, 1, hex("00"))],
    ["small DATA frames for a closed stream", () => data(3, 1)],
    ["HEADERS frames for a closed stream", () => headers(3)],
    ["empty CONTINUATION frames", (id) => [frame(1, 0, id, post), frame(9, 4, id)]],
    ["tiny window updates", () => credit(1, 1)],
  ])("ends a flood of %s", (_, make) => {
    const server = new SteppedConnection();
    server.send(headers(1), headers(3));
    server.stream(3).reset("cancel");
    withAllowance(100, server).send(repeated(100, make, 5));
    expect(server.connection.isClosed).toBe(false);
    expect(server.send(repeated(1, make, 205))).toEqual([calmed]);
  });

  it("charges resets for a window update by 0 twice", () =>
    expect(
      withAllowance(100)
        .send(repeated(51, (id) => [request(id), credit(id, 0)]))
        .slice(49),
    ).toEqual(["RST 99 protocol", calmed]));

  it("charges a change of the initial window for the streams that it changes", () =>
    expect(withAllowance(100).send(repeated(800, request), setting(4, 1), setting(4, 2))).toEqual([
      "SETTINGS ack",
      calmed,
    ]));

  it.each([
    [1, allowancePerTick],
    [100, allowanceMax],
  ])("grows in %i ticks from 0 to %i", (ticks, units) => {
    const server = withAllowance(0);
    server.tick(ticks);
    expect([server.send(times(units, frame(99, 0, 0))), server.send(ping())]).toEqual([[], [calmed]]);
  });
});

describe("a field block", () => {
  it.each([
    ["empty frames", fragmentsMax, 0],
    ["full frames", fieldBytesMax / 16_384, 16_384],
  ])("can't continue forever in %s", (_, count, bytes) => {
    const server = new SteppedConnection();
    const payload = Buffer.alloc(bytes);
    expect(server.send(frame(1, 0, 1, payload), times(count - 1, frame(9, 0, 1, payload)))).toEqual([]);
    expect(server.send(frame(9, 0, 1, payload))).toEqual([calmed]);
  });

  it("may have the advertised size, and no more", () => {
    const server = new SteppedConnection();
    expect(server.send(request(1, blockOf(fieldBytesMax)))).toEqual([]);
    expect(server.send(request(3, blockOf(fieldBytesMax + 1)))).toEqual([calmed]);
  });

  const entry = Buffer.concat([post, literals([["a", "b".repeat(4_000)]], 0x40)]);
  const references = (count: number): Buffer => Buffer.concat([post, Buffer.alloc(count, 0xbe)]);

  it.each([
    ["references to a large entry", references(17)],
    ["empty fields", Buffer.alloc(3 * 2_049)],
  ])("can't expand beyond that size with %s", (_, block) =>
    expect(new SteppedConnection().send(request(1, entry), request(3, block))).toEqual([calmed]),
  );

  it("counts as many frames of an iteration if it expands", () => {
    const { connection, received } = new SteppedConnection({ onStream: (stream) => stream.end(ok) });
    connection.receive(Buffer.concat([request(1, entry), repeated(1_000, (id) => request(id, references(16)), 3)]));
    connection.process(1_024);
    expect(received.size).toBe(33);
  });
});

describe("a client that stalls", () => {
  it.each([
    ["a frame's header", ping().subarray(0, 3), Buffer.alloc(0)],
    ["a frame, byte by byte", data(1, 1_000).subarray(0, 9), Buffer.alloc(1)],
    ["a field block, frame by frame", frame(1, 0, 3), frame(9, 0, 3)],
  ])("in %s loses its connection", (_, start, more) => {
    const server = new SteppedConnection();
    server.send(headers(1), start);
    for (let tick = 0; tick < stalledTicksMax; tick++) expect([...server.tick(), ...server.send(more)]).toEqual([]);
    expect(server.tick()).toEqual([calmed]);
  });

  it.each([
    ["replies to PING frames", times(7_000, ping())],
    ["responses", repeated(7_000, request)],
  ])("and reads no %s is not read either, and loses its connection", (_, bytes) => {
    const { connection } = new SteppedConnection({ onStream: (stream) => stream.end(ok) });
    connection.receive(bytes);
    for (let tick = 0; tick <= stalledTicksMax; tick++) {
      connection.process(Number.POSITIVE_INFINITY);
      expect([connection.hasInput, connection.isClosed]).toEqual([true, false]);
      connection.tick();
    }
    expect(connection.isClosed).toBe(true);
    expect(connection.takeOutput()!.length).toBeLessThan(outputBytesMax + 100);
  });

  it("with huge windows gets a long response in bounded writes", () => {
    const server = new SteppedConnection();
    server.send(setting(4, uint31Max), credit(0, 2 ** 30), request(1));
    answer(server.stream(1), 1_000_000);
    expect(server.connection.takeOutput()!.length).toBeLessThan(outputBytesMax + 16_393);
  });

  it.each([
    ["a stream", setting(4, 0)],
    ["the connection", setting(4, 1e6)],
  ])("and keeps the window of %s shut loses a complete response, but not a watch", (_, window) => {
    const server = new SteppedConnection();
    server.send(window, request(1), request(3));
    answer(server.stream(1), 100_000);
    server.stream(3).respond(ok);
    server.stream(3).write(Buffer.alloc(100_000));
    server.send();
    expect([server.tick(stalledTicksMax), server.tick(), server.tick(100)]).toEqual([[], ["RST 1 internal"], []]);
    expect(server.stream(1).unsentBytes).toBe(0);
    expect(server.refusals).toEqual(["a response was discarded: the client read none of it for 30 s"]);
  });

  it("one stream loses its response, although the data of another flows", () => {
    const server = new SteppedConnection();
    server.send(setting(4, 0), request(1), request(3));
    for (const id of [1, 3]) answer(server.stream(id), 100);
    for (let tick = 0; tick <= stalledTicksMax; tick++) {
      server.send(credit(3, 1));
      server.tick();
    }
    expect([server.stream(1).isOver, server.stream(3).isOver]).toEqual([true, false]);
  });
});

describe("streams", () => {
  it("are limited for each connection, until one ends", () => {
    const server = new SteppedConnection();
    const next = 2 * streamsMax + 1;
    expect(server.send(repeated(streamsMax + 1, headers))).toEqual([`RST ${next} refusedStream`]);
    expect(server.send(data(next, 1), reset(1), headers(next + 2))).toEqual([]);
    expect(server.refusals).toEqual(["a request was refused: its connection already has 10000 open streams"]);
  });

  it.each([
    [2_048, 400],
    [2_049, 800],
    [fieldBytesMax, 400 * 32],
  ])("with fields of %i bytes all open, and 400 of them count as %i towards the shared limit", (bytes, weight) => {
    const census = { streams: 0 };
    const server = new SteppedConnection({ census });
    const block = blockOf(bytes);
    for (let id = 1; id < 800; id += 2) server.send(headers(id, block));
    expect([server.received.size, census.streams]).toEqual([400, weight]);
    server.connection.close("none", "");
    expect(census.streams).toBe(0);
  });

  it("have room for their responses' headers, so a client that does not read yet can go on writing", () => {
    const server = new SteppedConnection({ onStream: (stream) => answer(stream, 1) });
    server.connection.receive(repeated(streamsMax, request));
    expect(server.connection.process(Number.POSITIVE_INFINITY)).toBe(streamsMax);
  });

  it("that the server has reset are forgotten, oldest first", () => {
    const server = new SteppedConnection({ onStream: (stream) => stream.reset("cancel") });
    server.send(repeated(resetsRememberedMax + 1, headers));
    expect(server.send(data(3, 1), data(1, 1))).toEqual(["RST 1 streamClosed"]);
  });
});

// These clients start with almost no allowance, and the clock stands still. So they can go on at any speed.
describe("an honest client never reaches a limit", () => {
  const acknowledge = (id: number, bytes: number): Buffer[] => [credit(0, bytes), credit(id, bytes), ping()];
  const serves = (server: SteppedConnection, rounds: number, round: (id: number) => readonly Buffer[]): void => {
    const output = Array.from({ length: rounds }, (_, at) => server.send(...round(3 + 2 * at))).flat();
    expect(output.filter((text) => /^GOAWAY|^RST(?!.*none)/.test(text))).toEqual([]);
  };

  it("that answers each response with two window updates, a PING frame and a reset", () => {
    const server = withAllowance(4, new SteppedConnection({ onStream: (stream) => answer(stream, 20) }));
    server.send(request(1));
    serves(server, 500, (id) => [...acknowledge(id - 2, 20), reset(id - 2), headers(id), data(id, 20, 1)]);
  });

  it("that resets each stream that was refused with a status", () => {
    const server = withAllowance(4, new SteppedConnection({ onStream: (stream) => stream.end(ok) }));
    serves(server, 500, (id) => [headers(id), data(id, 20), data(id, 0, 1), reset(id)]);
  });

  it("that acknowledges each event of a watch", () => {
    const server = withAllowance(4);
    server.send(headers(1));
    server.stream(1).respond(ok);
    serves(server, 500, () => {
      server.stream(1).write(post);
      return acknowledge(1, post.length);
    });
  });

  it("that acknowledges each frame of a long response, even if it reads slowly", () => {
    const server = withAllowance(4);
    server.send(request(1));
    answer(server.stream(1), 400 * 16_384);
    serves(server, 200, () => acknowledge(1, 16_384));
    serves(server, 200, () => {
      expect(server.tick(stalledTicksMax)).toEqual([]);
      return acknowledge(1, 16_384);
    });
    expect(server.stream(1).isOver).toBe(true);
  });

  it("whose responses wait for their turn on a slow link", () => {
    const server = new SteppedConnection({ onStream: (stream) => answer(stream, 10_000) });
    const output = server.send(repeated(100, request));
    for (let tick = 0; tick < 100; tick++) output.push(...server.tick(), ...server.send(credit(0, 10_000)));
    expect(output.filter((text) => /^HEADERS \d+ end/.test(text))).toHaveLength(100);
  });

  it("that uploads in small frames, each split by the network", () => {
    const server = withAllowance(0);
    const piece = data(1, 1);
    server.send(headers(1), times(1_000, piece), piece.subarray(0, 5));
    for (let tick = 0; tick < 100; tick++) {
      server.tick();
      server.send(piece.subarray(5), piece.subarray(0, 5));
    }
    expect(server.received.get(1)!.body).toHaveLength(1_100);
  });
});
