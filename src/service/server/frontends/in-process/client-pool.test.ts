import { describe, expect, it, onTestFinished, vi } from "vitest";
import { descriptorLimit } from "../../../host/descriptors.ts";
import { ClientPool, type PoolLimits, poolLimitsFor } from "./client-pool.ts";

const poolOfTwo = (limits: Partial<PoolLimits> = {}) => {
  const events: string[] = [];
  const pool = new ClientPool({
    clientsMax: () => 2,
    waitersMax: 2,
    waitMsMax: 500,
    retireAfterMs: 200,
    staleMs: 800,
    idleMsMax: 1_000,
    ...limits,
  });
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

const useFakeTimers = (): void => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
};

const lasting = (ms: number) => new Promise<string>((resolve) => setTimeout(resolve, ms, "done"));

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

  it("keeps the clients of most callers if more callers than it holds come in a cycle", async () => {
    useFakeTimers();
    const { events, use } = poolOfTwo({ clientsMax: () => 10 });
    const cycle = async () => {
      for (let caller = 0; caller < 12; caller++) await use(`${caller}`);
      return events.splice(0).filter((event) => event.startsWith("open"));
    };
    await cycle();
    for (let round = 0; round < 3; round++) expect(await cycle()).toEqual(["open 9", "open 10", "open 11"]);
  });

  it("holds 1,111 clients with three replicas, as far as descriptors allow", () => {
    expect(poolLimitsFor(() => 3).clientsMax()).toBe(Math.min(1_111, Math.floor(descriptorLimit() / 16)));
  });

  it("evicts a stale client first", async () => {
    useFakeTimers();
    const { events, use } = poolOfTwo();
    await use("a");
    await vi.advanceTimersByTimeAsync(800);
    for (const key of ["b", "c"]) await use(key);
    expect(events).toEqual(["open a", "open b", "open c", "close a"]);
  });

  it("if all clients are in use, only callers without one wait, and too many are refused", async () => {
    useFakeTimers();
    const { events, use } = poolOfTwo();
    void use("a", endless);
    void use("b", lasting(100));
    const waiting = [use("c"), use("d")];
    expect([await use("e"), await use("a")]).toEqual([null, "done"]);
    expect(events).toEqual(["open a", "open b"]);
    await vi.advanceTimersByTimeAsync(100);
    expect(await Promise.all(waiting)).toEqual(["done", "done"]);
    expect(events).toEqual(["open a", "open b", "open c", "close b", "open d", "close c"]);
  });

  it("callers that always use their clients do not starve another one", async () => {
    useFakeTimers();
    const { events, use } = poolOfTwo();
    const uses = [use("a", lasting(150)), use("b", lasting(150)), use("c")];
    for (let round = 0; round < 5; round++) {
      await vi.advanceTimersByTimeAsync(100);
      uses.push(use("a", lasting(150)), use("b", lasting(150)));
    }
    await vi.advanceTimersByTimeAsync(150);
    expect(new Set(await Promise.all(uses))).toEqual(new Set(["done"]));
    expect(events.filter((event) => event.startsWith("open"))).toEqual(["open a", "open b", "open c", "open a"]);
  });

  it("a use that waits too long returns null", async () => {
    useFakeTimers();
    const { events, use } = poolOfTwo();
    for (const key of ["a", "b"]) void use(key, endless);
    const waiting = use("c");
    await vi.advanceTimersByTimeAsync(500);
    expect([await waiting, await use("a"), await use("b")]).toEqual([null, "done", "done"]);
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
    useFakeTimers();
    const { events, use } = poolOfTwo();
    void use("a", lasting(1_500));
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
