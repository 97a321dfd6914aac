/**
 * Keeps distinct values distinct when they are converted to strings. For example, EDN's `:a` and `"a"` would both
 * become "a". The first kind of value to produce a string keeps it unchanged; for any other kind, the string is
 * altered.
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
