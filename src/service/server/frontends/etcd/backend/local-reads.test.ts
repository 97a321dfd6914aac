import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { FrontEndHandler, ReplicaResponse } from "../../../requests/request-handler.ts";
import { anonymous } from "./backend.ts";
import { LocalReads } from "./local-reads.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it.each([
  ["repeats no read that waits behind others", [1, 2, 3, 4, 5], []],
  ["repeats a read that later ones have overtaken", [2, 3, 4, 5], ["a"]],
])("%s", async (_, answered, repeated) => {
  const sent: unknown[] = [];
  let respond!: (response: ReplicaResponse) => void;
  const handler = {
    open(_caller, onResponse) {
      respond = onResponse;
    },
    handle: (_connection, request) => void (request.kind === "query" && sent.push(...request.queries)),
  } as Pick<FrontEndHandler, "handle"> & { open: (...args: Parameters<FrontEndHandler["open"]>) => void };
  const reads = new LocalReads(handler as FrontEndHandler, anonymous, () => undefined);
  for (const query of "abcde")
    reads.add({ query, consistency: "linearizable", onPart: () => undefined, onFailure: () => expect.unreachable() });
  for (const id of answered) {
    await vi.advanceTimersByTimeAsync(400);
    respond({ kind: "results", index: 1, ids: [id], results: [null] });
  }
  expect(sent).toEqual([..."abcde", ...repeated]);
});

it("drops a waiting read when its call is over", async () => {
  const handler = { open: () => undefined, handle: () => undefined } as never;
  const origin = { isOver: false };
  const onFailure = vi.fn();
  const reads = new LocalReads(handler, anonymous, () => undefined);
  reads.add({ query: "a", consistency: "linearizable", origin, onPart: () => expect.unreachable(), onFailure });
  await vi.advanceTimersByTimeAsync(100);
  expect(onFailure).not.toHaveBeenCalled();
  origin.isOver = true;
  await vi.advanceTimersByTimeAsync(100);
  expect(onFailure).toHaveBeenCalledOnce();
});
