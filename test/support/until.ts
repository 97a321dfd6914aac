import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";

const intervalMs = 10;
/** Taken before a test can fake the clock. */
const nowMs = performance.now.bind(performance);

/** The limit of `expect.poll` in the Vitest configuration. Vitest has no public way to read it. */
export function configuredLimitMs(): number {
  const limitMs: unknown = Reflect.get(globalThis, "__vitest_worker__")?.config.expect?.poll?.timeout;
  assert(typeof limitMs === "number", "the Vitest configuration of this test must set expect.poll.timeout");
  return limitMs;
}

/**
 * Waits until `read` returns a truthy value, and returns that value. Unlike `expect.poll`, it also works in a hook, and
 * an error of `read` fails the test at once.
 */
export async function until<T>(
  read: () => T | Promise<T>,
  what = String(read),
): Promise<NonNullable<Exclude<T, false>>> {
  const limitMs = configuredLimitMs();
  for (const endMs = nowMs() + limitMs; ; await sleep(intervalMs)) {
    const isLast = nowMs() > endMs;
    const value = await read();
    if (value) return value as NonNullable<Exclude<T, false>>;
    assert(!isLast, `not within ${limitMs} ms: ${what}`);
  }
}
