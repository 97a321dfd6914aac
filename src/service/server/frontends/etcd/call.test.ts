import { expect, it } from "vitest";
import { Call } from "./call.ts";
import { CallMemory } from "./call-memory.ts";
import { canceled } from "./statuses.ts";

it("counts its input by the peak, and leaves a shared wait when it ends", async () => {
  const memory = new CallMemory(2 ** 30);
  const call = new Call(memory, {}, () => expect.unreachable());
  const counts = [100, 10_000, 250_000, 20].map((bytes) => {
    call.holdInput(bytes);
    return memory.bytes;
  });
  expect(counts).toEqual([0, 10_000, 250_000, 250_000]);
  expect(await call.waitFor(Promise.resolve(1))).toBe(1);
  const waiting = call.waitFor(new Promise(() => undefined));
  call.end();
  await expect(waiting).rejects.toBe(canceled);
  expect(memory.bytes).toBe(0);
});
