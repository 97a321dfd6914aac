import { expect, it, onTestFinished, vi } from "vitest";
import type { LinkEvents, ReplicaLink } from "../../../client/connection/replica-link.ts";
import { pacedConnector } from "./paced-connector.ts";

it("makes four attempts at a time for each member, and skips those that were canceled", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const started: { port: number; resolve: (link: ReplicaLink) => void; reject: (error: Error) => void }[] = [];
  const connect = pacedConnector(
    ({ address: { port } }) => new Promise((resolve, reject) => started.push({ port, resolve, reject })),
  );
  const dial = (port: number, member: number, { signal } = new AbortController()) =>
    connect({ member, address: { host: "127.0.0.1", port }, signal, timeoutMs: undefined }, {} as LinkEvents).catch(
      () => "failed",
    );
  const startedAfter = async (ms: number) => {
    await vi.advanceTimersByTimeAsync(ms);
    return started.map(({ port }) => port);
  };
  const closing = new AbortController();
  const dials = [0, 1, 2, 3, 4, 5, 6].map((port) => dial(port, 1, port === 4 ? closing : undefined));
  void dial(9, 2);
  closing.abort();
  expect([await dials[4], await startedAfter(0)]).toEqual(["failed", [0, 1, 2, 3, 9]]);
  started[0]!.resolve({} as ReplicaLink);
  started[1]!.reject(new Error("refused"));
  expect([await dials[1], await startedAfter(0)]).toEqual(["failed", [0, 1, 2, 3, 9, 5]]);
  expect(await startedAfter(20)).toEqual([0, 1, 2, 3, 9, 5, 6]);
});
