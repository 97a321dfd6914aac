import { describe, expect, it } from "vitest";
import { encodeInto } from "../../../model/index.ts";
import { SendBuffer } from "./send-buffer.ts";

/** Keeps the written arrays without copying them, as a socket does until a write is complete. */
class HeldWrites {
  readonly written: Uint8Array[] = [];
  writableLength = 0;
  destroyed = false;
  isBlocked = false;

  write(bytes: Uint8Array | string): boolean {
    this.written.push(bytes as Uint8Array);
    if (this.isBlocked) this.writableLength += bytes.length;
    return true;
  }
}

const send = (buffer: SendBuffer, byte: number): void => {
  const { target } = buffer;
  target.bytes[target.at++] = byte;
  buffer.flush();
};

describe("SendBuffer", () => {
  it("never gives the bytes of a pending write to another message", () => {
    const slow = new HeldWrites();
    const fast = new HeldWrites();
    const toSlow = new SendBuffer(slow);
    const toFast = new SendBuffer(fast);
    slow.isBlocked = true;
    const bytes = Array.from({ length: 20 }, (_, at) => at);
    for (const byte of bytes) {
      send(toSlow, byte);
      toSlow.reclaim();
      send(toFast, 255);
    }
    expect(slow.written.map((written) => [...written])).toEqual(bytes.map((byte) => [byte]));
  });

  it.each([false, true])("reuses one buffer for all connections once writes are complete (late: %s)", (isLate) => {
    const memory = new Set<ArrayBufferLike>();
    for (let count = 0; count < 20; count++) {
      const socket = new HeldWrites();
      const buffer = new SendBuffer(socket);
      socket.isBlocked = isLate;
      send(buffer, count);
      socket.writableLength = 0;
      buffer.reclaim();
      memory.add(socket.written[0]!.buffer);
    }
    expect(memory.size).toBe(1);
  });

  it("reuses the buffer of a message with a value of 1.5 MiB", () => {
    const socket = new HeldWrites();
    const buffer = new SendBuffer(socket);
    for (let count = 0; count < 3; count++) {
      encodeInto(buffer.target, { value: new Uint8Array(1.5 * 2 ** 20), after: count });
      buffer.flush();
    }
    expect(new Set(socket.written.map((bytes) => bytes.buffer)).size).toBe(1);
  });
});
