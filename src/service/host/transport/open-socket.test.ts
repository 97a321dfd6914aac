import { EventEmitter } from "node:events";
import type { Socket } from "node:net";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { nameLookups } from "../names/name-lookups.ts";
import { openSocket } from "./open-socket.ts";

class Attempt extends EventEmitter {
  isDestroyed = false;

  destroy(): void {
    this.isDestroyed = true;
  }
}

const address = { host: "192.0.2.1", port: 1 };

/** Fake connection attempts that all hang, except that attempt `number` emits `event`. */
const attemptsBut = (number: number, event: string, value?: unknown) => {
  const attempts: Attempt[] = [];
  const start = (): Socket => {
    const attempt = new Attempt();
    attempts.push(attempt);
    if (attempts.length === number) setImmediate(() => attempt.emit(event, value));
    return attempt as unknown as Socket;
  };
  return { attempts, start };
};

describe("opening a connection", () => {
  it("starts a second attempt while one hangs, and destroys the loser", async () => {
    const { attempts, start } = attemptsBut(2, "connect");
    const socket = await openSocket(address, new AbortController().signal, { start });
    expect(socket).toBe(attempts[1]);
    expect(attempts.map(({ isDestroyed }) => isDestroyed)).toEqual([true, false]);
  });

  it("starts no further attempt while the name is looked up", async () => {
    const isAwaited = vi.spyOn(nameLookups, "isAwaited").mockReturnValue(true);
    onTestFinished(() => isAwaited.mockRestore());
    const { attempts, start } = attemptsBut(0, "connect");
    const opening = openSocket(address, new AbortController().signal, { start, timeoutMs: 500 });
    await expect(opening).rejects.toThrow("no answer from DNS");
    expect(attempts).toHaveLength(1);
  });

  it("fails as soon as one attempt is refused", async () => {
    const { attempts, start } = attemptsBut(1, "error", new Error("refused"));
    await expect(openSocket(address, new AbortController().signal, { start })).rejects.toThrow("refused");
    expect(attempts.every(({ isDestroyed }) => isDestroyed)).toBe(true);
  });

  it("destroys all attempts when it is aborted", async () => {
    const { attempts, start } = attemptsBut(0, "connect");
    const giving = new AbortController();
    const opening = openSocket(address, giving.signal, { start });
    giving.abort();
    await expect(opening).rejects.toThrow("cancelled");
    expect(attempts.map(({ isDestroyed }) => isDestroyed)).toEqual([true]);
  });
});
