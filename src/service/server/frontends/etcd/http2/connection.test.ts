// The numbers in the names are sections of RFC 9113.
import { describe, expect, it } from "vitest";
import {
  credit,
  data,
  type Fields,
  frame,
  greeting,
  headers,
  hex,
  literals,
  ping,
  post,
  postWith,
  priority,
  request,
  reset,
  setting,
} from "../../../../../../test/http2/raw-frames.ts";
import { answer, ok, SteppedConnection } from "../../../../../../test/http2/stepped-connection.ts";
import { uint31Max } from "./frames.ts";
import { encodeFields } from "./hpack-encoder.ts";
import { streamWindowBytes } from "./limits.ts";

const trailer = literals([["a", "b"]]);
const window = (id: number): Buffer[] => Array(streamWindowBytes / 16_384).fill(data(id, 16_384));

/** Stream 3 is open, stream 5 has ended its request, the client has reset stream 7, and it has skipped stream 1. */
const inUse = (): SteppedConnection => {
  const server = new SteppedConnection();
  server.send(headers(3), request(5), headers(7), reset(7));
  return server;
};

describe("the start of a connection", () => {
  it.each([
    ["the preface and SETTINGS", greeting, "SETTINGS ack"],
    ["another preface", Buffer.from("PRI * HTTP/1.1"), "GOAWAY 0 protocol"],
    ["a PING frame first", Buffer.concat([greeting.subarray(0, 24), ping()]), "GOAWAY 0 protocol"],
    ["an acknowledgment first", Buffer.concat([greeting.subarray(0, 24), frame(4, 1, 0), ping()]), "PING 12345678 ack"],
  ])("answers %s (3.4)", (_, bytes, last) =>
    expect(new SteppedConnection({ greets: false }).send(bytes)).toEqual(["SETTINGS", "WINDOW 0 16711681", last]),
  );

  it("reads a request with padding, priority and trailers, wherever its bytes are split", () => {
    const frames = [frame(1, 0x28, 1, hex("01 0000000000 83 00")), frame(9, 0, 1), frame(9, 4, 1, hex("86 84"))];
    const bytes = Buffer.concat([greeting, ...frames, frame(0, 8, 1, hex("02 6869 0000")), request(1, trailer)]);
    for (let size = 1; size <= 24; size++) {
      const server = new SteppedConnection({ greets: false });
      for (let at = 0; at < bytes.length; at += size) server.send(bytes.subarray(at, at + size));
      expect(server.received.get(1)).toMatchObject({ headers: { ":path": "/" }, body: "hi", hasEnded: true });
    }
  });
});

describe("a frame", () => {
  it.each([
    ["that is too long (4.2)", "frameSize", data(3, 16_385)],
    ["with an invalid field block (4.3)", "compression", request(9, hex("80"))],
    ["within a field block (4.3)", "protocol", frame(1, 0, 9), frame(99, 0, 9)],
    ["HEADERS with a lower even identifier (5.1.1)", "protocol", request(2)],
    ["HEADERS with an even identifier (5.1.1)", "protocol", request(8)],
    ["HEADERS with a skipped identifier (5.1.1)", "protocol", request(1)],
    ["HEADERS with a used identifier (5.1.1)", "protocol", request(7)],
    ["DATA for stream 0 (6.1)", "protocol", data(0, 1)],
    ["DATA with too much padding (6.1)", "protocol", frame(0, 8, 3, hex("02 00"))],
    ["DATA without its pad length (6.1)", "frameSize", frame(0, 8, 3)],
    ["HEADERS for stream 0 (6.2)", "protocol", request(0)],
    ["HEADERS with too much padding (6.2)", "protocol", frame(1, 0x2c, 9, hex("01 0000000000"))],
    ["HEADERS without its priority (6.2)", "frameSize", frame(1, 0x24, 9, post)],
    ["PRIORITY for stream 0 (6.3)", "protocol", priority(0, 3)],
    ["RST_STREAM for stream 0 (6.4)", "protocol", reset(0)],
    ["RST_STREAM of 3 bytes (6.4)", "frameSize", frame(3, 0, 3, post)],
    ["SETTINGS for a stream (6.5)", "protocol", frame(4, 0, 3)],
    ["SETTINGS of 3 bytes (6.5)", "frameSize", frame(4, 0, 0, post)],
    ["SETTINGS that acknowledges and sets (6.5)", "frameSize", frame(4, 1, 0, Buffer.alloc(6))],
    ["SETTINGS with a push of 2 (6.5.2)", "protocol", setting(2, 2)],
    ["SETTINGS with too large a window (6.5.2)", "flowControl", setting(4, 2 ** 31)],
    ["SETTINGS with too small a frame size (6.5.2)", "protocol", setting(5, 16_383)],
    ["SETTINGS with too large a frame size (6.5.2)", "protocol", setting(5, 2 ** 24)],
    ["PING for a stream (6.7)", "protocol", frame(6, 0, 3, Buffer.alloc(8))],
    ["PING of 7 bytes (6.7)", "frameSize", ping("1234567")],
    ["GOAWAY for a stream (6.8)", "protocol", frame(7, 0, 3, Buffer.alloc(8))],
    ["GOAWAY of 7 bytes (6.8)", "frameSize", frame(7, 0, 0, Buffer.alloc(7))],
    ["WINDOW_UPDATE of 3 bytes (6.9)", "frameSize", frame(8, 0, 3, post)],
    ["WINDOW_UPDATE by 0 (6.9)", "protocol", credit(0, 0)],
    ["WINDOW_UPDATE that overflows (6.9.1)", "flowControl", credit(0, uint31Max - 65_534)],
    ["SETTINGS that overflows a window (6.9.2)", "flowControl", credit(3, 1), setting(4, uint31Max)],
    ["CONTINUATION without HEADERS (6.10)", "protocol", frame(9, 4, 3)],
    ["CONTINUATION for another stream (6.10)", "protocol", frame(1, 0, 9), frame(9, 4, 3)],
    ["PUSH_PROMISE (8.4)", "protocol", frame(5, 4, 3, Buffer.alloc(4))],
  ] as [string, string, ...Buffer[]][])("%s ends the connection with %s", (_, error, ...frames) => {
    const server = inUse();
    expect(server.send(...frames, ping())).toEqual([`GOAWAY 7 ${error}`]);
    expect([server.connection.isClosed, server.stream(3).isOver]).toEqual([true, true]);
    expect(server.refusals).toEqual([expect.stringMatching(/^the connection was closed for invalid HTTP.2: ./)]);
  });

  it.each([
    ["DATA after the request's end (5.1)", "5 streamClosed", data(5, 1)],
    ["HEADERS after the request's end (5.1)", "5 streamClosed", request(5, trailer)],
    ["DATA after a reset (5.1)", "7 streamClosed", data(7, 1)],
    ["PRIORITY of 3 bytes (6.3)", "3 frameSize", frame(2, 0, 3, post)],
    ["PRIORITY with a loop (RFC 7540, 5.3.1)", "3 protocol", priority(3, 3)],
    ["HEADERS with a loop (RFC 7540, 5.3.1)", "9 protocol", headers(9, hex("0000000900 838684"), 0x20)],
    ["WINDOW_UPDATE by 0 (6.9)", "3 protocol", credit(3, 0)],
    ["WINDOW_UPDATE that overflows (6.9.1)", "3 flowControl", credit(3, uint31Max - 65_534)],
    ["with trailers that don't end the request (8.1)", "3 protocol", headers(3, trailer)],
    ["with a pseudo-header in trailers (8.1)", "3 protocol", request(3)],
    ["DATA beyond content-length (8.1.1)", "9 protocol", headers(9, postWith(["content-length", "1"])), data(9, 2)],
    [
      "DATA short of content-length (8.1.1)",
      "9 protocol",
      headers(9, postWith(["content-length", "2"])),
      data(9, 1, 1),
    ],
  ] as [string, string, ...Buffer[]][])("%s resets only stream %s", (_, error, ...frames) => {
    const server = inUse();
    expect(server.send(...frames, ping())).toEqual([`RST ${error}`, "PING 12345678 ack"]);
    expect(server.received.get(9)?.hasEnded).not.toBe(true);
  });

  it.each([
    ["of an unknown type (4.1)", frame(99, 0xff, 11, post)],
    ["with unknown flags and the reserved bit (4.1)", frame(0, 0xf6, 2 ** 31 + 3, post)],
    ["WINDOW_UPDATE or RST_STREAM for a closed stream (5.1)", credit(7, 1), reset(7)],
    ["PRIORITY for an idle stream (6.3)", priority(11, 3), request(9)],
    ["PING that acknowledges (6.7)", ping("stopping", 1)],
    ["GOAWAY (6.8)", frame(7, 0, 0, Buffer.alloc(9))],
    ["WINDOW_UPDATE to the largest window (6.9.1)", credit(0, uint31Max - 65_535), credit(3, uint31Max - 65_535)],
  ] as [string, ...Buffer[]][])("%s gets no reply", (_, ...frames) => expect(inUse().send(...frames)).toEqual([]));

  it.each([
    ["RST_STREAM", reset(11)],
    ["WINDOW_UPDATE", credit(11, 1)],
    ["DATA", data(11, 1)],
  ])("%s for an idle stream is ignored as by grpc-go, and lower streams can still be opened", (_, bytes) => {
    const server = inUse();
    expect(server.send(bytes, request(9))).toEqual([]);
    expect([server.stream(3).isOver, server.received.get(9)?.hasEnded, server.refusals]).toEqual([false, true, []]);
  });

  it.each([
    ["RST_STREAM", [], reset(1)],
    ["WINDOW_UPDATE", ["GOAWAY 0 protocol"], credit(1, 1)],
    ["DATA", ["GOAWAY 0 protocol"], data(1, 1)],
  ])("%s before the first stream gets the reply %j", (_, reply, bytes) =>
    expect(new SteppedConnection().send(bytes)).toEqual(reply),
  );

  it("for a stream that the server has reset is discarded, but updates the table (5.1)", () => {
    const server = inUse();
    server.stream(3).reset("cancel");
    const late = [data(3, 1), request(3, literals([["a", "b"]], 0x40))];
    expect(server.send(...late, request(9, hex("838684 be")))).toEqual(["RST 3 cancel"]);
    expect([server.received.get(3)!.body, server.received.get(9)!.headers["a"]]).toEqual(["", "b"]);
  });
});

describe("a request", () => {
  /** Fields as "name=value|name=value". */
  const deliveryOf = (text: string): object | string => {
    const server = new SteppedConnection();
    const [error] = server.send(
      request(1, literals(text.split("|").map((one) => one.split("=")) as unknown as Fields)),
    );
    return server.received.get(1)?.headers ?? error!;
  };
  const target = ":method=POST|:scheme=http|:path=/";

  it.each([
    ...["A=b", "a b=c", "a:b=c", "=a", "é=a", "a=\0", "a=b\nc", "a=b\rc"],
    ...["connection=close", "transfer-encoding=chunked", "te=gzip", ":status=200", ":path=/", "a=b|:authority=c"],
    ...["content-length=1", "content-length=-0", "content-length=0|content-length=0"],
  ])("with the field %j is malformed (8.2, 8.3)", (field) =>
    expect(deliveryOf(`${target}|${field}`)).toBe("RST 1 protocol"),
  );

  it.each([
    ...[":scheme=http|:path=/", ":method=GET|:path=/", ":method=GET|:scheme=http", ":method=GET|:scheme=http|:path="],
    ...[":method=G T|:scheme=http|:path=/", ":method=GET|:scheme=1|:path=/", ":method=GET|:scheme=http|:path=a"],
    ...[
      ":method=GET|:scheme=http|:path=/a b",
      ":method=GET|:scheme=http|:path=*",
      ":method=CONNECT",
      ":method=CONNECT|:authority=a:1|:path=/",
    ],
  ])("for %j is malformed (8.3.1, 8.5)", (fields) => expect(deliveryOf(fields)).toBe("RST 1 protocol"));

  it.each([
    ["a URL as its authority, like etcdctl 3.4", ":authority=http://[::1]:2379", { ":authority": "http://[::1]:2379" }],
    ["repeated fields, of which the first counts", "token=a|b=c|token=d|b=e", { token: "a", b: "c" }],
    ["white space around values", "a= b|c=d\t|authorization=Bearer ", { a: " b", c: "d\t", authorization: "Bearer " }],
    ["the names of an object's members", "constructor=a|__proto__=b", { constructor: "a", ["__proto__"]: "b" }],
    ["the fields of gRPC", "te=trailers|a=|content-length=0", { te: "trailers", a: "" }],
  ])("with %s is delivered", (_, fields, expected) =>
    expect(Object.entries(deliveryOf(`${target}|${fields}`))).toEqual(expect.arrayContaining(Object.entries(expected))),
  );

  it.each([
    ...["upgrade=h2c", "keep-alive=1", "proxy-connection=close", "transfer-encoding=chunked", "te=gzip"],
    ...["content-length=1", "content-length=a", "content-length=0|content-length=0"],
  ])("with the field %j is delivered only if it is a gRPC call", (field) => {
    expect(deliveryOf(`${target}|${field}|content-type=application/grpc`)).toMatchObject({ ":path": "/" });
    expect(deliveryOf(`${target}|${field}|content-type=application/json`)).toBe("RST 1 protocol");
  });

  it("that is malformed is reported with the name of its field, but not the value", () => {
    const server = new SteppedConnection();
    server.send(request(1, postWith(["content-type", "application/grpc"], ["connection", "secret"])));
    expect(server.refusals).toEqual(['a request was refused: its header field "connection" is not valid in HTTP/2']);
  });
});

describe("a response", () => {
  it("keeps within both windows, even a negative one, and its trailers wait for its data (6.9)", () => {
    const server = inUse();
    server.send(setting(4, 10));
    answer(server.stream(5), 65_540);
    expect(server.send()).toEqual(["HEADERS 5", "DATA 5 10"]);
    expect(server.send(setting(4, 5), credit(5, 5))).toEqual(["SETTINGS ack"]);
    expect(server.send(credit(5, 1e6))).toEqual([...Array(3).fill("DATA 5 16384"), "DATA 5 16373"]);
    expect(server.stream(5)).toMatchObject({ unsentBytes: 5, isOver: false });
    expect(server.send(credit(0, 5))).toEqual(["DATA 5 5", "HEADERS 5 end"]);
  });

  it("joins consecutive writes of one stream into one frame, up to the largest size of a frame", () => {
    const server = inUse();
    const stream = server.stream(5);
    stream.respond(ok);
    for (const bytes of [10, 16_374, 1, 2]) stream.write(Buffer.alloc(bytes));
    expect(server.send()).toEqual(["HEADERS 5", "DATA 5 16384", "DATA 5 3"]);
  });

  it("takes turns with the others, frame by frame", () => {
    const server = inUse();
    for (const id of [3, 5]) answer(server.stream(id), 20_000);
    const frames = server.send().filter((text) => text.startsWith("DATA"));
    expect(frames).toEqual(["DATA 3 16384", "DATA 5 16384", "DATA 3 3616", "DATA 5 3616"]);
  });

  it("is discarded when the client resets its stream, and the application is notified once", () => {
    const server = inUse();
    const events: string[] = [];
    const stream = server.stream(5);
    stream.respond(ok);
    stream.write(post, () => events.push("sent"));
    for (const name of ["first", "second"]) stream.onOver(() => events.push(name));
    expect(server.send(reset(5), reset(5))).toEqual(["HEADERS 5"]);
    answer(stream, 1);
    stream.onOver(() => events.push("late"));
    expect([server.send(), events, stream.unsentBytes]).toEqual([[], ["first", "second", "late"], 0]);
  });

  it("continues long fields in further frames (4.3)", () => {
    const server = inUse();
    server.stream(5).end(encodeFields({ a: "b".repeat(40_000) }));
    expect(server.send()).toEqual(["HEADERS 5 end …", "CONTINUATION 5 …", "CONTINUATION 5"]);
  });

  it.each([
    [4_096, ["88", "88"]],
    [4_095, ["2088", "88"]],
    [0, ["2088", "88"]],
  ])("to a client that sets its table to %i bytes has the blocks %j (4.3.1)", (bytes, blocks) => {
    const server = new SteppedConnection({ onStream: (stream) => stream.end(ok) });
    const frames = server.exchange(setting(1, bytes), setting(1, 8_192), request(1), setting(1, bytes), request(3));
    expect(frames.filter(({ type }) => type === 1).map(({ payload }) => payload.toString("hex"))).toEqual(blocks);
  });

  it.each([
    ["ends its request", (server: SteppedConnection) => [...server.send(data(1, 5, 1)), ...server.tick(2)], []],
    ["uses up its credit", (server: SteppedConnection) => server.send(...window(1)), ["RST 1 none"]],
    ["has bad trailers", (server: SteppedConnection) => server.send(data(1, 5), headers(1)), ["RST 1 protocol"]],
    ["is silent", (server: SteppedConnection) => server.tick(2), ["RST 1 none"]],
  ])("that is early frees its stream if the client %s (8.1)", (_, act, output) => {
    const census = { streams: 0 };
    const server = new SteppedConnection({ census, onStream: (stream) => stream.end(ok) });
    expect(server.send(headers(1))).toEqual(["HEADERS 1 end"]);
    expect([act(server), census.streams]).toEqual([output, 0]);
  });
});

describe("a request's body", () => {
  it("gets credit only while its stream is not paused, and can't exceed it (6.9.1)", () => {
    const server = inUse();
    expect(server.send(...window(3))).toEqual(["WINDOW 3 131072", "WINDOW 3 131072"]);
    server.stream(3).pause();
    expect(server.send(...window(3))).toEqual([]);
    server.stream(3).resume();
    server.stream(3).pause();
    expect(server.send(...window(3), frame(0, 8, 3, hex("00")))).toEqual(["WINDOW 3 262144", "RST 3 flowControl"]);
  });

  it("is stopped at once after an early response, if it has no credit to go on (8.1)", () => {
    const server = inUse();
    server.stream(3).pause();
    server.send(...window(3));
    server.stream(3).end(ok);
    expect(server.send()).toEqual(["HEADERS 3 end", "RST 3 none"]);
  });

  it("counts for the connection's window even if its stream is closed (6.9)", () =>
    expect(inUse().send(...Array(16).fill(window(7)).flat())).toEqual(["RST 7 streamClosed", "WINDOW 0 4194304"]));
});

describe("a planned stop (6.8)", () => {
  const warned = (id = 1): SteppedConnection => {
    const server = new SteppedConnection();
    server.send(request(id));
    server.connection.goAway();
    server.connection.goAway();
    expect(server.send()).toEqual([`GOAWAY ${uint31Max} none`, "PING stopping"]);
    return server;
  };

  it("accepts streams until the client has answered the PING frame, ignores later ones, and ends after the last", () => {
    const server = warned();
    expect(server.send(ping("12345678", 1), headers(3), ping("stopping", 1))).toEqual(["GOAWAY 3 none"]);
    expect(server.send(headers(5), data(5, 1), request(5, trailer), reset(5), data(3, 1, 1))).toEqual([]);
    expect([...server.received.keys()]).toEqual([1, 3]);
    answer(server.stream(1), 1);
    answer(server.stream(3), 70_000);
    server.send();
    expect(server.connection.isClosed).toBe(false);
    expect(server.send(credit(0, 9_999), credit(3, 9_999)).at(-1)).toBe("HEADERS 3 end");
    expect(server.connection.isClosed).toBe(true);
  });

  it("waits at least one whole tick for a client that does not answer", () => {
    const server = warned();
    expect([server.tick(), server.tick(), server.tick()]).toEqual([[], ["GOAWAY 1 none"], []]);
  });

  it("never raises the last stream in a further GOAWAY frame", () =>
    expect(warned().send(ping("stopping", 1), request(3), data(0, 0))).toEqual(["GOAWAY 1 none", "GOAWAY 1 protocol"]));

  it("ends a connection that has used the highest stream identifier", () => {
    const server = warned(uint31Max);
    server.send(ping("stopping", 1), reset(uint31Max));
    expect(server.connection.isClosed).toBe(true);
  });
});
