import { Buffer } from "node:buffer";
import { expect, it } from "vitest";
import { storyPath, type TraceEvent, type TraceHeader } from "../../model/index.ts";
import { drawStory } from "../../tools/reports/draw-story.ts";
import type { BoxEngine } from "../../tools/simulator/engine/black-box.ts";
import { Conversation } from "../network/conversation.ts";
import { storyOf } from "./story.ts";

/** A write of the client or the server, which arrives unless a loss follows, a wait in milliseconds, or something else that happens. */
type Step =
  | readonly [side: 0 | 1, data: string, arrivingBytes?: number | undefined, splitAt?: number]
  | number
  | `${0 | 1} closes`
  | `> ${string}`;

/** The texts of the rows of one connection's story. */
const rowsOf = (...steps: readonly Step[]): readonly string[] => {
  const events: TraceEvent[] = [];
  let at = 0;
  const tell: BoxEngine["tell"] = (kind, node, name, more) =>
    events.push({ id: events.length, at, kind, node, name, path: storyPath, ...more } as TraceEvent) - 1;
  const conversation = new Conversation({ tell } as BoxEngine, 0, 1);
  const counts = [0, 0];
  for (const step of steps) {
    if (typeof step === "number") at += step;
    else if (typeof step !== "string") {
      const [side, data, arrivingBytes = data.length, splitAt] = step;
      conversation.wrote(side, Buffer.from(data, "latin1"));
      counts[side]! += arrivingBytes;
      if (splitAt !== undefined) conversation.arrived(side, counts[side]! - data.length + splitAt);
      conversation.arrived(side, counts[side]!);
      if (arrivingBytes < data.length) conversation.lost(side, "reset");
    } else if (step.startsWith(">")) tell("note", 1, step);
    else conversation.ended(step === "0 closes" ? 0 : 1, "closed", 0);
  }
  const header = { nodes: ["a", "b"].map((name, id) => ({ id, name })) } as unknown as TraceHeader;
  const [, ...lines] = drawStory(storyOf({ header, events }), [], { width: 200 }, 50).trimEnd().split("\n");
  return lines.map((line) => line.replace(/^[\d ]*[│├┤●▸◂─✕· ]+/, ""));
};

const get: Step = [0, "GET /x HTTP/1.1\r\nHost: b\r\n\r\n"];
const chunked = "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n";
const sized = (length: number): string => `HTTP/1.1 200 OK\r\nContent-Length: ${length}\r\n\r\n`;

it("gives a complete exchange one row, however it is written", () =>
  expect(
    rowsOf(
      [0, "POST /x HTTP/1.1\r\nContent-Length: 7\r\n\r\n"],
      [0, '{"a":1}'],
      [1, `${chunked}2\r`],
      [1, "\nok\r\n"],
      [1, "0\r\n\r\n"],
      "0 closes",
      "1 closes",
    ),
  ).toEqual(['POST /x {"a":1} → 200 "ok"']));

it("shows each later piece of a stream, and the close that cuts it", () =>
  expect(rowsOf(get, [1, `${chunked}2\r\n7\n\r\n`], 100, [1, "2\r\n7\n\r\n"], "1 closes", "0 closes")).toEqual([
    'GET /x → 200 "7\\n"',
    'unfinished: more of GET /x "7\\n"',
    "closes the connection before the end of GET /x → 200",
  ]));

it.each<readonly [string, readonly Step[], string]>([
  ["a reply that never ends", [[1, `${sized(9)}abc`]], 'unfinished: GET /x → 200 "abc"'],
  ["a short body", [[1, `${sized(9)}abc`], "1 closes"], "closes the connection 6 bytes before the end of GET /x → 200"],
  ["a body that ends with its connection", [[1, "HTTP/1.1 200 OK\r\n\r\nabc"], "1 closes"], 'GET /x → 200 "abc"'],
  ["a reply without a body", [[1, "HTTP/1.1 304 Not Modified\r\nContent-Length: 9\r\n\r\n"]], "GET /x → 304"],
  ["a binary body", [[1, `${sized(3)}\x1f\x8b\x08`]], "GET /x → 200 (3 bytes)"],
  ["a late end", [[1, chunked], 100, [1, "0\r\n\r\n"]], "end of GET /x"],
  ["a partial loss", [[1, `${sized(3)}abc`, 39]], 'lost, connection reset after 39 of 41 bytes: GET /x → 200 "abc"'],
  ["a split body", [[1, `${sized(3)}abc`, undefined, 40]], '↳ [split after "ab"]'],
  ["no split in the headers", [[1, `${sized(3)}abc`, undefined, 9]], 'GET /x → 200 "abc"'],
  ["a split character", [[1, `${sized(2)}\xc3\xa9`, undefined, 39]], "↳ [split inside a character]"],
  ["a client that gives up", ["0 closes"], "closes the connection while it waits for GET /x"],
  ["a server that gives up", ["1 closes"], "closes the connection without a reply to GET /x"],
])("shows %s", (_, steps, last) => expect(rowsOf(get, ...steps).at(-1)).toBe(last));

it("gives a reply its own row after more than 100 ms", () => {
  expect(rowsOf(get, 100, [1, sized(0)])).toEqual(["GET /x → 200"]);
  expect(rowsOf(get, 101, [1, sized(0)])).toEqual(["GET /x", "GET /x → 200"]);
});

it("gives pieces one row if they arrive within 10 ms, unless the receiver acts between them", () => {
  const rowsWith = (between: Step) => rowsOf([0, "PUT /x HTTP/1.1\r\nContent-Length: 2\r\n\r\na"], between, [0, "b"]);
  expect(rowsWith(10)).toEqual(['PUT /x "a" "b"']);
  expect(rowsWith(11)).toEqual(['PUT /x "a"', 'end of PUT /x "b"']);
  expect(rowsWith("> got a")).toEqual(['PUT /x "a"', "↳ > got a", 'end of PUT /x "b"']);
});

it("shows only the headers that tell two requests apart", () =>
  expect(rowsOf([0, "GET /x HTTP/1.1\r\nLast-Event-ID: 7\r\nCookie: c\r\nIdempotency-Key: k\r\n\r\n"])).toEqual([
    "GET /x [last-event-id: 7] [idempotency-key: k]",
  ]));

it("tells pipelined requests apart, and shows a range", () =>
  expect(rowsOf([0, "GET /a HTTP/1.1\r\n\r\nGET /b HTTP/1.1\r\nRange: bytes=5-\r\n\r\n"]).slice(-2)).toEqual([
    expect.stringContaining("GET /a"),
    expect.stringContaining("GET /b [range: bytes=5-]"),
  ]));

it("shows a frame of STOMP as text", () =>
  expect(rowsOf([0, "SEND\nto:a\n\nhi\0"])).toEqual(['"SEND\\nto:a\\n\\nhi\\u0000"']));

it("reads the frames of a WebSocket", () =>
  expect(
    rowsOf(
      get,
      [1, "HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\n\r\n"],
      [0, "\x81\x82\x01\x02\x03\x04"],
      [0, "\x69\x6b"],
      [1, "\x88\x02\x03\xe8"],
      "1 closes",
    ),
  ).toEqual(["GET /x → 101", '"hi"', "close 1000"]));

it.each([
  [
    '{"level":40,"time":1,"pid":1,"hostname":"b","err":{"message":"reset"},"order":7,"msg":"no answer"}',
    "no answer: reset (order=7)",
  ],
  ['{"level":"warn","message":"no answer","timestamp":"2020"}', "no answer"],
  [
    '{"msg":"failed","order":{"id":7},"name":"bob","err":{"code":"E"}}',
    'failed: {"code":"E"} (order={"id":7}, name=bob)',
  ],
  ['{"count":1}', '{"count":1}'],
  ["{ count: 1 }", "{ count: 1 }"],
])("shows the log line %s", (line, text) => expect(rowsOf(`> ${line}`)).toEqual([`> ${text}`]));
