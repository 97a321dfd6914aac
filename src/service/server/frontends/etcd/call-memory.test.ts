import { expect, it } from "vitest";
import { Call } from "./call.ts";
import { CallMemory } from "./call-memory.ts";

it("at its limit it aborts the calls that keep most, and not the one that asks", () => {
  const memory = new CallMemory(100);
  const aborted: string[] = [];
  const [large, medium, small] = ["large", "medium", "small"].map((name) => ({
    connection: {},
    abort: () => aborted.push(name),
  }));
  memory.add(large!, 60);
  memory.add(medium!, 40);
  expect(aborted).toEqual([]);
  memory.add(small!, 1);
  expect(aborted).toEqual(["large"]);
  memory.add(medium!, -40);
  memory.add(small!, 99);
  expect(aborted).toEqual(["large"]);
  memory.release(small!);
  memory.add(medium!, 101);
  expect(aborted).toEqual(["large", "medium"]);
});

it("does not report a call that may have written as unavailable, which clients retry", () => {
  const memory = new CallMemory(100);
  const codes: number[] = [];
  for (const mayHaveWritten of [false, true])
    Object.assign(new Call(memory, {}, ({ code }) => codes.push(code)), { mayHaveWritten }).hold(101);
  expect(codes).toEqual([14, 2]);
});

it("does not abort a large call again and again for the sake of calls that never read", () => {
  const memory = new CallMemory(1_000);
  for (let count = 0; count < 85; count++) memory.add({ connection: {}, abort: () => undefined }, 10);
  const attempt = (): boolean => {
    let isAborted = false;
    const holder = { connection: {}, abort: () => (isAborted = true) };
    for (let piece = 0; piece < 30 && !isAborted; piece++) memory.add(holder, 10);
    memory.release(holder);
    return !isAborted;
  };
  expect([attempt(), attempt()]).toEqual([false, true]);
});

it("aborts the calls of the connection that holds most, although another one has a larger call", () => {
  const memory = new CallMemory(100);
  const aborted: object[] = [];
  const greedy = { name: "greedy" };
  const other = { name: "other" };
  for (const [connection, bytes] of [[other, 30], ...Array(8).fill([greedy, 10])])
    memory.add({ connection, abort: () => aborted.push(connection) }, bytes);
  expect(aborted).toEqual([greedy, greedy]);
});
