import { type History, HistoryBuilder, type specifications } from "quorate/check";

export type Input = specifications.KeyValueInput<string>;
export type Output = specifications.KeyValueOutput<string>;

/** An operation either completed, certainly had no effect, or has an unknown outcome. */
export type Outcome =
  | { readonly kind: "answer"; readonly output: Output | undefined }
  | { readonly kind: "did not happen" }
  | { readonly kind: "unknown" };

/** Records invocations and responses in real-time order, for the linearizability check. */
export class HistoryRecorder {
  readonly #builder = new HistoryBuilder<Input, Output>();
  readonly #free: number[] = [];
  #processes = 0;
  operations = 0;
  indeterminate = 0;

  /** Runs and records one operation. Concurrent operations get different process ids. */
  async record(input: Input, run: () => Promise<Outcome>): Promise<Outcome> {
    const process = this.#free.pop() ?? this.#processes++;
    this.#builder.invoke(process, input, performance.now());
    const outcome = await run();
    if (outcome.kind === "answer") {
      this.#builder.complete(process, outcome.output, performance.now());
      this.operations++;
    } else if (outcome.kind === "did not happen") this.#builder.discard(process);
    else {
      this.#builder.crash(process);
      this.indeterminate++;
    }
    this.#free.push(process);
    return outcome;
  }

  /** Records one read of many keys as concurrent gets, one per key. */
  async recordReads(keys: readonly string[], read: () => Promise<ReadonlyMap<string, string>>): Promise<void> {
    const first = this.#processes;
    this.#processes += keys.length;
    for (const [at, key] of keys.entries()) this.#builder.invoke(first + at, { kind: "get", key }, performance.now());
    const values = await read();
    for (const [at, key] of keys.entries())
      this.#builder.complete(first + at, values.get(key) ?? null, performance.now());
  }

  history(): History<Input, Output> {
    return this.#builder.history();
  }
}
