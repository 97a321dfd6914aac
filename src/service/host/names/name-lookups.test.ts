import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { NameLookups } from "./name-lookups.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const { signal } = new AbortController();
const failure = (code: string) => Object.assign(new Error(code), { code });

type Asked = { host: string; signal: AbortSignal; resolve(addresses: string[]): void; reject(error: Error): void };

const lookups = () => {
  const asked: Asked[] = [];
  const names = new NameLookups(
    (host, signal) => new Promise((resolve, reject) => asked.push({ host, signal, resolve, reject })),
  );
  const lookUp = (end: (asked: Asked) => void) => {
    vi.advanceTimersByTime(3_000);
    const result = names.addressesOf("db", signal);
    end(asked.at(-1)!);
    return result;
  };
  return { names, asked, lookUp };
};

it("a name has one lookup at a time, which delays no other name", async () => {
  const { names, asked } = lookups();
  for (let count = 0; count < 100; count++) void names.addressesOf(`dead${count % 3}`, signal);
  const result = names.addressesOf("db", signal);
  asked[3]!.resolve(["10.0.0.1"]);
  expect(await result).toEqual(["10.0.0.1"]);
  expect(asked.map(({ host }) => host)).toEqual(["dead0", "dead1", "dead2", "db"]);
  expect([names.isAwaited("dead0"), names.isAwaited("db")]).toEqual([true, false]);
});

it("the last good address serves while a lookup is slow or fails, until the name has another", async () => {
  const { asked, lookUp } = lookups();
  await lookUp(({ resolve }) => resolve(["10.0.0.1"]));
  expect(await lookUp(({ reject }) => reject(failure("EAI_AGAIN")))).toEqual(["10.0.0.1"]);
  expect(await lookUp(() => vi.advanceTimersByTime(100))).toEqual(["10.0.0.1"]);
  asked.at(-1)!.resolve(["10.0.0.2"]);
  await vi.runAllTimersAsync();
  expect(await lookUp(() => vi.advanceTimersByTime(100))).toEqual(["10.0.0.2"]);
});

it("retried connections reuse an error, and addresses, for three seconds", async () => {
  const { names, asked, lookUp } = lookups();
  await expect(lookUp(({ reject }) => reject(failure("ENOTFOUND")))).rejects.toThrow("ENOTFOUND");
  vi.advanceTimersByTime(2_999);
  await expect(names.addressesOf("db", signal)).rejects.toThrow("ENOTFOUND");
  await lookUp(({ resolve }) => resolve(["10.0.0.1"]));
  vi.advanceTimersByTime(2_999);
  expect(await names.addressesOf("db", signal)).toEqual(["10.0.0.1"]);
  expect(asked).toHaveLength(2);
});

it("a lookup is cancelled once all its owners have stopped, and a later owner gets a new one", () => {
  const { names, asked } = lookups();
  const owners = [new AbortController(), new AbortController()];
  for (const owner of owners) void names.addressesOf("db", owner.signal);
  owners[0]!.abort();
  expect(asked[0]!.signal.aborted).toBe(false);
  owners[1]!.abort();
  void names.addressesOf("db", signal);
  expect(asked.map((one) => one.signal.aborted)).toEqual([true, false]);
});
