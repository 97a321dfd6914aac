import { describe, expect, it } from "vitest";
import { damaged, drawing } from "../../../../test/support/drawing.ts";
import { firstSeed } from "../../../../test/support/scale.ts";
import { withoutStackTraces } from "../../../../test/support/without-stack-traces.ts";
import { type EncodeTarget, encode } from "../../../model/index.ts";
import { FrameError } from "../errors.ts";
import { takeBuffer } from "./buffer-pool.ts";
import { FrameSplitter } from "./frame-splitter.ts";
import {
  greetingOf,
  type Hello,
  heartbeatFrame,
  helloBytesMax,
  putMessage,
  readGreeting,
  readMessage,
} from "./wire.ts";

const mutations = 100_000;

withoutStackTraces();

const hello: Hello = {
  kind: "hello",
  protocol: 1,
  cluster: "bank",
  from: 0,
  to: 2,
  directory: "ab-cd",
  session: 7,
  channels: ["sessions/raft", "links[]"],
  boots: [[0, "ef"]],
  state: { kind: "unrecorded" },
};

const bodies: readonly { channel: number; keys: readonly number[] | null; body: unknown }[] = [
  {
    channel: 0,
    keys: null,
    body: {
      kind: "append",
      term: 3,
      entries: [
        { term: 3, value: new Uint8Array(30) },
        { term: 4, value: "\xff" },
      ],
    },
  },
  { channel: 300, keys: [1, 2 ** 40], body: [new Map([["a", 1n]]), null, "é"] },
  { channel: 1, keys: null, body: "x".repeat(300) },
];

const framesOf = (): Uint8Array => {
  const target: EncodeTarget = { bytes: new Uint8Array(8), at: 0 };
  for (const { channel, keys, body } of bodies) putMessage(target, channel, keys, body);
  return target.bytes.slice(0, target.at);
};

describe("frames on the wire", () => {
  it("frames decode the same however the stream is split into chunks", () => {
    const stream = new Uint8Array([...framesOf(), ...heartbeatFrame, ...framesOf()]);
    const draw = drawing(firstSeed + 2);
    for (let round = 0; round < 2_000; round++) {
      const cutter = new FrameSplitter(1_000);
      const heard: unknown[] = [];
      for (let at = 0; at < stream.length;) {
        const size = 1 + draw(round % 7 === 0 ? 3 : 200);
        cutter.push(stream.slice(at, at + size), (bytes, from, to) =>
          heard.push(from === to ? "alive" : readMessage(bytes, from, to)),
        );
        at += size;
      }
      expect(heard).toEqual([...bodies, "alive", ...bodies]);
    }
  });

  it("long frames reuse buffers, and stay intact while another connection receives one", () => {
    // Earlier test files share the pool, and may have left it too full for these buffers.
    for (let count = 0; count < 512; count++) takeBuffer();
    const streamOf = (byte: number): Uint8Array => {
      const target: EncodeTarget = { bytes: new Uint8Array(8), at: 0 };
      for (let count = 0; count < 5; count++) putMessage(target, 0, null, new Uint8Array(2 ** 20 - count).fill(byte));
      return target.bytes.subarray(0, target.at);
    };
    const peers = [1, 2].map((byte) => ({ byte, stream: streamOf(byte), splitter: new FrameSplitter(2 ** 21) }));
    const buffers = new Set<ArrayBufferLike>();
    const received: { readonly byte: number; readonly body: Uint8Array }[] = [];
    for (let at = 0; at < peers[0]!.stream.length; at += 65_536)
      for (const { byte, stream, splitter } of peers)
        splitter.push(stream.subarray(at, at + 65_536), (bytes, from, to) => {
          buffers.add(bytes.buffer);
          received.push({ byte, body: readMessage(bytes, from, to).body as Uint8Array });
        });
    const isIntact = received.map(({ byte, body }, at) => Buffer.alloc(2 ** 20 - (at >>> 1), byte).equals(body));
    expect(isIntact).toEqual(new Array(10).fill(true));
    expect(buffers.size).toBe(2);
  });

  it("frames are refused from their length prefix if they are too long", () => {
    const cutter = new FrameSplitter(100);
    expect(() => cutter.push(new Uint8Array([101, 0, 0, 0]), () => undefined)).toThrow(FrameError);
    const bytewise = new FrameSplitter(100);
    bytewise.push(new Uint8Array([0, 0]), () => undefined);
    expect(() => bytewise.push(new Uint8Array([255, 255]), () => undefined)).toThrow("at most 100");
  });

  it("frames are not delivered after the splitter is stopped", () => {
    const cutter = new FrameSplitter(1_000);
    let count = 0;
    cutter.push(framesOf(), () => {
      count++;
      cutter.stop();
    });
    cutter.push(framesOf(), () => count++);
    expect(count).toBe(1);
  });

  it(`each of ${mutations} damaged streams gives messages or a FrameError, never another error`, () => {
    const stream = framesOf();
    const draw = drawing(firstSeed + 3);
    let refused = 0;
    let read = 0;
    for (let round = 0; round < mutations; round++) {
      const cutter = new FrameSplitter(4_096);
      const bytes = damaged(stream, draw);
      try {
        cutter.push(bytes, (frame, from, to) => {
          if (from === to) return;
          const { body } = readMessage(frame, from, to);
          // An accepted body must be plain data, so encoding it must not throw.
          if (round % 100 === 0) encode(body);
          read++;
        });
      } catch (error) {
        if (!(error instanceof FrameError)) throw error;
        refused++;
      }
    }
    expect(refused).toBeGreaterThan(mutations / 4);
    expect(read).toBeGreaterThan(mutations / 4);
  });

  it(`each of ${mutations} damaged greetings gives a hello, a refusal or a FrameError`, () => {
    const frames = [greetingOf(hello), greetingOf({ kind: "refused", reason: "cluster", message: "no" })];
    const draw = drawing(firstSeed + 4);
    const seen = { hello: 0, refused: 0, error: 0 };
    for (let round = 0; round < mutations; round++) {
      const cutter = new FrameSplitter(helloBytesMax);
      try {
        cutter.push(damaged(frames[round % 2]!, draw), (frame, from, to) => {
          const greeting = readGreeting(frame, from, to);
          seen[greeting.kind]++;
          if (greeting.kind !== "hello") return;
          const isHello = greeting.channels.every((name) => typeof name === "string");
          if (!isHello || !Number.isSafeInteger(greeting.session)) throw new Error("a hello that is none");
        });
      } catch (error) {
        if (!(error instanceof FrameError)) throw error;
        seen.error++;
      }
    }
    for (const count of Object.values(seen)) expect(count).toBeGreaterThan(1_000);
  });

  it("frames keep their byte format, which other versions rely on", () => {
    expect(Buffer.from(greetingOf(hello)).toString("hex")).toBe(
      "8a00000001ea046b696e648568656c6c6f0870726f746f636f6c4107636c75737465728462616e6b0466726f6d4002746f4209646972" +
        "6563746f72798561622d63640773657373696f6e47086368616e6e656c73c28d73657373696f6e732f72616674876c696e6b735b5d05626f6f7473c1c240826566057374617465e1046b696e648a756e7265636f72646564",
    );
    const target: EncodeTarget = { bytes: new Uint8Array(8), at: 0 };
    putMessage(target, 300, [1, 2 ** 40], "é");
    expect(Buffer.from(target.bytes.subarray(0, target.at)).toString("hex")).toBe("0d000000ac0202018080808080200281e9");
  });
});
