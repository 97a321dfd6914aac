import { EventEmitter } from "node:events";
import { createServer, type Socket } from "node:net";
import { afterEach, describe, expect, it, vi } from "vitest";
import { damaged, drawing } from "../../../../../test/support/drawing.ts";
import { firstSeed } from "../../../../../test/support/scale.ts";
import { withoutStackTraces } from "../../../../../test/support/without-stack-traces.ts";
import { decode, encode, PlainDataError } from "../../../../model/index.ts";
import type { ToReplica } from "../../../replication/index.ts";
import { clientProtocol, type OperatorRequest, requestShape } from "../../../wire/client-protocol.ts";
import type { FrontEndHandler, ReplicaResponse } from "../../requests/request-handler.ts";
import { WriteBudget } from "../admission/write-budget.ts";
import { ClientListener } from "./client-listener.ts";

const mutations = 100_000;
const connections = 2_000;

withoutStackTraces();

/** A socket without a network behind it. */
class FakeSocket extends EventEmitter {
  writableLength = 0;
  isDestroyed = false;

  setNoDelay(): void {}

  setKeepAlive(): void {}

  write(): boolean {
    return true;
  }

  end(): void {
    this.destroy();
  }

  destroy(): void {
    this.isDestroyed = true;
  }
}

const framed = (value: unknown): Uint8Array => {
  const body = encode(value);
  const frame = new Uint8Array(4 + body.length);
  new DataView(frame.buffer).setUint32(0, body.length, true);
  frame.set(body, 4);
  return frame;
};

const joined = (frames: readonly Uint8Array[]): Uint8Array => new Uint8Array(Buffer.concat(frames));

const hello = framed({ protocol: clientProtocol, cluster: "bank" });

const requests: readonly (ToReplica<unknown> | OperatorRequest)[] = [
  { kind: "open", token: 7 },
  { kind: "execute", run: { session: 3, doneBelow: 1, first: 2, count: 2, commands: new Uint8Array([1, 2, 3, 4]) } },
  { kind: "query", ids: [1, 2], queries: [{ key: new Uint8Array([97]) }, "x"], consistency: "linearizable" },
  { kind: "close", session: 3 },
  { kind: "status", id: 9 },
  { kind: "transfer", id: 9, to: 1 },
  { kind: "address", id: 9, member: 3, address: { peer: "10.0.0.4:1", client: "10.0.0.4:2" } },
  { kind: "change members", id: 9, voters: [3], learners: [], removed: [0] },
];

const kinds: ReadonlySet<string> = new Set(requests.map(({ kind }) => kind));

const opened: ClientListener[] = [];
afterEach(async () => {
  for (const listener of opened.splice(0)) await listener.close();
});

const listening = async () => {
  const seen = { messages: [] as { readonly kind: string }[], left: 0, refused: [] as string[] };
  const silent: string[] = [];
  const pace: (readonly [client: number, keepsUp: boolean])[] = [];
  const server = createServer();
  const responders = new Map<number, (response: ReplicaResponse) => void>();
  let lastId = 0;
  const handler: FrontEndHandler = {
    open: (caller, respond) => {
      responders.set(++lastId, respond);
      return { kind: "local", caller, id: lastId };
    },
    handle: (_connection, request) => seen.messages.push(request),
    setKeepsUp: ({ id }, keepsUp) => pace.push([id, keepsUp]),
    close: ({ id }) => {
      responders.delete(id);
      seen.left++;
    },
  };
  const listener = new ClientListener(
    { server, identify: () => ({ kind: "anonymous" }), reload: async () => undefined, expiresAtMs: () => null },
    {
      cluster: "bank",
      member: 0,
      handler,
      writes: new WriteBudget(),
      onRefused: ({ message }) => seen.refused.push(message),
      onSilent: (text) => silent.push(text),
    },
  );
  opened.push(listener);
  await listener.listen({ host: "127.0.0.1", port: 0 });
  /** Connects a client that sends these frames. */
  const say = (...frames: readonly Uint8Array[]): FakeSocket => {
    const socket = new FakeSocket();
    server.emit("connection", socket as unknown as Socket);
    for (const frame of frames) if (!socket.isDestroyed) socket.emit("data", Buffer.from(frame));
    return socket;
  };
  return { responders, seen, silent, pace, say, server };
};

describe("ClientListener", () => {
  it("passes every kind of request to the handler", async () => {
    const { seen, say } = await listening();
    expect(say(hello, joined(requests.map(framed))).isDestroyed).toBe(false);
    expect(seen).toEqual({ messages: requests, left: 0, refused: [] });
  });

  it("a client that misses its heartbeats is reported as silent, not as refused", async () => {
    const { seen, silent, say } = await listening();
    say(hello).emit("error", Object.assign(new Error("no data for 6 s"), { code: "ETIMEDOUT" }));
    expect([seen.refused, silent]).toEqual([[], ["closed the connection of a silent client: no data for 6 s"]]);
  });

  it("ignores unknown fields from a newer client, but refuses them in values that would be written to the log", async () => {
    const { seen, say } = await listening();
    const newer = framed({
      protocol: clientProtocol + 1,
      protocolMin: clientProtocol,
      cluster: "bank",
      language: "en",
    });
    expect(say(newer, framed({ kind: "status", id: 9, verbose: true })).isDestroyed).toBe(false);
    expect(seen.messages).toMatchObject([{ kind: "status", id: 9 }]);
    const run = { session: 3, doneBelow: 1, first: 2, count: 1, commands: new Uint8Array([1]), priority: 1 };
    expect(say(newer, framed({ kind: "execute", run })).isDestroyed).toBe(true);
    expect(seen.messages).toHaveLength(1);
  });

  it.each([
    ["another protocol", { protocol: clientProtocol + 1, cluster: "bank" }, /use the same release/],
    ["a protocol without this one", { protocol: 9, protocolMin: 8, cluster: "bank" }, /use the same release/],
    ["another cluster", { protocol: clientProtocol, cluster: "shop" }, /belongs to cluster bank, not to shop/],
    ["no hello", { kind: "status", id: 1 }, /not a client of quorate/],
    ["a long one", { protocol: clientProtocol, cluster: "x".repeat(2_000) }, /at most 1024/],
  ])("refuses %s without handling later frames", async (_what, first, why) => {
    const { responders, seen, say } = await listening();
    expect(say(framed(first), framed(requests[0])).isDestroyed).toBe(true);
    expect(seen.messages).toEqual([]);
    expect(seen.refused).toEqual([expect.stringMatching(why)]);
    expect(responders.size).toBe(0);
  });

  it("ends a client that reads nothing for 10 minutes", async () => {
    const { responders, seen, say } = await listening();
    vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
    try {
      const socket = say(hello);
      socket.writableLength = 2 ** 20;
      responders.get(1)!({ kind: "redirect", leader: 1 });
      vi.advanceTimersByTime(10 * 60 * 1_000 - 1);
      expect(socket.isDestroyed).toBe(false);
      vi.advanceTimersByTime(1);
      expect([socket.isDestroyed, seen.left, responders.size]).toEqual([true, 1, 0]);
      expect(seen.refused).toEqual(["it has not read its responses for 10 minutes"]);
    } finally {
      vi.useRealTimers();
    }
  });

  it("reports back-pressure once when a client falls behind, and once when it catches up", async () => {
    const { responders, pace, say } = await listening();
    const socket = say(hello);
    const answer = { kind: "redirect", leader: 1 } as const;
    responders.get(1)!(answer);
    expect(pace).toEqual([]);
    socket.writableLength = 2 ** 20;
    responders.get(1)!(answer);
    responders.get(1)!(answer);
    expect(pace).toEqual([[1, false]]);
    socket.writableLength = 0;
    socket.emit("drain");
    expect(pace).toEqual([
      [1, false],
      [1, true],
    ]);
    socket.emit("drain");
    expect(pace).toHaveLength(2);
  });

  it(`decodes each of ${mutations} damaged requests to a valid request, or refuses it`, () => {
    const bodies = requests.map((request) => encode(request));
    const draw = drawing(firstSeed + 5);
    const seen = { taken: 0, malformed: 0, undecodable: 0 };
    for (let round = 0; round < mutations; round++) {
      const bytes = damaged(bodies[round % bodies.length]!, draw);
      let value: unknown;
      try {
        value = decode(bytes);
      } catch (error) {
        if (!(error instanceof PlainDataError)) throw error;
        seen.undecodable++;
        continue;
      }
      if (!requestShape(value)) seen.malformed++;
      else if (kinds.has((value as { readonly kind: string }).kind)) seen.taken++;
      // A decoded request must be plain data, so encoding it must not throw.
      if (round % 100 === 0) encode(value);
    }
    expect(seen.taken + seen.malformed + seen.undecodable).toBe(mutations);
    for (const count of Object.values(seen)) expect(count).toBeGreaterThan(mutations / 200);
  });

  it(`passes on only valid requests from ${connections} damaged streams`, async () => {
    const { responders, seen, say } = await listening();
    const frames = requests.map(framed);
    const draw = drawing(firstSeed + 6);
    for (let round = 0; round < connections; round++) {
      const isHello = round % 4 === 0;
      const socket = isHello ? say(damaged(hello, draw)) : say(hello, damaged(joined(frames), draw));
      if (!socket.isDestroyed) socket.emit("close");
    }
    expect(seen.messages.filter(({ kind }) => !kinds.has(kind))).toEqual([]);
    expect(seen.messages.length).toBeGreaterThan(connections);
    expect(seen.refused.length).toBeGreaterThan(connections / 4);
    expect(responders.size).toBe(0);
  });

  it("reports a connection that is dropped at `connectionsMax`, with its address", async () => {
    const { seen, server } = await listening();
    server.emit("drop", { remoteAddress: "::1", remotePort: 50_000 });
    expect(seen.refused).toEqual(["limit of 10000 connections reached (from [::1]:50000)"]);
  });
});
