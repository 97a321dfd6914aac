// The keys whose reads and writes form the history that must be linearizable.
import assert from "node:assert";
import type { KeyValueClient } from "../../../src/entries/client.ts";
import type { Simulator } from "../../../src/entries/programs.ts";
import { below, strictly } from "./steps.ts";

export const registerPrefix = "register/";

/** One way to reach the store. */
export interface Access {
  get(key: string): Promise<Uint8Array | null>;
  put(key: string, value: string): Promise<unknown>;
}

export const nativeAccess = (kv: KeyValueClient): Access => ({
  get: (key) => strictly(async () => (await kv.get(key))?.value ?? null)(),
  put: (key, value) => strictly(() => kv.put(key, value))(),
});

export const textOf = (bytes: Uint8Array): string => Buffer.from(bytes).toString().trimEnd();

export interface RegisterSizes {
  readonly keys: number;
  readonly valueBytes: number;
}

/** Each value is written once, which keeps the check fast. Spaces pad it to the drawn size. */
export class Registers {
  /** The keys that a client has tried to write. */
  readonly written: Set<string> = new Set();
  readonly #sim: Simulator;
  readonly #sizes: RegisterSizes;
  /** The values of which the store has said that they did not take effect. */
  readonly #refused = new Set<string>();
  /** The values that a watch has seen. */
  readonly #applied = new Set<string>();
  readonly #lastRead = new Map<string, string | null>();
  #values = 0;

  constructor(sim: Simulator, sizes: RegisterSizes) {
    this.#sim = sim;
    this.#sizes = sizes;
  }

  anyKey(): string {
    return `${registerPrefix}${below(this.#sizes.keys)}`;
  }

  get(access: Access, key: string = this.anyKey()): Promise<PromiseSettledResult<unknown>> {
    return this.#sim.call("get", { kind: "get", key }, async () => {
      const bytes = await access.get(key);
      const value = bytes && textOf(bytes);
      assert(value === null || !this.#refused.has(value), `${key} is ${value}, although that write was refused`);
      this.#lastRead.set(key, value);
      return value;
    });
  }

  put(access: Access): Promise<unknown> {
    return this.#write({ kind: "put", key: this.anyKey() }, async (key, value) => void (await access.put(key, value)));
  }

  /** A transaction that expects the value that was last read. */
  swap(kv: KeyValueClient): Promise<unknown> {
    const key = this.anyKey();
    const expected = this.#lastRead.get(key) ?? null;
    const input = { kind: "cas", key, expected };
    return this.#write(input, (_, value) =>
      strictly(() => kv.compareAndSet(key, expected && this.#pad(expected), value))(),
    );
  }

  onApplied(value: string): void {
    assert(!this.#applied.has(value), `the write of ${value} is applied twice`);
    assert(!this.#refused.has(value), `the write of ${value} is applied, although it was refused`);
    this.#applied.add(value);
  }

  #pad(value: string): string {
    return value.padEnd(this.#sizes.valueBytes);
  }

  async #write(
    input: { readonly kind: string; readonly key: string },
    write: (key: string, padded: string) => Promise<unknown>,
  ): Promise<void> {
    const value = `v${++this.#values}`;
    this.written.add(input.key);
    const outcome = await this.#sim.call(input.kind, { ...input, value }, () => write(input.key, this.#pad(value)));
    if (outcome.status === "fulfilled" || outcome.reason.happened !== "no") return;
    assert(!this.#applied.has(value), `the write of ${value} is refused, although it was applied`);
    this.#refused.add(value);
  }
}
