/**
 * Keeps distinct values distinct when they are converted to strings. For example, EDN's `:a` and `"a"` differ, as do
 * the keys `[1 2]` and `"[1,2]"`. The first kind to use a string keeps it; other kinds get a marked variant.
 */
export class DistinctNames {
  readonly #kinds = new Map<string, string>();

  /** The string for a value of the given kind. Equal arguments always give the same result. */
  of(kind: string, text: string): string {
    const owner = this.#kinds.get(text);
    if (owner === kind) return text;
    if (owner === undefined) {
      this.#kinds.set(text, kind);
      return text;
    }
    return this.of(kind, kind === "text" ? JSON.stringify(text) : `${kind} ${text}`);
  }
}
