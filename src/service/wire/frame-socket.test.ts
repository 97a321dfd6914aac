import { EventEmitter } from "node:events";
import type { Socket } from "node:net";
import { describe, expect, it } from "vitest";
import { FrameSocket } from "./frame-socket.ts";

/** One end of an in-memory connection. Each direction can be cut. */
class Wire extends EventEmitter {
  readonly writableLength = 0;
  readonly keepAliveMs: number[] = [];
  other!: Wire;
  isCut = false;
  written = 0;

  setNoDelay(): void {}

  setKeepAlive(_on: boolean, ms: number): void {
    this.keepAliveMs.push(ms);
  }

  write(bytes: Uint8Array, done?: () => void): void {
    this.written++;
    if (!this.isCut) this.other.emit("data", Buffer.from(bytes));
    done?.();
  }

  pause(): void {
    this.other.isCut = true;
  }

  resume(): void {
    this.other.isCut = false;
  }

  end(): void {}

  destroy(): void {}
}

const limits = { frameBytesMax: 1_000, queueBytesMax: 1_000 };

const connection = () => {
  const wires = [new Wire(), new Wire()] as const;
  wires[0].other = wires[1];
  wires[1].other = wires[0];
  const ends: (Error | null)[][] = [[], []];
  const values: unknown[][] = [[], []];
  const sockets = wires.map(
    (wire, at) =>
      new FrameSocket(wire as unknown as Socket, limits, {
        onValue: (value) => values[at]!.push(value),
        onEnd: (error) => ends[at]!.push(error),
      }),
  ) as [FrameSocket, FrameSocket];
  const [client, replica] = sockets;
  const tend = (times: number): void => {
    for (let time = 0; time < times; time++) for (const socket of sockets) socket.checkLiveness();
  };
  return { wires, ends, values, client, replica, tend };
};

describe("a connection between client and replica", () => {
  it("a connection stays open without requests, because both ends send heartbeats", () => {
    const { ends, values, client, replica, tend } = connection();
    replica.allowHeartbeats();
    client.startHeartbeats();
    tend(100);
    expect(ends).toEqual([[], []]);
    expect(values).toEqual([[], []]);
  });

  it.each([0, 1])("if traffic is cut in one direction only (from side %i), both sides time out", (from) => {
    const { wires, ends, client, replica, tend } = connection();
    replica.allowHeartbeats();
    client.startHeartbeats();
    tend(2);
    wires[from]!.isCut = true;
    tend(4);
    expect(ends[1 - from]).toEqual([expect.objectContaining({ code: "ETIMEDOUT" })]);
    tend(4);
    expect(ends[from]).toEqual([expect.objectContaining({ code: "ETIMEDOUT" })]);
  });

  it("a connection stays open while the client has paused reading", () => {
    const { ends, client, replica, tend } = connection();
    replica.allowHeartbeats();
    client.startHeartbeats();
    client.pause();
    tend(100);
    client.resume();
    tend(100);
    expect(ends).toEqual([[], []]);
  });

  it("a replica sends no heartbeats to a client that sends none, and uses TCP keepalive instead", () => {
    const { wires, ends, replica, tend } = connection();
    replica.allowHeartbeats();
    tend(100);
    expect(wires[1].written).toBe(0);
    expect(wires[1].keepAliveMs).toEqual([10_000]);
    expect(ends).toEqual([[], []]);
  });

  it("an empty frame is refused until heartbeats are enabled", () => {
    const { wires, ends } = connection();
    wires[0].write(new Uint8Array(4));
    expect(ends[1]).toEqual([expect.objectContaining({ message: "a frame is not plain data" })]);
  });
});
