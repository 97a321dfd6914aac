import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import type { LocalConnection, ReplicaRequest } from "../../requests/request-handler.ts";
import { RequestBatcher } from "./request-batcher.ts";

const commands = (count: number): ReplicaRequest => ({
  kind: "execute",
  run: { session: 1, doneBelow: 0, first: 0, count, commands: new Uint8Array(count) },
});
const query = (consistency: "linearizable" | "serializable"): ReplicaRequest => ({
  kind: "query",
  consistency,
  ids: [1],
  queries: ["a"],
});

/** A batcher to which each of `count` clients sent a request in the last period. */
const afterRequestsOf = (count: number) => {
  const passed: string[] = [];
  const batcher = new RequestBatcher({
    handle: (connection, { kind }) => passed.push(`${(connection as LocalConnection).id} ${kind}`),
  });
  const caller = { identity: { kind: "anonymous" }, frontEnd: "native" } as const;
  const clients = Array.from({ length: count }, (_, id): LocalConnection => ({ kind: "local", caller, id }));
  for (const client of clients) batcher.handle(client, commands(1));
  expect(passed.splice(0)).toHaveLength(count);
  vi.advanceTimersByTime(50);
  return { batcher, clients, passed };
};

describe("group commit", () => {
  beforeEach(() => void vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "performance"] }));
  afterEach(() => void vi.useRealTimers());

  it("delays no request while fewer than 64 clients are active", () => {
    const { batcher, clients, passed } = afterRequestsOf(63);
    batcher.handle(clients[0]!, commands(1));
    expect(passed).toEqual(["0 execute"]);
  });

  it.each([
    [64, 1],
    [256, 4],
    [5_000, 4],
  ])("with %i active clients, delays a request by at most %i ms", (count, waitMs) => {
    const { batcher, clients, passed } = afterRequestsOf(count);
    batcher.handle(clients[0]!, commands(1));
    vi.advanceTimersByTime(waitMs - 1);
    batcher.handle(clients[1]!, query("linearizable"));
    expect(passed).toEqual([]);
    vi.advanceTimersByTime(1);
    expect(passed).toEqual(["0 execute", "1 query"]);
  });

  it("passes a batch on as soon as its calls number a third of the active clients", () => {
    const { batcher, clients, passed } = afterRequestsOf(300);
    batcher.handle(clients[0]!, commands(99));
    expect(passed).toEqual([]);
    batcher.handle(clients[1]!, commands(1));
    expect([passed, vi.getTimerCount()]).toEqual([["0 execute", "1 execute"], 0]);
  });

  it("lets a request without consensus overtake those of other clients, but not those of its own", () => {
    const { batcher, clients, passed } = afterRequestsOf(256);
    batcher.handle(clients[0]!, commands(1));
    batcher.handle(clients[1]!, query("serializable"));
    batcher.handle(clients[0]!, { kind: "close", session: 1 });
    expect(passed).toEqual(["1 query", "0 execute", "0 close"]);
  });

  it("delays no request after the clients have gone quiet", () => {
    const { batcher, clients, passed } = afterRequestsOf(256);
    vi.advanceTimersByTime(50);
    batcher.handle(clients[0]!, commands(1));
    expect(passed).toEqual(["0 execute"]);
  });
});
