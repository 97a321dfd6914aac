import { describe, expect, it, onTestFinished, vi } from "vitest";
import { ClientPool } from "./client-pool.ts";

const poolOfTwo = () => {
  const events: string[] = [];
  const pool = new ClientPool({ clientsMax: () => 2, waitersMax: 2, waitMsMax: 500, idleMsMax: 1_000 });
  onTestFinished(() => pool.close());
  const open = async (key: string) => {
    events.push(`open ${key}`);
    return { close: async () => void events.push(`close ${key}`) };
  };
  const use = (key: string, work: Promise<string> = Promise.resolve("done")) =>
    pool.use(
      key,
      () => open(key),
      () => work,
    );
  return { pool, events, use };
};

const endless = new Promise<string>(() => undefined);

describe("ClientPool", () => {
  it("opens a client again after opening it has failed", async () => {
    const { pool, use } = poolOfTwo();
    const failing = pool.use(
      "a",
      () => Promise.reject(new Error("refused")),
      async () => "done",
    );
    await expect(failing).rejects.toThrow("refused");
    expect(await use("a")).toBe("done");
  });

  it("opens one client for concurrent and later uses of a key", async () => {
    const { events, use } = poolOfTwo();
    expect(await Promise.all([use("a"), use("a")])).toEqual(["done", "done"]);
    await use("a");
    expect(events).toEqual(["open a"]);
  });

  it("closes the least recently used client when it is full", async () => {
    const { events, use } = poolOfTwo();
    for (const key of ["a", "b", "a", "c"]) await use(key);
    expect(events).toEqual(["open a", "open b", "open c", "close b"]);
  });

  it("if all clients are in use, later uses wait in order, and too many are refused", async () => {
    const { events, use } = poolOfTwo();
    let finishB = (_: string): void => undefined;
    void use("a", endless);
    void use("b", new Promise((resolve) => (finishB = resolve)));
    const waiting = [use("c"), use("a")];
    expect(await use("d")).toBeNull();
    expect(events).toEqual(["open a", "open b"]);
    finishB("done");
    expect(await Promise.all(waiting)).toEqual(["done", "done"]);
    expect(events).toEqual(["open a", "open b", "open c", "close b"]);
  });

  it("a use that waits too long returns null, and the uses behind it proceed", async () => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const { events, use } = poolOfTwo();
    for (const key of ["a", "b"]) void use(key, endless);
    const waiting = [use("c"), use("a")];
    await vi.advanceTimersByTimeAsync(500);
    expect(await Promise.all(waiting)).toEqual([null, "done"]);
    expect(events).toEqual(["open a", "open b"]);
  });

  it("closing the pool fails a waiting use, which has done nothing", async () => {
    const { pool, use } = poolOfTwo();
    for (const key of ["a", "b"]) void use(key, endless);
    const waiting = expect(use("c")).rejects.toMatchObject({ happened: "no" });
    await pool.close();
    await waiting;
  });

  it("closes a client after the idle time, counted from the end of its last use", async () => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const { events, use } = poolOfTwo();
    void use("a", new Promise((resolve) => setTimeout(resolve, 1_500, "done")));
    await vi.advanceTimersByTimeAsync(2_499);
    expect(events).toEqual(["open a"]);
    await vi.advanceTimersByTimeAsync(1);
    expect(events).toEqual(["open a", "close a"]);
  });

  it("closes every client, and opens none afterwards", async () => {
    const { pool, events, use } = poolOfTwo();
    void use("a", endless);
    await pool.close();
    await expect(use("b")).rejects.toMatchObject({ happened: "no" });
    expect(events).toEqual(["open a", "close a"]);
  });
});
