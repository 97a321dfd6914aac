import { expect } from "vitest";
import type { KeyValueClient, Lock } from "../../../src/service/client/index.ts";
import { eventually } from "../processes/replica-processes.ts";

interface Holder {
  readonly kv: KeyValueClient;
  readonly lock: Lock;
  /** The error that ends the watch. */
  readonly watchEnd: Promise<unknown>;
}

/** Takes a lock that does not expire within a test, and starts a watch. */
export const holdAndWatch = async (kv: KeyValueClient, name: string): Promise<Holder> => {
  const lock = await kv.lock(name, { ttlMs: 3_600_000 });
  const watch = kv.watch("quiet");
  await watch.started;
  return {
    kv,
    lock,
    watchEnd: watch[Symbol.asyncIterator]()
      .next()
      .catch((error: unknown) => error),
  };
};

/** Asserts that a restore has ended the holder's watch and lock, and fenced off its writes. */
export const expectEnded = async ({ kv, lock, watchEnd }: Holder, end = /^COMPACTED/): Promise<void> => {
  const { code, why } = (await watchEnd) as { code: string; why?: string };
  expect(`${code} ${why}`).toMatch(end);
  await eventually("the holder knows that its lock is lost", () => !lock.isHeld);
  // The first command may fail, because it discovers that the session is gone.
  await kv.delete("quiet").catch(() => undefined);
  await using next = await kv.lock(lock.name);
  expect(next.token).toBeGreaterThan(lock.token);
  await expect(lock.put("fenced", "")).rejects.toMatchObject({ code: "LOCK_LOST" });
};
