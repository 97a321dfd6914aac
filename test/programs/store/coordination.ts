// Clients that take locks and leases.
import assert from "node:assert";
import { setTimeout as sleep } from "node:timers/promises";
import type { KeyValueClient } from "../../../src/entries/client.ts";
import { textOf } from "./registers.ts";
import { below, eventually } from "./steps.ts";

const ttlMs = 3_000;

export class Coordination {
  readonly #fencedWrites: { readonly revision: number; readonly token: number }[] = [];

  async writeUnderLock(kv: KeyValueClient): Promise<void> {
    const lock = await kv.tryLock("job", { ttlMs });
    if (lock === null) return;
    try {
      await sleep(below(1_000));
      this.#fencedWrites.push({ revision: await lock.put("fenced", `${lock.token}`), token: lock.token });
    } finally {
      await lock.release();
    }
  }

  async holdLease(kv: KeyValueClient): Promise<void> {
    const lease = await kv.lease({ ttlMs });
    try {
      await kv.put(`leased/${lease.id}`, "held", { lease: lease.id });
      await sleep(below(2_000));
    } finally {
      await lease.revoke();
    }
  }

  /** Call it after the last lock and lease have been given up. */
  async check(kv: KeyValueClient): Promise<void> {
    const tokens = this.#fencedWrites.sort((one, other) => one.revision - other.revision).map(({ token }) => token);
    assert(
      tokens.every((token, at) => at === 0 || token > tokens[at - 1]!),
      `a former holder of the lock has written: the tokens are ${tokens}`,
    );
    await eventually("a lease does not end", async () => {
      const left = [...(await kv.list("leased/")), ...(await kv.list("_locks/"))];
      assert.equal(left.map(({ key }) => textOf(key)).join(), "");
    });
  }
}
